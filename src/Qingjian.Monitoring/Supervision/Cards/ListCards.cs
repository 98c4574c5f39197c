using Qingjian.Judgement.Cards;
using Qingjian.Monitoring.Devices.Meters.Controls;

namespace Qingjian.Monitoring.Supervision.Cards;

/// <summary>The cards, the runs they come from, and one card with its computation.</summary>
internal static class ListCards
{
    internal sealed record Row(
        string Id,
        string Period,
        int Year,
        int Quarter,
        string? EnterpriseId,
        string EnterpriseName,
        string Division,
        CardColour Colour,
        CardState State,
        int Valid,
        int Exceeding,
        decimal? Share,
        bool Preview,
        DateOnly? CorrectionDue,
        DateOnly? CorrectedOn,
        DateTimeOffset? PublishedAt,
        DateTimeOffset CreatedAt,
        long Version
    );

    /// <param name="Control">The stop or limit of production that came with it.</param>
    internal sealed record File(
        Row Card,
        string? Measure,
        Restriction? Control,
        IReadOnlyList<string> Working,
        IReadOnlyList<CardDay> Days,
        IReadOnlyList<CardStep> Steps,
        IReadOnlyList<NextAction> Next,
        EntityProgress Progress
    );

    /// <param name="By">The person's name and post.</param>
    internal sealed record CardStep(DateTimeOffset At, string By, string Act, string? Reason);

    internal sealed record Restriction(string Id, string Number, string Say, DateTimeOffset ToAt, DateTimeOffset? LiftedAt);

    private static readonly ListDefinition<Card, Row> Definition = new("黄红牌", Permission.ReadVerdicts, ("card.export", "card", "list"), QueryVisible)
    {
        Topic = "cards",
        ToRows = View,
        SearchTexts = [c => c.EnterpriseName],
        DivisionOf = c => c.Division,
        Sort = "-createdAt",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["createdAt"] = c => c.CreatedAt,
            ["enterpriseName"] = c => c.EnterpriseName,
            ["share"] = c => c.Share,
            ["correctionDue"] = c => c.CorrectionDue,
        },
        Tabs = new Tabs<Card, CardState>(c => c.State),
        ["enterpriseName"] = new("企业", 34),
        ["colour"] = new("牌") { FormatAs = CellKind.State },
        ["state"] = new("状态"),
        ["period"] = new("季度", 19),
        ["exceeding"] = new("超标日均值（个）", 17),
        ["valid"] = new("有效日均值（个）", 17),
        ["share"] = new("超标比例（%）", c => c.Share * 100, 15) { FormatAs = CellKind.Number },
        ["correctionDue"] = new("整改期限")
        {
            EmptyText = "未责令",
            IsRunning = c => c.State == CardState.Published && c.CorrectionDue is not null && c.CorrectedOn is null,
        },
        ["correctedOn"] = new("认定改正") { Hidden = true },
        ["publishedAt"] = new("公布时间") { EmptyText = "未公布" },
    };

    public static void Map(RouteGroupBuilder cards)
    {
        Definition.Map(cards);
        cards.MapGet("/runs", ListRuns).Requires(Permission.ReadDrafts).WithSummary("列出黄红牌的季度测算");
        cards.MapGet("/{id}", Read).Requires(Permission.ReadVerdicts).WithSummary("黄红牌详情");
    }

    private static async Task<Ok<List<CardRun>>> ListRuns(MonitoringDb db, CancellationToken ct)
    {
        var division = db.Caller.Division;
        return TypedResults.Ok(
            await db.Set<CardRun>().AsNoTracking().Where(run => run.Division == division).OrderByDescending(run => run.RanAt).Take(12).ToListAsync(ct)
        );
    }

    private static async Task<Outcome<File>> Read(string id, MonitoringDb db, Workflow<Card> workflow, CancellationToken ct)
    {
        if (await QueryVisible(db).FirstOrDefaultAsync(c => c.Id == id, ct) is not { } card)
            return Refusal.NotFound;
        var control = await db.Set<ControlOrder>().AsNoTracking().FirstOrDefaultAsync(order => order.CardId == id, ct);
        var restriction = control is null
            ? null
            : new Restriction(control.Id, control.Number, ControlWords.DescribeMeasure(control.Measure, control.LimitShare), control.ToAt, control.LiftedAt);
        var steps = await db.Steps.AsNoTracking().Where(step => step.ObjectId == id).OrderBy(step => step.Position).ToListAsync(ct);
        return new File(
            View(card),
            card.Measure,
            restriction,
            card.Working,
            card.Days,
            [
                .. steps.Select(step => new CardStep(
                    step.At,
                    step.Post.Length > 0 ? $"{step.PersonName}（{step.Post}）" : step.PersonName,
                    step.Title,
                    step.Reason
                )),
            ],
            await workflow.NextActions(card, ct),
            await workflow.ReadProgress(card, ct)
        );
    }

    // The period is no column, so the rows are made outside the database.
    private static Row View(Card card) => Definition.ApplyView(card);

    // An enterprise sees its card once it is decided.
    private static IQueryable<Card> QueryVisible(MonitoringDb db)
    {
        var rows = db.Set<Card>().AsNoTracking();
        if (db.Caller.EnterpriseId is not null)
            rows = rows.Where(c => c.State == CardState.Published || c.State == CardState.Released);
        return rows;
    }
}
