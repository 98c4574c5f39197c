using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Alerts;

/// <summary>An alert was lifted or corrected. The event describes the tasks that the alert covered until then.</summary>
[StoredName("AlertChanged")]
internal sealed record AlertChanged(string Title, string Division, string? Element, string? Label);

/// <summary>解除.</summary>
internal sealed class LiftAlert : EntityAction<AlertMode, ReasonRequest>
{
    public override Task<Refusal?> Execute(AlertMode entity, ReasonRequest request, UnitOfWork work)
    {
        work.Publish(new AlertChanged(entity.Title, entity.Division, entity.Element, entity.Label));
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Restores the tasks' own priority and time limits, unless another alert covers them, and puts on alert the tasks that a corrected alert now
/// covers.</summary>
[StoredName("TasksFollowAlert", Title = "战时解除或者更正后调整任务")]
internal sealed class FollowAlert(MattersDb db, AlertsInForce alerts, BeginAlert begin, AlertClock clock, Workflow<FieldTask> workflow) : IHandle<AlertChanged>
{
    public async Task HandleEvent(AlertChanged message, CancellationToken ct)
    {
        var releasedTasks = new List<FieldTask>();
        foreach (var task in await AlertedTasks.FilterByAlert(db.Tasks.EvenWithheld(), db, message).ToListAsync(ct))
            if (!await alerts.IsUnderAlert(task.Division, task.EnterpriseId, task.Element, ct))
                releasedTasks.Add(task);
        foreach (var task in releasedTasks)
        {
            clock.SwitchAlert(task, alert: false, db.Now);
            await workflow.Commit(
                task,
                workflow.BeginChange(task, "calm", $"战时解除（{message.Title}）：优先级恢复为{task.Priority.InChinese()}，恢复平时时限", ct)
            );
        }
        await begin.HurryOpenTasks(message.Title, ct);
    }
}

/// <summary>Moves the deadline of the running step when an alert begins or ends.</summary>
internal sealed class AlertClock(TaskClock clock, InquiryLaw law)
{
    public void SwitchAlert(FieldTask task, bool alert, DateTimeOffset now)
    {
        var (previousDue, escalated) = (task.UncappedDue ?? task.StepDue, task.Escalated);
        task.Alert = alert;
        clock.Start(task, task.StepSince);
        if (previousDue is { } oldDue && (task.UncappedDue ?? task.StepDue) is { } newDue)
        {
            // An alert shortens only the remaining time, so it never makes a task overdue. The end of an alert never shortens a deadline.
            var shortenedDue = now + ((oldDue - now) * (double)law.Steps(BeijingTime.DayOf(now)).Body.FactorAlert);
            task.StepDue = alert ? new[] { oldDue, newDue > shortenedDue ? newDue : shortenedDue }.Min() : new[] { oldDue, newDue }.Max();
            task.UncappedDue = null;
            task.CapStep();
        }
        task.Escalated = !alert && task.StepDue > now ? 0 : escalated;
    }
}

/// <summary>The open tasks that an alert covers.</summary>
internal static class AlertedTasks
{
    private const int MaxTasksShown = 200;

    /// <param name="Own">The task's priority without an alert.</param>
    internal sealed record Row(string Id, string Number, string Target, TaskState State, TaskPriority Own, TaskPriority Priority, DateTimeOffset? StepDue);

    /// <param name="Items">The tasks that are due first.</param>
    internal sealed record Found(int Total, IReadOnlyList<Row> Items);

    public static void Map(RouteGroupBuilder alerts) =>
        alerts.MapGet("/{id}/tasks", ListTasks).Requires(Permission.ReadClues).WithSummary("战时涉及的在办任务");

    public static IQueryable<FieldTask> FilterByAlert(IQueryable<FieldTask> tasks, MattersDb db, AlertChanged scope)
    {
        var (area, label) = (DivisionScope.Prefix(scope.Division), scope.Label);
        var open = tasks.Where(task => task.Alert && !TaskStateMachine.Ended.Contains(task.State) && task.Division.StartsWith(area));
        open = open.WhereEquals(task => task.Element, scope.Element);
        return label is null ? open : open.Where(task => db.Segments.Any(each => each.Name == label && each.EnterpriseId == task.EnterpriseId));
    }

    /// <summary>Rules for correcting (更正) which tasks an alert covers.</summary>
    public static void ConfigureCorrections(CorrectionRules<AlertMode> it) =>
        it.Field(alert => alert.Element)
            .ChosenFrom((_, _, _) => Task.FromResult<IEnumerable<CorrectionChoice>>([new("air", "大气"), new("water", "水")]))
            .Field(alert => alert.Label)
            .AfterChange(async correction =>
            {
                var (alert, label) = (correction.Entity, correction.Entity.Label);
                if (alert.State != AlertState.On || !correction.Changed(nameof(AlertMode.Element), nameof(AlertMode.Label)))
                    return null;
                if (label is not null && !await correction.Get<MattersDb>().Segments.AnyAsync(each => each.Name == label, correction.Work.Cancellation))
                    return Refusal.OfField("alert-label", "label", "没有企业带该标签，请核对名称。");
                correction.Work.Publish(
                    new AlertChanged(alert.Title, alert.Division, correction.GetOldValue(each => each.Element), correction.GetOldValue(each => each.Label))
                );
                correction.NoteConsequence("在办任务", "不再涉及的恢复平时的优先级和时限，新涉及的转入战时");
                return null;
            });

    private static async Task<Outcome<Found>> ListTasks([ById<MattersDb>] AlertMode alert, MattersDb db, CancellationToken ct)
    {
        if (alert.State != AlertState.On)
            return new Found(0, []);
        var tasks = FilterByAlert(db.Tasks.AsNoTracking(), db, new(alert.Title, alert.Division, alert.Element, alert.Label));
        var first = await tasks.OrderBy(task => task.StepDue == null).ThenBy(task => task.StepDue).ThenBy(task => task.Id).Take(MaxTasksShown).ToListAsync(ct);
        var rows = first.ConvertAll(t => new Row(t.Id, t.Number, t.Target, t.State, t.Priority, t.Priority.RaiseIfAlert(t.Alert), t.StepDue));
        return new Found(await tasks.CountAsync(ct), rows);
    }
}
