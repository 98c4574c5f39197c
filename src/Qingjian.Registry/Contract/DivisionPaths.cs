namespace Qingjian.Registry.Contract;

/// <summary>Ways up and down the tree of divisions.</summary>
public static class DivisionPaths
{
    /// <summary>A division and those above it, up to its province; empty for an unknown code.</summary>
    public static IEnumerable<Division> WalkUp(this IDivisions divisions, string code)
    {
        ArgumentNullException.ThrowIfNull(divisions);
        for (var at = divisions.Find(code); at is not null; at = at.Parent is null ? null : divisions.Find(at.Parent))
            yield return at;
    }

    /// <summary>The divisions one step below as people know them: the districts of 北京市, not its 市辖区.</summary>
    public static IReadOnlyList<Division> ListParts(this IDivisions divisions, string code)
    {
        ArgumentNullException.ThrowIfNull(divisions);
        return [.. divisions.ListChildren(code).SelectMany(one => one.IsHeading() ? divisions.ListChildren(one.Code) : [one])];
    }

    /// <summary>A division and all within it, in reading order.</summary>
    public static IEnumerable<Division> ListSubtree(this IDivisions divisions, string code)
    {
        ArgumentNullException.ThrowIfNull(divisions);
        return divisions.Find(code) is { } own ? divisions.ListParts(code).SelectMany(part => divisions.ListSubtree(part.Code)).Prepend(own) : [];
    }

    /// <summary>The counties of a division. A county, or a city without counties such as 东莞市, returns itself.</summary>
    public static IEnumerable<Division> Counties(this IDivisions divisions, string code) =>
        divisions.ListParts(code).Where(part => part.Code.Length == 6).ToList() is { Count: > 0 } parts
            ? parts.SelectMany(part => divisions.Counties(part.Code))
        : divisions.Find(code) is { Code.Length: 6 } own ? [own]
        : [];

    /// <summary>Where a place lies, as exactly as the borders tell. Where they cannot rule it out, it is taken to lie in <paramref name="area"/>, so that work
    /// by position goes on without borders. Null where it lies in no known division.</summary>
    public static string? LocateOrAssume(this IDivisions divisions, double longitude, double latitude, string? area)
    {
        ArgumentNullException.ThrowIfNull(divisions);
        var found = divisions.Locate(longitude, latitude);
        if (area is null || divisions.Find(area) is null || (found is not null && !Contains(found, area)))
            return found;
        return divisions.HasBorder(area[..6]) || divisions.IsOutside(area, longitude, latitude) || !new Coordinates(longitude, latitude).AreInChina
            ? found
            : area;
    }

    /// <summary>Whether the inner division equals the outer one or lies within it.</summary>
    public static bool Contains(string outer, string inner) => inner?.StartsWith(DivisionScope.Prefix(outer), StringComparison.Ordinal) == true;

    /// <summary>市辖区 and its like are rows of the statistics, not names that anybody writes.</summary>
    public static bool IsHeading(this Division division) => division is { Name: "市辖区" or "县" or "省直辖县级行政区划" or "自治区直辖县级行政区划" };

    /// <summary>A province, city or county.</summary>
    internal static bool CanBeHome(this Division division) => division.Code.Length == 6 && !division.IsHeading();

    /// <summary>The codes of all cities and counties below a division.</summary>
    public static IEnumerable<string> AreasBelow(this IDivisions divisions, string code)
    {
        ArgumentNullException.ThrowIfNull(divisions);
        return divisions.ListChildren(code).Where(area => area.Code.Length == 6).SelectMany(area => divisions.AreasBelow(area.Code).Prepend(area.Code));
    }
}
