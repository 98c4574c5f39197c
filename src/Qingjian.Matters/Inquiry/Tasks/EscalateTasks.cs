namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The task timer: sends a reminder when a step has used up 80, 100 or 150 per cent of its time.</summary>
[Job("任务超时提醒")]
internal sealed class EscalateTasks(MattersDb db, InquiryLaw law, Workflow<FieldTask> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var (now, highestMark) = (db.Now, law.LastEscalation);
        var open = await db
            .Tasks.AsNoTracking()
            .Where(task => task.StepDue != null && !TaskStateMachine.Ended.Contains(task.State) && task.Escalated < highestMark)
            .ToListAsync(ct);
        await workflow.RunOnEach<EscalateTask, EscalateTask.Escalation>(
            open.Where(task => FindEscalation(task) is not null).Select(task => task.Id),
            FindEscalation,
            ct
        );

        EscalateTask.Escalation? FindEscalation(FieldTask task) =>
            FindReachedMark(task, law.Steps(BeijingTime.DayOf(task.StepSince)).Body, now) is { } percent ? new(percent) : null;
    }

    /// <summary>Pure: the highest mark newly reached, or null.</summary>
    internal static int? FindReachedMark(FieldTask task, TaskSteps rule, DateTimeOffset now)
    {
        if (task.StepDue is not { } due || due <= task.StepSince)
            return null;
        var from = task.GetClockStart() < due ? task.GetClockStart() : task.StepSince;
        var percentUsed = (now - from) / (due - from) * 100;
        var marks = rule.EscalateAtPercent.Where(p => p > task.Escalated && percentUsed >= p && (p >= 100 || !task.WaitsWithItsDraw())).ToList();
        return marks.Count > 0 ? marks.Max() : null;
    }
}
