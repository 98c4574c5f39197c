using Qingjian.Matters.CrossChecks.Comparing;
using Qingjian.Matters.CrossChecks.Settings;
using Qingjian.Matters.CrossChecks.Tables;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Matters.CrossChecks.Hits;

/// <summary>The hits, and what is shown of one: its rows, the lists that were searched, the law of its day, and what lies around a place.</summary>
internal sealed class ReadCrossHits(
    MattersDb db,
    CrossLaw law,
    HitRows rows,
    ISources sources,
    Rulebook book,
    IDivisions divisions,
    DoubtedReports reports,
    IProtectedZones zones
) : ISourceDoubts
{
    private const int MaxRowsShown = 200,
        MaxNeighbours = 8,
        AroundMetres = 3_000;

    internal sealed record Row(
        string Id,
        string Division,
        string CheckCode,
        string Title,
        string Party,
        string? EnterpriseId,
        string Period,
        string Sentence,
        string Figure,
        string RuleText,
        DateOnly? LastDay,
        int RowCount,
        DateTimeOffset FoundAt,
        DateTimeOffset? DecidedAt,
        string? Remark,
        string? ClueId,
        CrossHitState State
    );

    /// <param name="Article">Null where the catalogue has no basis for the day of the act.</param>
    internal sealed record Offence(string Name, string? Article, Money? LeastYuan, Money? MostYuan);

    internal sealed record Neighbour(string Id, string Name, string About, int Metres, double Longitude, double Latitude);

    /// <param name="Searched">Each table of the check with what its imports cover.</param>
    /// <param name="Similar">Registered names that resemble that of a party which is not registered.</param>
    /// <param name="Nearest">For each table in which the party has no row, the names that are most like its own.</param>
    /// <param name="Reports">How many reports of this testing body all hits put in doubt, by year.</param>
    /// <param name="Old">The last row is over two years old, so a penalty may no longer be possible (处罚法 art 36).</param>
    /// <param name="Zones">The protected zones that its place lies in.</param>
    internal sealed record Detail(
        IReadOnlyList<HitRows.Sheet> Sheets,
        int Named,
        int Gone,
        IReadOnlyList<string> Drawn,
        IReadOnlyList<CrossBar> Bars,
        IReadOnlyList<string> Searched,
        IReadOnlyList<string> Similar,
        IReadOnlyList<NearestNames> Nearest,
        string? Reports,
        IReadOnlyList<string> Explanations,
        string NextStep,
        IReadOnlyList<Offence> Causes,
        bool Old,
        double? Longitude,
        double? Latitude,
        IReadOnlyList<Neighbour> Around,
        IReadOnlyList<string> Zones
    );

    public static readonly ListDefinition<CrossHit, Row> Definition = new("碰撞结果", Permission.ReadClues, hit => hit.FoundAt)
    {
        SearchNumbers = [hit => hit.CheckCode],
        ["party"] = new("对象", 30),
        ["title"] = new("比对项目", 30),
        ["period"] = new("期间", 10) { EmptyText = "不分期" },
        ["sentence"] = new("结果", 70),
        ["state"] = new("状态"),
        ["foundAt"] = new("发现时间"),
        ["decidedAt"] = new("处理时间") { EmptyText = "未处理", Hidden = true },
        ["remark"] = new("属正常的理由", 40) { EmptyText = "无", Hidden = true },
    };

    public static void Map(RouteGroupBuilder hits)
    {
        hits.MapWorkflow(CrossHit.StateMachine, Definition);
        hits.MapGet("/{id}/detail", (string id, ReadCrossHits read, CancellationToken ct) => read.LoadDetail(id, ct))
            .Requires(Permission.ReadClues)
            .WithSummary("一条碰撞结果依据的各行");
        hits.MapGet("/{id}/sheet", Download).Requires(Permission.ReadClues).WithSummary("导出比对表");
    }

    public async Task<IReadOnlyList<SourceDoubt>> ListDoubts(string enterpriseId, CancellationToken ct) =>
        await db.Set<CrossHit>()
            .Where(hit => hit.EnterpriseId == enterpriseId && hit.State == CrossHitState.Open)
            .OrderBy(hit => hit.CheckCode)
            .ThenBy(hit => hit.Period)
            .Select(hit => new SourceDoubt(hit.Title, hit.Sentence, CrossHit.PagePrefix + hit.Id))
            .ToListAsync(ct);

    private static async Task<Outcome<FileContentHttpResult>> Download(
        [ById<MattersDb>] CrossHit hit,
        HitRows rows,
        AuditTrail auditTrail,
        CancellationToken ct
    )
    {
        await auditTrail.Record(new AuditRecord("cross-hit.export", "cross-hit", hit.Id, $"导出{hit.Party}的比对表"), ct);
        return TypedResults.File(HitRows.ToWorkbook(hit, await rows.Load(hit, int.MaxValue, ct)), XlsxBook.MediaType, $"比对表-{hit.CheckCode}.xlsx");
    }

    private async Task<Outcome<Detail>> LoadDetail(string id, CancellationToken ct)
    {
        if (await db.Set<CrossHit>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } hit)
            return Refusal.NotFound;
        var (check, read) = ((await law.LoadInForce(db, ct)).Find(each => each.Check.Id == hit.CheckCode)?.Check, await rows.Load(hit, MaxRowsShown, ct));
        var coverage = await Coverage.Read(db, ct);
        var batches = coverage.ForArea(DivisionScope.Prefix(hit.Division)).Batches;
        var searched =
            from table in (check?.Tables ?? []).SelectMany(some => some).Select(coverage.Tables.FindByName).OfType<CrossTable>()
            let tableBatches = batches.Where(batch => batch.TableKey == table.Key).ToList()
            where tableBatches.Count > 0
            let leftOutRows = tableBatches.DistinctBy(batch => batch.ImportId).Sum(batch => batch.LeftOut)
            select $"{table.Name}：{string.Join('、', tableBatches.Select(batch => divisions.NameOf(batch.Area)).Distinct())}，{tableBatches.Min(batch => batch.From):O}至{tableBatches.Max(batch => batch.Until):O}"
                + (leftOutRows > 0 ? $"，有{leftOutRows}行未导入" : "");
        var nearest = new List<NearestNames>();
        var lacking = (check?.Tables ?? []).Where(some => some.All(name => read.Sheets.All(sheet => sheet.Name != coverage.Tables.FindByName(name)?.Name)));
        foreach (var table in lacking.SelectMany(some => some).Select(coverage.Tables.FindByName).OfType<CrossTable>())
            if (
                !read.IsPatch
                && !CrossCells.IsMasked(hit.Party)
                && await NearestNames.Find(hit.Party, table, batches.Where(batch => batch.TableKey == table.Key), db, ct) is { } names
            )
                nearest.Add(names);
        return new Detail(
            read.Sheets,
            hit.Proof.Rows.Count,
            read.Gone,
            hit.Proof.Drawn,
            hit.Proof.Bars,
            [.. searched],
            hit.EnterpriseId is null && !read.IsPatch ? [.. (await sources.LoadOwners(ct)).FindSimilar(hit.Party).Select(each => each.Name)] : [],
            nearest,
            check?.CountsReports == true ? await reports.Describe(hit.EnterpriseId, hit.Party, ct) : null,
            check?.Explanations ?? [],
            check?.NextStep ?? "",
            [.. (check?.Causes ?? []).SelectMany(cause => ListOffences(cause, hit)).Distinct()],
            hit.IsOld(db.Today),
            read.Place?.Longitude,
            read.Place?.Latitude,
            read.Place is { } place ? await ListNeighbours(place, ct) : [],
            read.Place is { } spot ? await zones.ListAt(spot, ct) : []
        );
    }

    // The day of the act chooses the law.
    private IEnumerable<Offence> ListOffences(string causeCode, CrossHit hit)
    {
        var (code, item) = (causeCode.Split('/')[0], causeCode.Split('/').ElementAtOrDefault(1));
        var all = book.Causes(db.Today).ForDivision(hit.Division).ListRows(code).ToList();
        var inForce = all.FindAll(row => row.HoldsOn(hit.LastDay ?? db.Today) && (row.Item is null || item is null || row.Item == item));
        if (inForce.Exists(row => row.Item == item))
            inForce.RemoveAll(row => row.Item != item);
        return inForce.Count == 0
            ? all.Take(1).Select(row => new Offence(row.Name, Article: null, LeastYuan: null, MostYuan: null))
            : inForce
                .Take(3)
                .Select(row => new Offence(
                    row.ItemName is null ? row.Name : $"{row.Name}（{row.ItemName}）",
                    row.PenaltyArticle,
                    row.FineBasis == "yuan" ? Money.Of(row.FineMin) : null,
                    row.FineBasis == "yuan" ? Money.Of(row.FineMax) : null
                ));
    }

    private async Task<List<Neighbour>> ListNeighbours(Coordinates place, CancellationToken ct) =>
        [
            .. (
                from firm in await sources.EnterprisesAround(place, AroundMetres, ct)
                where firm is { Longitude: not null, Latitude: not null }
                let metres = (int)place.MetresTo(new(firm.Longitude!.Value, firm.Latitude!.Value))
                where metres <= AroundMetres
                orderby metres
                select new Neighbour(firm.Id, firm.Name, firm.IndustryName, metres, firm.Longitude!.Value, firm.Latitude!.Value)
            ).Take(MaxNeighbours),
        ];
}
