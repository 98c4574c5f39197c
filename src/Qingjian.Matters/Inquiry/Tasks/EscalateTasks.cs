using Microsoft.EntityFrameworkCore;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Schedule;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The clock of tasks: tells when a step has used up 80, 100 or 150 per cent of its time.</summary>
[Job("任务超时提醒")]
internal sealed class EscalateTasks(MattersDb db, InquiryLaw law, Desk<FieldTask> desk) : IRecurring
{
    public async Task Run(CancellationToken stop)
    {
        var now = db.Now;
        var open = await db.Tasks.AsNoTracking().Where(task => task.StepDue != null && !TaskLife.Ended.Contains(task.State)).ToListAsync(stop);
        await desk.Each<EscalateTask, EscalateTask.Late>(open.Where(task => Late(task) is not null).Select(task => task.Id), Late, stop);

        EscalateTask.Late? Late(FieldTask task) => Reached(task, law.Steps(BeijingTime.DayOf(task.StepSince)).Body, now) is { } percent ? new(percent) : null;
    }

    /// <summary>Pure: the highest mark newly reached, or null.</summary>
    internal static int? Reached(FieldTask task, TaskSteps rule, DateTimeOffset now)
    {
        if (task.StepDue is not { } due || due <= task.StepSince)
            return null;
        var used = (now - task.StepSince) / (due - task.StepSince) * 100;
        var marks = rule.EscalateAtPercent.Where(p => p > task.Escalated && used >= p).ToList();
        return marks.Count > 0 ? marks.Max() : null;
    }
}
