namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>涉企检查频次: each visited enterprise with its visits of a year, the most visited first.</summary>
internal static class ListVisits
{
    /// <param name="Made">Visits that count against the cap: those that were made and those for which officers are sent.</param>
    /// <param name="Cap">The maximum number of visits in a year.</param>
    /// <param name="ByClue">Visits that followed a clue or a problem and do not count.</param>
    /// <param name="LastOn">Day of the last visit that was made.</param>
    /// <param name="NextOn">Day of the next one, from today.</param>
    /// <param name="Done">Visits that count and were made.</param>
    internal sealed record Row(
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        int Made,
        int Cap,
        int ByClue,
        DateOnly? LastOn,
        DateOnly? NextOn,
        int Done
    );

    internal sealed record Filter(int? Year = null);

    private static readonly ListDefinition<Row, Row> Definition = new("涉企检查频次", Permission.ReadClues, ("visit.export", "visit", "list"), BuildRows)
    {
        DivisionOf = row => row.Division,
        SourceAppliesFilters = true,
        Topic = "tasks",
        OnlyDeclaredSortKeys = true,
        ["enterpriseName"] = new("企业", 37),
        ["made"] = new("已派检查（次）"),
        ["cap"] = new("年度上限（次）"),
        ["byClue"] = new("不计入的线索核查（次）", 24),
        ["lastOn"] = new("当年最近检查") { EmptyText = "当年无记录" },
        ["nextOn"] = new("计划检查") { EmptyText = "未安排" },
        ["done"] = new("已检查（次）"),
    };

    public static void Map(RouteGroupBuilder visits) => Definition.Map<Filter>(visits);

    private static async Task<IReadOnlyList<Row>> BuildRows(
        ListQuery query,
        Filter filter,
        MattersDb db,
        VisitBudget budget,
        ISources sources,
        CancellationToken ct
    )
    {
        var today = db.Today;
        var year = Math.Clamp(filter.Year ?? today.Year, 2000, 2100);
        var tasks = db.Tasks.Where(task => task.EnterpriseId != null).WhereContains(query, task => task.Target).InDivision(query.Division);
        var dispatchedVisits = await LoadVisits(VisitBudget.DispatchedInYear(tasks, year), isDone: false, ct);
        var completedVisits = await LoadVisits(VisitBudget.CompletedInYear(tasks, year), isDone: true, ct);
        db.RecordTaskReads(dispatchedVisits.Select(visit => visit.Id));
        var keyUnits = await sources.ListKeyUnitIds(ct);
        return
        [
            .. dispatchedVisits
                .Concat(completedVisits)
                .GroupBy(visit => visit.EnterpriseId)
                .Select(visits => new Row(
                    visits.Key,
                    visits.First().Target,
                    visits.First().Division,
                    visits.Count(visit => !visit.IsDone && !visit.Follows),
                    budget.CapOf(keyUnits.Contains(visits.Key), today),
                    visits.Count(visit => !visit.IsDone && visit.Follows),
                    visits.Where(visit => visit.IsDone).Max(visit => visit.SeenAt) is { } last ? BeijingTime.DayOf(last) : null,
                    visits.Where(visit => visit.SeenAt is null && visit.VisitOn >= today).Min(visit => visit.VisitOn),
                    visits.Count(visit => visit.IsDone && !visit.Follows)
                ))
                .OrderByDescending(row => row.Made)
                .ThenBy(row => row.EnterpriseName, StringComparer.Ordinal),
        ];
    }

    private sealed record VisitLine(string Id, string EnterpriseId, string Target, string Division, bool Follows, DateOnly? VisitOn, DateTimeOffset? SeenAt)
    {
        public bool IsDone { get; init; }
    }

    private static async Task<List<VisitLine>> LoadVisits(IQueryable<FieldTask> tasks, bool isDone, CancellationToken ct) =>
        (
            await tasks
                .Select(task => new VisitLine(
                    task.Id,
                    task.EnterpriseId!,
                    task.Target,
                    task.Division,
                    task.ClueId != null || task.ProblemId != null,
                    task.VisitOn,
                    task.ArrivedAt ?? task.FeedbackAt
                ))
                .ToListAsync(ct)
        ).ConvertAll(line => line with { IsDone = isDone });
}
