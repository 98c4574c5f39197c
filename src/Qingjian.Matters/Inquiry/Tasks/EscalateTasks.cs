namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The task timer: sends a reminder when a step has used up 80, 100 or 150 per cent of its time.</summary>
[Job("任务超时提醒")]
internal sealed class EscalateTasks(MattersDb db, InquiryLaw law, Workflow<FieldTask> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var (now, last) = (db.Now, law.LastEscalation);
        var open = await db
            .Tasks.AsNoTracking()
            .Where(task => task.StepDue != null && !TaskStateMachine.Ended.Contains(task.State) && task.Escalated < last)
            .ToListAsync(ct);
        await workflow.RunOnEach<EscalateTask, EscalateTask.Late>(open.Where(task => Late(task) is not null).Select(task => task.Id), Late, ct);

        EscalateTask.Late? Late(FieldTask task) => Reached(task, law.Steps(BeijingTime.DayOf(task.StepSince)).Body, now) is { } percent ? new(percent) : null;
    }

    /// <summary>Pure: the highest mark newly reached, or null.</summary>
    internal static int? Reached(FieldTask task, TaskSteps rule, DateTimeOffset now)
    {
        if (task.StepDue is not { } due || due <= task.StepSince)
            return null;
        var from = task.CountsFrom() < due ? task.CountsFrom() : task.StepSince;
        var used = (now - from) / (due - from) * 100;
        var marks = rule.EscalateAtPercent.Where(p => p > task.Escalated && used >= p && (p >= 100 || !task.WaitsWithItsDraw())).ToList();
        return marks.Count > 0 ? marks.Max() : null;
    }
}
