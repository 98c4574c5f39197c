using Qingjian.Matters.Complaints;
using Qingjian.Matters.Emergencies;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Screen;

/// <summary>Lists what needs attention: emergencies, unanswered alarms, urgent and late tasks, overdue complaints. Each source appears only once.</summary>
internal static class ListPressing
{
    private const int MaxPerDivision = 20,
        MaxPerKind = 1_000;

    /// <param name="Matters">In their order; at most 20 of a division.</param>
    /// <param name="Counts">How many there are, by division code.</param>
    internal sealed record Answer(IReadOnlyList<Pressing> Matters, IReadOnlyDictionary<string, int> Counts);

    public static void Map(RouteGroupBuilder screen) => screen.MapGet("/pressing", Handle).Requires(Permission.ReadCases).WithSummary("驾驶舱：急需处理的事");

    private static async Task<Ok<Answer>> Handle(MattersDb db, IOpenAlarms desk, ISources sources, Sites sites, CancellationToken ct)
    {
        var now = db.Now;
        var emergencies = await db.Set<Emergency>().AsNoTracking().Where(e => e.State == EmergencyState.Responding).ToListAsync(ct);
        var complaints = await db.Set<Complaint>()
            .AsNoTracking()
            .Where(c => (c.State == ComplaintState.Received || c.State == ComplaintState.Accepted) && c.DueAt < now)
            .OrderBy(c => c.DueAt)
            .Take(MaxPerKind)
            .ToListAsync(ct);
        var all = SortByUrgency([
            .. emergencies.Select(e => Pressing.Of(e, now)),
            .. await ListAtSources(db, await desk.ListRecent(ct), ct),
            .. complaints.Select(Pressing.Of),
        ]);
        var shown = SortByUrgency(all.GroupBy(each => each.Division).SelectMany(same => same.Take(MaxPerDivision)));

        var siteOf = await sites.LoadLookup(shown.Select(each => (each.EnterpriseId, each.ClueId)), ct);
        var outletsWithoutTask = shown.Where(each => each.TaskId is null).Select(each => each.OutletId).OfType<string>().ToList();
        var outlets = await sources.LoadOutlets(outletsWithoutTask, ct);
        // An existing clue that awaits triage is reused instead of being entered a second time.
        var clues = (
            await db
                .Clues.Where(c => c.State == ClueState.Registered && c.CaseId == null && outletsWithoutTask.Contains(c.OutletId!))
                .Select(c => new { c.OutletId, c.Id })
                .ToListAsync(ct)
        ).ToLookup(c => c.OutletId, c => c.Id);
        return TypedResults.Ok(
            new Answer(
                shown.ConvertAll(each =>
                    each with
                    {
                        Site = each.Site ?? siteOf(each.EnterpriseId, each.ClueId),
                        ClueId = each.TaskId is null ? clues[each.OutletId].FirstOrDefault() : each.ClueId,
                        Element = outlets.GetValueOrDefault(each.OutletId ?? "")?.Medium switch
                        {
                            Medium.Air => "air",
                            Medium.Water => "water",
                            _ => null,
                        },
                    }
                ),
                all.CountBy(each => each.Division).ToDictionary()
            )
        );
    }

    private static List<Pressing> SortByUrgency(IEnumerable<Pressing> matters) =>
        [
            .. matters
                .OrderBy(each => each.Gravity != Pressing.EmergencyGravity)
                .ThenBy(each => each.Attention)
                .ThenByDescending(each => each.Gravity)
                .ThenBy(each => each.Since)
                .ThenBy(each => each.Id, StringComparer.Ordinal),
        ];

    private static async Task<List<Pressing>> ListAtSources(MattersDb db, IReadOnlyList<OpenAlarm> alarms, CancellationToken ct)
    {
        var now = db.Now;
        var (first, firms) = (alarms.Select(each => each.At).DefaultIfEmpty(now).Min(), alarms.Select(each => each.EnterpriseId).Distinct().ToList());
        var urgentTasks = await db
            .Tasks.AsNoTracking()
            .Where(t => TaskStateMachine.Joinable.Contains(t.State))
            .Where(t => t.Alert || t.Priority != TaskPriority.Normal || (t.StepDue < now && t.State != TaskState.OnSite))
            .OrderByDescending(t => t.Alert || t.Priority != TaskPriority.Normal)
            .ThenBy(t => t.StepSince)
            .Take(MaxPerKind)
            .ToListAsync(ct);
        // A routine visit that is merely pending at the same source does not count as a response to an alarm.
        var responseTasks = (
            await db
                .Tasks.AsNoTracking()
                .Where(t => t.EnterpriseId != null && EF.Parameter(firms).Contains(t.EnterpriseId))
                .Where(t => t.State == TaskState.OnSite || (t.ClueId != null && (TaskStateMachine.Joinable.Contains(t.State) || t.FeedbackAt >= first)))
                .ToListAsync(ct)
        ).ToLookup(t => t.EnterpriseId);
        var alarmItems = alarms
            .GroupBy(each => each.EnterpriseId ?? each.OutletId)
            .Select(same =>
            {
                var (alarm, last) = (Pressing.Of([.. same]), same.Max(each => each.At));
                var task = responseTasks[alarm.EnterpriseId]
                    .Where(t => TaskStateMachine.Joinable.Contains(t.State) || t.FeedbackAt >= last)
                    .Select(t => Pressing.Of(t, now))
                    .MaxBy(each => each.Attention);
                return task is null ? alarm : task with { What = alarm.What, OutletId = alarm.OutletId, Gravity = Math.Max(alarm.Gravity, task.Gravity) };
            });
        // Keeps only the most urgent item of each source.
        return [.. SortByUrgency(alarmItems.Concat(urgentTasks.Select(t => Pressing.Of(t, now)))).DistinctBy(each => each.Id)];
    }
}
