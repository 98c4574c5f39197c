using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Draws;

/// <summary>更正 of a draw. Only its last days can be corrected: whatever decides who is drawn was made public when the lists were sealed.</summary>
internal static class CorrectDraw
{
    public static async Task<Refusal?> MoveTasks(CorrectionContext<Draw> correction)
    {
        correction.NoteUnchanged("抽取结果", "名单、随机种子和抽中的对象不变");
        if (!correction.Changed(nameof(Draw.PublishBy)))
            return null;
        var (id, oldDue, newDue) = (
            correction.Entity.Id,
            BeijingTime.EndOf(correction.GetOldValue(draw => draw.PublishBy)),
            BeijingTime.EndOf(correction.Entity.PublishBy)
        );
        var open = correction.Get<MattersDb>().Tasks.Where(task => task.DrawId == id && task.DueAt == oldDue && !TaskStateMachine.Ended.Contains(task.State));
        var tasks = await open.ToListAsync(correction.Work.Cancellation);
        foreach (var task in tasks)
        {
            correction.IncludeEntity<FieldTask>(task).Set(each => each.DueAt, newDue, "办结期限");
            if (task.StepDue == oldDue)
                (task.StepDue, task.Escalated) = (newDue, 0);
        }
        if (tasks.Count > 0)
            correction.NoteConsequence("任务", $"{tasks.Count}项未办结的任务，办结期限随之调整；已批准的检查日期不变");
        return null;
    }
}
