namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Counts tasks by state and result. Each officer can see different planned visits, so the counts differ by user. But nearly all tasks are closed, and
/// the closed tasks of an area are the same for everybody there, so their counts are shared and cached.</summary>
internal static class TaskCounts
{
    private static readonly TaskState[] Others = [.. Enum.GetValues<TaskState>().Where(state => state != TaskState.Closed)];

    internal sealed record Group(TaskState State, bool? Found, int Count, int Late, DateTimeOffset? Since, DateOnly? LastVisit);

    /// <summary>One state and result may come in several groups.</summary>
    public static async Task<List<Group>> Of(IQueryable<FieldTask> rows, DateTimeOffset now, CancellationToken ct)
    {
        if (SharedAnswers.Asker is not { Division: var area })
            return await Grouped(rows, now).ToListAsync(ct);
        var closed = rows.EvenWithheld().Where(t => t.State == TaskState.Closed && t.StepDue == null && t.MergedInto == null && t.Division.StartsWith(area));
        var rest = rows.Where(t => Others.Contains(t.State) || t.StepDue != null || t.MergedInto != null || (t.Guests != "" && !t.Division.StartsWith(area)));
        return [.. await Grouped(closed, DateTimeOffset.UnixEpoch).SharedInOwnArea(TaskState.Closed, ct), .. await Grouped(rest, now).ToListAsync(ct)];
    }

    public static async Task<IReadOnlyDictionary<TaskState, int>> ByState(IQueryable<FieldTask> rows, CancellationToken ct) =>
        (await Of(rows, DateTimeOffset.UnixEpoch, ct)).AggregateBy(group => group.State, 0, (sum, group) => sum + group.Count).ToDictionary();

    private static IQueryable<Group> Grouped(IQueryable<FieldTask> rows, DateTimeOffset now) =>
        rows.GroupBy(t => new { t.State, t.Found })
            .Select(of => new Group(
                of.Key.State,
                of.Key.Found,
                of.Count(),
                of.Count(t => t.StepDue < now),
                of.Min(t => (DateTimeOffset?)t.StepSince),
                of.Max(t => t.VisitOn)
            ));
}
