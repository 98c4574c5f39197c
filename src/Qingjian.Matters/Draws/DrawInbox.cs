using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Matters.Draws;

/// <summary>The tasks of a draw that are not due yet appear in an inbox as one row for each step: to send, to accept, to review.</summary>
internal sealed class DrawInbox(MattersDb db) : IInboxSource
{
    private const string Kind = "抽查";

    private static readonly TaskState[] Steps = [TaskState.Triaged, TaskState.Dispatched, TaskState.Feedback, TaskState.Verified];

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        var (caller, now, today) = (db.Caller, db.Now, db.Today);
        if (box != InboxBox.Todo || !(caller.May(Permission.HandleTasks) || caller.May(Permission.TriageClues)))
            return InboxSlice.Empty;
        var me = caller.PersonId;
        var tasks = await db
            .Tasks.Where(task => task.DrawId != null && Steps.Contains(task.State) && task.StepDue > now)
            .Select(task => new
            {
                task.DrawId,
                task.State,
                task.Found,
                task.VisitOn,
                task.StepSince,
                task.StepDue,
                Mine = task.LeadPersonId == me || task.SecondPersonId == me,
            })
            .ToListAsync(ct);
        var steps = tasks
            .GroupBy(task =>
                (
                    Draw: task.DrawId!,
                    Step: task.State switch
                    {
                        TaskState.Triaged => caller.May(Permission.DispatchTasks) ? TaskState.Triaged : (TaskState?)null,
                        TaskState.Dispatched => task.Mine && task.VisitOn > today ? TaskState.Dispatched : null,
                        _ => task is { Found: false, Mine: false } && caller.May(Permission.TriageClues) ? TaskState.Feedback : null,
                    }
                )
            )
            .Where(same => same.Key.Step is not null)
            .ToList();
        if (max == 0 || steps.Count == 0)
            return new([], steps.Count);
        // Officers of a county also make visits for the city's draw, which is outside their query filter.
        var ids = steps.ConvertAll(same => same.Key.Draw);
        var draws = await db.Set<Draw>().IgnoreQueryFilters().AsNoTracking().Where(draw => ids.Contains(draw.Id)).ToDictionaryAsync(draw => draw.Id, ct);
        var rows = steps.ConvertAll(same =>
        {
            var (draw, list) = (draws[same.Key.Draw], $"/tasks?drawId={same.Key.Draw}&notDue=true");
            var own = draw.Division.StartsWith(caller.Division, StringComparison.Ordinal);
            var (words, step, group, path) = same.Key.Step switch
            {
                TaskState.Triaged => ("尚未派发", "按抽取派发", WorkGroup.Dispatch, own ? $"/draws/{draw.Id}" : $"{list}&state=triaged"),
                TaskState.Dispatched => ("由您检查", "接受抽查任务", WorkGroup.Accept, $"{list}&state=dispatched&mine=true&tick=all"),
                _ => ("未发现问题，待核验", "核验抽查结果", WorkGroup.Verify, $"{list}&state=toReview&result=clean&tick=all"),
            };
            var (since, due) = (same.Min(task => task.StepSince), same.Min(task => task.StepDue));
            return new InboxItem(Kind, $"{draw.Id}-{same.Key.Step}", $"{draw.Number}：{same.Count()}家{words}", step, draw.Agency, since, due, "检查中", path)
            {
                Group = group,
                OfAnotherPost = group == WorkGroup.Verify && !caller.May(Permission.DispatchTasks),
            };
        });
        return new([.. rows.OrderBy(row => row.DueAt).Take(max)], rows.Count);
    }
}
