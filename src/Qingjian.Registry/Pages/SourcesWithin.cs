using Qingjian.Registry.Labels;
using Qingjian.Registry.Places;
using Qingjian.Registry.Rivers;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Pages;

/// <summary>范围查询: which sources lie in a ring or an area of the map, the nearest first.</summary>
internal static class SourcesWithin
{
    /// <param name="Metres">Distance from the centre of the ring or of the area.</param>
    /// <param name="Direction">Direction of the source from the centre.</param>
    /// <param name="Upstream">The source's nearest outlet upstream of the centre; null without the river filter.</param>
    /// <param name="UpwindHours">In how many of the given hours the wind came from the source; null without the wind filter.</param>
    internal sealed record Row(
        string Id,
        string Name,
        string Division,
        string DivisionName,
        string IndustryName,
        string Address,
        string Condition,
        [property: ToneWord] string ConditionTone,
        int Metres,
        string Direction,
        int? UpwindHours,
        double Longitude,
        double Latitude,
        Upstream.Mouth? Upstream = null
    );

    /// <param name="Within">The part of the map, see <see cref="Reach"/>.</param>
    /// <param name="Condition">Only sources in this condition, e.g. 超标; several are separated by commas.</param>
    /// <param name="Wind">Only sources that the wind came from, see <see cref="Places.Wind"/>.</param>
    /// <param name="River">Only sources that discharge upstream of the centre, no farther along the water than the ring is wide.</param>
    internal sealed record Asked(string? Within = null, string? Condition = null, string? Wind = null, bool River = false)
    {
        /// <summary>Returns false when the wind cannot be parsed; the wind is null when the request gives none.</summary>
        internal bool TryReadWind(out Wind? wind)
        {
            wind = string.IsNullOrEmpty(Wind) ? null : Places.Wind.Read(Wind);
            return string.IsNullOrEmpty(Wind) || wind is not null;
        }
    }

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["name"] = new("企业名称", r => r.Name, 36),
        ["distance"] = new("距离（km）", r => Math.Round(r.Metres / 1000m, 2), 12),
        ["direction"] = new("方向", r => r.Direction, 8),
        ["condition"] = new("状况", r => r.Condition, 10),
        ["divisionName"] = new("区划", r => r.DivisionName, 20),
        ["industryName"] = new("行业", r => r.IndustryName, 24),
        ["address"] = new("地址", r => r.Address, 36),
        ["longitude"] = new("经度", r => r.Longitude, 12),
        ["latitude"] = new("纬度", r => r.Latitude, 12),
        ["river"] = new("河流", r => r.Upstream?.Water, 16),
        ["upstreamOutlet"] = new("上游排口", r => r.Upstream?.Outlet, 28),
        ["upstream"] = new("沿河距离（km）", r => r.Upstream is { } above ? Math.Round(above.Metres / 1000m, 2) : null, 14),
        ["upwindHours"] = new("上风向（小时）", r => r.UpwindHours, 14),
    };

    private static readonly Refusal InvalidReach = Refusal.OfField("map-reach", "within", "请在地图上点选圆心（半径不超过100公里），或画出至少三个点的区域。");

    private static readonly Refusal InvalidWind = Refusal.OfField("map-wind", "wind", "风向请用0至360的度数，每小时一个，最多72小时。");

    public static void Map(RouteGroupBuilder sources)
    {
        sources.MapGet("/within", Handle).Requires(Permission.ReadSources).WithSummary("列出圆形或多边形范围内的企业");
        sources.MapGet("/within/export", Export).Requires(Permission.ReadSources);
    }

    private static async Task<Outcome<Page<Row>>> Handle(
        [AsParameters] Asked asked,
        [AsParameters] ListQuery query,
        [AsParameters] SourceFilter filter,
        RegistryDb db,
        Divisions divisions,
        Conditions conditions,
        CancellationToken ct
    )
    {
        if (Reach.Read(asked.Within) is not { } reach)
            return InvalidReach;
        if (!asked.TryReadWind(out var wind))
            return InvalidWind;
        var found = await FindRows(asked, reach, wind, query, filter, db, divisions, conditions, ct);
        var counts = found.CountBy(row => row.Condition).ToDictionary();
        return FilterByCondition(found, asked).ToPage(query, counts);
    }

    private static async Task<Outcome<FileStreamHttpResult>> Export(
        [AsParameters] Asked asked,
        [AsParameters] ListQuery query,
        [AsParameters] SourceFilter filter,
        [AsParameters] SheetRequest sheet,
        RegistryDb db,
        Divisions divisions,
        Conditions conditions,
        CancellationToken ct
    )
    {
        if (Reach.Read(asked.Within) is not { } reach)
            return InvalidReach;
        if (!asked.TryReadWind(out var wind))
            return InvalidWind;
        var rows = FilterByCondition(await FindRows(asked, reach, wind, query, filter, db, divisions, conditions, ct), asked);
        var scope = query.Scope is { } words ? $"{reach.Words}，{words}" : reach.Words;
        return await sheet.Answer(
            "范围内污染源",
            scope,
            Columns,
            rows,
            new AuditRecord("source.export", "list", "sources", $"导出{reach.Words}的污染源{rows.Count}条"),
            ct
        );
    }

    private static List<Row> FilterByCondition(List<Row> rows, Asked asked) =>
        asked.Condition is { Length: > 0 } words && words.Split(',') is var wanted ? rows.FindAll(row => wanted.Contains(row.Condition)) : rows;

    private static async Task<List<Row>> FindRows(
        Asked asked,
        Reach reach,
        Wind? wind,
        ListQuery query,
        SourceFilter filter,
        RegistryDb db,
        Divisions divisions,
        Conditions conditions,
        CancellationToken ct
    )
    {
        var sources = filter.QuerySources(query, db, divisions);
        IReadOnlyDictionary<string, (Upstream.Mouth Mouth, Coordinates At)>? upstream = null;
        if (asked.River)
        {
            var rivers = await RiverNetwork.Read(db, ct);
            // Where no river is near, no source is upstream; the map explains why.
            upstream = Upstream.FindStretches(reach, rivers).Try(out var above, out _)
                ? await Upstream.FindOutlets(above, rivers, db, ct)
                : new Dictionary<string, (Upstream.Mouth, Coordinates)>();
            // A plant may be farther away than its outlet, so it is selected by id rather than by coordinate.
            List<string> ids = [.. upstream.Keys];
            sources = sources.Where(e => ids.Contains(e.Id));
        }
        else
            sources = sources.Where(e => e.Latitude >= reach.South && e.Latitude <= reach.North && e.Longitude >= reach.West && e.Longitude <= reach.East);
        var candidates = await sources
            .Select(e => new
            {
                e.Id,
                e.Name,
                e.Division,
                e.Industry,
                e.Address,
                e.State,
                e.Kind,
                e.Longitude,
                e.Latitude,
            })
            .ToListAsync(ct);
        var inside = candidates
            .Select(e => (Source: e, At: e is { Longitude: { } lon, Latitude: { } lat } ? new Coordinates(lon, lat) : upstream![e.Id].At))
            .Where(each => asked.River || reach.Contains(each.At))
            .ToList();
        var conditionOf = await conditions.LoadLookup([.. inside.Select(each => each.Source.Id)], ct);
        return
        [
            .. inside
                .Select(each =>
                {
                    var (e, at) = each;
                    var sourceCondition = conditionOf(e.Id, e.State, e.Kind);
                    var direction = reach.Middle.DegreesTo(at);
                    return new Row(
                        e.Id,
                        e.Name,
                        e.Division,
                        divisions.NameOf(e.Division),
                        divisions.IndustryName(e.Industry),
                        e.Address,
                        sourceCondition.Word,
                        sourceCondition.Tone,
                        (int)Math.Round(reach.Middle.MetresTo(at)),
                        Compass.ToWord(direction),
                        wind?.CountHoursFrom(direction),
                        at.Longitude,
                        at.Latitude,
                        upstream?[e.Id].Mouth
                    );
                })
                .Where(row => row.UpwindHours is not 0)
                .OrderByDescending(row => row.UpwindHours)
                .ThenBy(row => row.Upstream?.Metres ?? row.Metres)
                .ThenBy(row => row.Name, StringComparer.Ordinal),
        ];
    }
}
