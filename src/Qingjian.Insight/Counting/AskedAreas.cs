namespace Qingjian.Insight.Counting;

/// <summary>The area that an answer is about, and its parts.</summary>
internal static class AskedAreas
{
    /// <summary>Limits the requested area to the caller's own. An area outside the caller's is refused, because its rows are hidden and would appear as
    /// zero.</summary>
    public static Outcome<string> ResolveArea(this IDivisions divisions, Caller caller, string? requestedArea)
    {
        var callerArea = caller.DivisionCode;
        if (string.IsNullOrEmpty(requestedArea))
            return callerArea;
        var prefix = DivisionScope.Prefix(requestedArea);
        if (caller.Division.StartsWith(prefix, StringComparison.Ordinal))
            return callerArea;
        if (prefix.StartsWith(caller.Division, StringComparison.Ordinal) && divisions.Find(requestedArea) is not null)
            return requestedArea;
        return Refusal.OfField("analysis-area", "division", "所选地区不在本岗位的管辖范围内，请改选本辖区。");
    }

    public static string GetAreaName(this IDivisions divisions, string area) => divisions.Find(area)?.Name ?? "全部地区";

    /// <summary>The counties of a city or of a municipality, the cities of a province; none of anything else.</summary>
    public static IReadOnlyList<Division> PartsOf(this IDivisions divisions, string area) =>
        divisions.Find(area)?.Level is "province" or "city" ? [.. divisions.ListParts(area).Where(part => part.Code.Length == 6)] : [];
}
