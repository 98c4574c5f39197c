using Qingjian.Registry.Labels;
using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Pages;

/// <summary>一张图: every source with a coordinate, and its condition.</summary>
internal static class MapSources
{
    private const int MaxSources = 100_000;

    internal sealed record Spot(
        string Id,
        string Name,
        double Longitude,
        double Latitude,
        string Division,
        string DivisionName,
        string Condition,
        [property: ToneWord] string ConditionTone,
        int Weight
    );

    /// <summary>A source that stands in the list beside the map, but has no point on it.</summary>
    internal sealed record Unplaced(
        string Id,
        string Name,
        string Division,
        string DivisionName,
        string Condition,
        [property: ToneWord] string ConditionTone,
        int Weight
    );

    /// <param name="Spots">Gravest first.</param>
    /// <param name="WithoutPlace">Sources that match and have no coordinate.</param>
    /// <param name="Region">Division whose borders are drawn under the points.</param>
    /// <param name="Others">Those without a coordinate, gravest first.</param>
    internal sealed record MapView(IReadOnlyList<Spot> Spots, int WithoutPlace, string Region, IReadOnlyList<Unplaced> Others);

    public static void Map(RouteGroupBuilder sources) => sources.MapGet("/map", Handle).Requires(Permission.ReadSources).WithSummary("地图上的企业");

    private static async Task<Ok<MapView>> Handle(
        [AsParameters] ListQuery query,
        [AsParameters] SourceFilter filter,
        RegistryDb db,
        Divisions divisions,
        Conditions conditions,
        CancellationToken ct
    )
    {
        // Selects only the columns shown: loading whole rows for a province takes ten times as long.
        var found = await filter
            .QuerySources(query, db, divisions)
            .OrderBy(e => e.Name)
            .Take(MaxSources)
            .Select(e => new
            {
                e.Id,
                e.Name,
                e.Longitude,
                e.Latitude,
                e.Division,
                e.State,
                e.Kind,
            })
            .ToListAsync(ct);
        var conditionOf = await conditions.LoadLookup([.. found.Select(e => e.Id)], ct);
        var byHasCoordinate = found
            .Select(source => (Source: source, Condition: conditionOf(source.Id, source.State, source.Kind)))
            .OrderByDescending(each => each.Condition.Weight)
            .ThenBy(each => each.Source.Name, StringComparer.Ordinal)
            .ToLookup(each => each.Source is { Longitude: not null, Latitude: not null });
        var spots = byHasCoordinate[true]
            .Select(each => new Spot(
                each.Source.Id,
                each.Source.Name,
                each.Source.Longitude!.Value,
                each.Source.Latitude!.Value,
                each.Source.Division,
                divisions.NameOf(each.Source.Division),
                each.Condition.Word,
                each.Condition.Tone,
                each.Condition.Weight
            ))
            .ToList();
        var others = byHasCoordinate[false]
            .Select(each => new Unplaced(
                each.Source.Id,
                each.Source.Name,
                each.Source.Division,
                divisions.NameOf(each.Source.Division),
                each.Condition.Word,
                each.Condition.Tone,
                each.Condition.Weight
            ))
            .ToList();
        return TypedResults.Ok(new MapView(spots, others.Count, ChooseRegion(query, db.Caller, found.Select(e => e.Division)), others));
    }

    /// <summary>The division whose borders are drawn under sources of these divisions.</summary>
    public static string ChooseRegion(ListQuery query, Caller caller, IEnumerable<string> divisions) =>
        query.Division is { Length: > 0 } asked ? asked
        : caller.Division.Length > 0 ? caller.Division.PadRight(6, '0')
        : FindCommonRegion(divisions);

    // The smallest region that contains the sources shown, for a caller with access to all areas.
    private static string FindCommonRegion(IEnumerable<string> divisions)
    {
        var codes = divisions.Select(d => d[..6]).Distinct().ToList();
        if (codes.Count == 0)
            return "000000";
        foreach (var length in (ReadOnlySpan<int>)[4, 2])
            if (codes.Select(c => c[..length]).Distinct().Count() == 1)
                return codes[0][..length].PadRight(6, '0');
        return codes[0][..2].PadRight(6, '0');
    }
}
