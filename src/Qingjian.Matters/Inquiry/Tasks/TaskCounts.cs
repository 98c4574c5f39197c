namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Counts tasks by state and result. Each officer can see different planned visits, so the counts differ by user. But nearly all tasks are closed, and
/// the closed tasks of an area are the same for everybody there, so their counts are shared and cached.</summary>
internal static class TaskCounts
{
    private static readonly TaskState[] NotClosedStates = [.. Enum.GetValues<TaskState>().Where(state => state != TaskState.Closed)];

    internal sealed record Group(TaskState State, bool? Found, int Count, int Late, DateTimeOffset? Since, DateOnly? LastVisit);

    /// <summary>One state and result may come in several groups.</summary>
    public static async Task<List<Group>> CountGroups(IQueryable<FieldTask> rows, DateTimeOffset now, CancellationToken ct)
    {
        if (SharedAnswers.Asker is not { Division: var area })
            return await GroupTasks(rows, now).ToListAsync(ct);
        var closed = rows.EvenWithheld().Where(t => t.State == TaskState.Closed && t.StepDue == null && t.MergedInto == null && t.Division.StartsWith(area));
        var rest = rows.Where(t =>
            NotClosedStates.Contains(t.State) || t.StepDue != null || t.MergedInto != null || (t.Guests != "" && !t.Division.StartsWith(area))
        );
        return [.. await GroupTasks(closed, DateTimeOffset.UnixEpoch).SharedInOwnArea(TaskState.Closed, ct), .. await GroupTasks(rest, now).ToListAsync(ct)];
    }

    public static async Task<IReadOnlyDictionary<TaskState, int>> CountByState(IQueryable<FieldTask> rows, CancellationToken ct) =>
        (await CountGroups(rows, DateTimeOffset.UnixEpoch, ct)).AggregateBy(group => group.State, 0, (sum, group) => sum + group.Count).ToDictionary();

    private static IQueryable<Group> GroupTasks(IQueryable<FieldTask> rows, DateTimeOffset now) =>
        rows.GroupBy(t => new { t.State, t.Found })
            .Select(sameGroup => new Group(
                sameGroup.Key.State,
                sameGroup.Key.Found,
                sameGroup.Count(),
                sameGroup.Count(t => t.StepDue < now),
                sameGroup.Min(t => (DateTimeOffset?)t.StepSince),
                sameGroup.Max(t => t.VisitOn)
            ));
}
