using Qingjian.Registry.Contract;
using Qingjian.Registry.Labels;
using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Pages;

/// <summary>The sources of <see cref="MapSources"/> as columns, with names for only some when there are many thousand. 一张图 reads this, even for a whole
/// province.</summary>
internal static class MapColumns
{
    private const int MaxSources = 300_000;

    /// <summary>Up to the first number of sources, all names are sent; above it, each group sends as many names as the list beside the map shows.</summary>
    private const int MaxFullyNamed = 5_000,
        NamesPerGroup = 300;

    /// <summary>The sources in the same condition, those without a coordinate last. The same index in each column is the same source.</summary>
    /// <param name="Names">In the order of the ids. With more than 5,000 sources, only the first 300 of each group, unless the request gives a box.</param>
    /// <param name="Divisions">For each named source, an index into the names of divisions.</param>
    /// <param name="Longitudes">Millionths of a degree, CGCS2000; ends where the sources without a coordinate begin.</param>
    /// <param name="Latitudes">In the same form as the longitudes.</param>
    internal sealed record Alike(
        string Condition,
        [property: ToneWord] string ConditionTone,
        IReadOnlyList<string> Ids,
        IReadOnlyList<string> Names,
        IReadOnlyList<int> Divisions,
        IReadOnlyList<int> Longitudes,
        IReadOnlyList<int> Latitudes
    );

    /// <param name="Groups">Gravest first.</param>
    /// <param name="DivisionNames">Names of the divisions that these sources are in.</param>
    /// <param name="Region">Division whose borders are drawn under the points.</param>
    internal sealed record View(IReadOnlyList<Alike> Groups, IReadOnlyList<string> DivisionNames, string Region);

    private sealed record Row(string Id, string Name, double? Longitude, double? Latitude, string Division, EnterpriseState State, string Kind)
    {
        public bool IsPlaced => Longitude is not null && Latitude is not null;
    }

    public static void Map(RouteGroupBuilder sources) =>
        sources.MapGet("/map/columns", Handle).Requires(Permission.ReadSources).WithSummary("地图上的企业，按列给出，适合大范围");

    // box: west, south, east, north in degrees with commas between; only the sources inside, all by name.
    private static async Task<Outcome<View>> Handle(
        [AsParameters] ListQuery query,
        [AsParameters] SourceFilter filter,
        string? box,
        RegistryDb db,
        Divisions divisions,
        Conditions conditions,
        CancellationToken ct
    )
    {
        var sources = filter.QuerySources(query, db, divisions);
        if (box is not null)
        {
            if (ParseDegrees(box) is not [var west, var south, var east, var north])
                return Refusal.Of("box-unreadable", "无法识别该范围。请依次填写西、南、东、北四个经纬度，用逗号隔开。");
            sources = sources.Where(e => e.Latitude >= south && e.Latitude <= north && e.Longitude >= west && e.Longitude <= east);
        }
        // The query is unordered: the database would otherwise sort whole rows, or look up a table row for each name.
        var found = await sources
            .Select(e => new Row(e.Id, e.Name, e.Longitude, e.Latitude, e.Division, e.State, e.Kind))
            .AsAsyncEnumerable()
            .Take(MaxSources + 1)
            .ToListAsync(ct);
        if (found.Count > MaxSources)
            return Refusal.Of("too-many-for-map", "一张图一次最多显示 30 万家。请先在页面上方选择一个地区。");

        var conditionOf = await conditions.LoadLookup([.. found.Select(row => row.Id)], ct);
        var codes = found.Select(row => row.Division).Distinct().ToList();
        var divisionIndexes = codes.Index().ToDictionary(each => each.Item, each => each.Index);
        var maxNamed = box is null && found.Count > MaxFullyNamed ? NamesPerGroup : MaxSources;
        var groups = found
            .GroupBy(row => conditionOf(row.Id, row.State, row.Kind))
            .OrderByDescending(group => group.Key.Weight)
            .ThenBy(group => group.Key.Word, StringComparer.Ordinal)
            .Select(group =>
            {
                var namedRows = group.OrderBy(row => !row.IsPlaced).ThenBy(row => row.Name, StringComparer.Ordinal).Take(maxNamed).ToList();
                var ids = namedRows.Select(row => row.Id).ToHashSet();
                var others = group.Where(row => !ids.Contains(row.Id)).ToLookup(row => row.IsPlaced);
                Row[] rows = [.. namedRows, .. others[true], .. others[false]];
                var placedRows = new ArraySegment<Row>(rows, 0, rows.Count(row => row.IsPlaced));
                return new Alike(
                    group.Key.Word,
                    group.Key.Tone,
                    [.. rows.Select(row => row.Id)],
                    [.. namedRows.Select(row => row.Name)],
                    [.. namedRows.Select(row => divisionIndexes[row.Division])],
                    [.. placedRows.Select(row => ToMillionths(row.Longitude!.Value))],
                    [.. placedRows.Select(row => ToMillionths(row.Latitude!.Value))]
                );
            });
        return new View([.. groups], [.. codes.Select(divisions.NameOf)], MapSources.ChooseRegion(query, db.Caller, codes));
    }

    private static double[]? ParseDegrees(string text)
    {
        var numbers = Array.ConvertAll(text.Split(','), part => double.TryParse(part, CultureInfo.InvariantCulture, out var number) ? number : double.NaN);
        return numbers.All(double.IsFinite) ? numbers : null;
    }

    private static int ToMillionths(double degrees) => (int)Math.Round(degrees * 1e6);
}
