namespace Qingjian.Insight.Evaluation.Improving;

/// <summary>Reads improvement items: their list, an item's current figure, and the possible owners.</summary>
internal static class ReadImprovements
{
    internal sealed record Row(
        string Id,
        string Division,
        string Area,
        string EvaluationId,
        string EvaluationTitle,
        string Title,
        string Demand,
        string GaugeTitle,
        string Unit,
        decimal? Target,
        TakenFigure Evaluated,
        TakenFigure? Reached,
        string OwnerId,
        string OwnerName,
        DateTimeOffset DueAt,
        string Report,
        ImprovementState State
    );

    internal sealed record Owner(string Id, string Name, string Organisation);

    public static readonly ListDefinition<Improvement, Row> Definition = new("改进事项", Permission.ReadReports, i => i.AssignedAt)
    {
        ["title"] = new("薄弱环节", 29),
        ["area"] = new("地区", 17),
        ["gaugeTitle"] = new("指标", 21),
        ["evaluated"] = new("评估时", row => row.Evaluated.Cell.Value, 14),
        ["target"] = new("目标", 14) { EmptyText = "未定" },
        ["reached"] = new("验收时", row => row.Reached?.Cell.Value, 14) { EmptyText = "未验收" },
        ["ownerName"] = new("责任人", 13),
        ["state"] = new("状态"),
        ["dueAt"] = new("完成期限", row => BeijingTime.DayOf(row.DueAt)) { IsRunning = row => row.State == ImprovementState.Assigned },
    };

    public static void Map(RouteGroupBuilder improvements)
    {
        improvements.MapGet("/owners", ListOwners).Requires(Permission.ApproveReports).WithSummary("可以承办改进事项的人员");
        improvements.MapGet("/{id}/figure", GetFigure).Requires(Permission.ReadReports).WithSummary("改进事项所针对指标的数值");
    }

    /// <summary>The items of one evaluation, in the order in which they were assigned.</summary>
    public static Task<List<Row>> ListForEvaluation(string evaluationId, InsightDb db, CancellationToken ct) =>
        db.Set<Improvement>()
            .Where(item => item.EvaluationId == evaluationId)
            .OrderBy(item => item.AssignedAt)
            .ThenBy(item => item.Id)
            .Select(Definition.View)
            .ToListAsync(ct);

    private static async Task<Ok<IEnumerable<Owner>>> ListOwners(IPersonnel personnel, IPostHolders holders, CancellationToken ct)
    {
        var (present, withAccess) = (await personnel.ListPresent(ct), await holders.ListHolders(Permission.ReadReports, ct));
        return TypedResults.Ok(
            present.Where(person => withAccess.ContainsKey(person.Id)).Select(person => new Owner(person.Id, person.Name, person.Organisation))
        );
    }

    private static async Task<Outcome<TakenFigure>> GetFigure(string id, InsightDb db, ImprovementFigures figures, CancellationToken ct) =>
        await db.Set<Improvement>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == id, ct) switch
        {
            null => Refusal.NotFound,
            { Reached: { } reached } => reached,
            var item => (await figures.CountSinceEvaluation(item, db.Today, ct)),
        };
}
