using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>并入: a further clue on the same matter is looked into with the task that is out already.</summary>
internal sealed class JoinTask : ActOn<FieldTask, JoinTask.Further>
{
    /// <param name="Clue">The clue.</param>
    internal sealed record Further(Clue Clue);

    public override Refusal? Closed(FieldTask thing) =>
        Refusal.Of("task-beyond-joining", $"任务 {thing.Number} 现在是“{thing.State.InChinese()}”，不能再并入，请发起新任务。");

    public override Task<Refusal?> Do(FieldTask thing, Further ask, Work work)
    {
        if (thing.ThreadId != ask.Clue.ThreadId)
            thing.Facts += $"\n{ask.Clue.Content}";
        work.Say($"任务并入线索 {ask.Clue.Number}");
        return Task.FromResult<Refusal?>(null);
    }
}
