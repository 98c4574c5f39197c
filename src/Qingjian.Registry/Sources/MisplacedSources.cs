using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;
using Qingjian.Registry.Stations;

namespace Qingjian.Registry.Sources;

/// <summary>区划待核对: sources whose position lies in another county than their file says, as happens when borders are loaded or replaced after them.</summary>
internal sealed class MisplacedSources(RegistryDb db, Divisions divisions)
{
    private const int MaxSources = 200;

    // Added to the note of a source that is confirmed to stay in its registered division.
    private const string ConfirmedNote = "坐标已核实";

    /// <param name="Found">Code of the county or development zone in which its position lies.</param>
    internal sealed record Row(string Id, string Name, string Division, string DivisionName, string Found, string FoundName);

    /// <param name="Keep">True keeps the sources in their registered divisions and takes them off the list.</param>
    internal sealed record Request(IReadOnlyList<string> Ids, bool Keep);

    private static readonly ListDefinition<Row, Row> Definition = new(
        "区划待核对的企业",
        Permission.ReadSources,
        ("source.misplaced-export", "list", "sources"),
        (ListQuery query, MisplacedSources misplaced, CancellationToken ct) => misplaced.ListMisplaced(query, ct)
    )
    {
        DivisionOf = row => row.Division,
        SourceAppliesFilters = true,
        Topic = "sources",
        OnlyDeclaredSortKeys = true,
        ["name"] = new("企业名称", 40),
        ["divisionName"] = new("登记的区划", 26),
        ["foundName"] = new("坐标所在的区划", 26),
    };

    public static void Map(RouteGroupBuilder sources)
    {
        Definition.Map(sources, "/misplaced").WithSummary("列出坐标不在所登记县区的企业");
        sources.MapPost("/misplaced/settle", Settle).Requires(Permission.KeepSources).WithSummary("把企业改到坐标所在的县区，或者保持不变");
    }

    /// <summary>The misplaced sources of the caller's area, ordered by name.</summary>
    public async Task<List<Row>> ListMisplaced(ListQuery query, CancellationToken ct)
    {
        var locatedSources = await db
            .Enterprises.InDivision(query.Division)
            .WhereContains(query, each => each.Name)
            .Where(each => each.MergedInto == null && each.Longitude != null && each.Latitude != null && !each.Note.Contains(ConfirmedNote))
            .OrderBy(each => each.Name)
            .ThenBy(each => each.Id)
            .Select(each => new
            {
                each.Id,
                each.Name,
                each.Division,
                Longitude = each.Longitude!.Value,
                Latitude = each.Latitude!.Value,
            })
            .ToListAsync(ct);
        return
        [
            .. from source in locatedSources
            where MayLieElsewhere(source.Division, source.Longitude, source.Latitude)
            let foundDivision = divisions.Locate(source.Longitude, source.Latitude)
            where foundDivision is not null && !IsCity(foundDivision) && !source.Division.StartsWith(foundDivision, StringComparison.Ordinal)
            select new Row(source.Id, source.Name, source.Division, divisions.NameOf(source.Division), foundDivision, divisions.NameOf(foundDivision)),
        ];
    }

    // A position near the division's own border is not doubted. A development zone overlaps counties, so a source in one is doubted only outside the zone's own
    // border.
    private bool MayLieElsewhere(string division, double longitude, double latitude) =>
        IsCity(division) || divisions.IsOutside(division, longitude, latitude) || !(divisions.IsZone(division) || divisions.HasBorder(division[..6]));

    private bool IsCity(string code) => divisions.Find(code) is { Level: "city" or "province" };

    [Signals("sources")]
    private static async Task<Refusal?> Settle(
        Request request,
        MisplacedSources misplaced,
        RegistryDb db,
        MoveSource move,
        StationSnapshot stations,
        CancellationToken ct
    )
    {
        if (request.Ids.Count is 0 or > MaxSources)
            return Refusal.OfField("ids", "ids", $"一次请选择 1 到 {MaxSources} 家企业。");
        var rows = (await misplaced.ListMisplaced(new(), ct)).FindAll(row => request.Ids.Contains(row.Id));
        if (rows.Count == 0)
            return Refusal.Of("none-misplaced", "所选企业已经无需核对，请刷新列表。");
        if (!request.Keep && rows.Find(row => !DivisionPaths.Contains(db.Caller.DivisionCode, row.Found)) is { } outsideArea)
            return Refusal.Of("beyond-area", $"{outsideArea.Name}的坐标在{outsideArea.FoundName}，不在您的管辖范围内，请交上一级办理。");
        foreach (var row in rows)
        {
            var source = await db.Enterprises.SingleAsync(each => each.Id == row.Id, ct);
            if (request.Keep)
                source.Note = $"{source.Note}\n{ConfirmedNote}".Trim();
            else
                source.Division = row.Found;
            await move.ApplyDivisionChange(row.Division, source, ct);
            var title = request.Keep ? $"核实企业{row.Name}仍属{row.DivisionName}" : $"按坐标将企业{row.Name}由{row.DivisionName}改到{row.FoundName}";
            await db.Commit(new AuditRecord("source.edit", "source", row.Id, title).Publish(new SourceChanged(row.Id, OutletId: null, MonitorId: null)), ct);
            await stations.RefreshOf(row.Id, ct);
        }
        return null;
    }
}
