using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Drills;

/// <summary>Reads drills: their list, the choices for a plan, and the ranks of one drill.</summary>
internal static class ReadDrills
{
    internal sealed record Row(string Id, string Title, DateOnly FromDay, DateOnly ToDay, IReadOnlyList<DrillItem> Items, int People, DrillState State);

    internal sealed record Choices(IEnumerable<MeasureHead> Measures, IEnumerable<Candidate> People);

    internal sealed record Candidate(string Id, string Name, string Organisation);

    public static readonly ListDefinition<Drill, Row> Definition = new("练兵比武", Permission.ReadReports, d => d.BegunAt, d => ToRow(d))
    {
        ["title"] = new("活动", 34),
        ["fromDay"] = new("开始日期"),
        ["toDay"] = new("结束日期"),
        ["people"] = new("参加人数"),
        ["state"] = new("状态"),
    };

    public static void Map(RouteGroupBuilder drills)
    {
        drills.MapGet("/choices", ListChoices).Requires(Permission.RunTraining).WithSummary("练兵比武的可选项");
        drills.MapGet("/{id}/ranks", GetRanks).Requires(Permission.ReadReports).WithSummary("练兵比武的排名");
        drills.MapGet("/{id}/ranks/export", Export).Requires(Permission.ReadReports);
    }

    private static Row ToRow(Drill drill) => new(drill.Id, drill.Title, drill.FromDay, drill.ToDay, drill.Items, drill.Participants.Count, drill.State);

    private static async Task<Ok<Choices>> ListChoices(DrillForm form, IPersonnel personnel, CancellationToken ct) =>
        TypedResults.Ok(
            new Choices([.. form.Measures], (await personnel.ListPresent(ct)).Select(person => new Candidate(person.Id, person.Name, person.Organisation)))
        );

    private static async Task<Outcome<DrillRanks>> GetRanks(string id, InsightDb db, RankDrill rank, CancellationToken ct)
    {
        if (await Find(id, db, ct) is not { } drill)
            return Refusal.NotFound;
        if (!(await LoadRanks(drill, db, rank, ct)).Try(out var ranks, out var why))
            return why;
        // A guest sees all points, but gets links to the underlying rows only for people of their own area.
        var officers = ranks.Officers.Select(one =>
            one.Person.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal)
                ? one
                : one with
                {
                    Marks = [.. one.Marks.Select(mark => mark with { Path = null })],
                }
        );
        return ranks with { Officers = [.. officers] };
    }

    private static async Task<Outcome<FileStreamHttpResult>> Export(
        string id,
        [AsParameters] SheetRequest sheet,
        InsightDb db,
        RankDrill rank,
        CancellationToken ct
    )
    {
        if (await Find(id, db, ct) is not { } drill)
            return Refusal.NotFound;
        if (!(await LoadRanks(drill, db, rank, ct)).Try(out var ranks, out var why))
            return why;
        var units = ranks.Units.ToDictionary(unit => unit.Id);
        var columns = new SheetColumns<OfficerRank>
        {
            ["rank"] = new("名次", row => row.Rank, 8),
            ["name"] = new("姓名", row => row.Person.Name, 12),
            ["unit"] = new("单位", row => row.Person.Unit, 18),
            ["points"] = new("总分", row => row.Points, 10),
            ["honour"] = new("荣誉", row => row.Honour),
            ["unitRank"] = new("单位名次", row => units[row.Person.UnitId].Rank, 10),
            ["unitPoints"] = new("单位人均得分", row => units[row.Person.UnitId].Points),
            ["unitHonour"] = new("单位荣誉", row => units[row.Person.UnitId].Honour),
        };
        foreach (var (at, item) in drill.Items.Index())
        {
            columns[$"value{at}"] = new(item.Title, row => row.Marks[at].Value);
            columns[$"points{at}"] = new($"{item.Title}计分", row => row.Marks[at].Points);
        }
        var audit = new AuditRecord("drill.export", "drill", id, $"导出{drill.Title}的名次");
        return await sheet.Answer($"{drill.Title}名次", drill.State.InChinese(), columns, ranks.Officers, audit, ct);
    }

    private static Task<Drill?> Find(string id, InsightDb db, CancellationToken ct) =>
        db.Set<Drill>().AsNoTracking().SingleOrDefaultAsync(drill => drill.Id == id, ct);

    private static async Task<Outcome<DrillRanks>> LoadRanks(Drill drill, InsightDb db, RankDrill rank, CancellationToken ct) =>
        drill.State == DrillState.Closed
            ? (await db.Set<KeptRanks>().AsNoTracking().SingleAsync(kept => kept.Id == drill.Id, ct)).Ranks
            : await rank.CalculateRanks(drill, ct);
}
