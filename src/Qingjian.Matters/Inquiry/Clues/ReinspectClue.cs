namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>重新检查: the findings were sent back.</summary>
internal sealed class ReinspectClue : EntityAction<Clue, ReinspectClue.SentBack>
{
    /// <param name="Task">Number of the task.</param>
    /// <param name="Reason">What was lacking.</param>
    internal sealed record SentBack(string Task, string Reason) : IHasReason;

    public override Task<Refusal?> Execute(Clue entity, SentBack request, UnitOfWork work)
    {
        work.AddHistory($"任务 {request.Task} 的反馈被退回，线索重新检查");
        return Task.FromResult<Refusal?>(null);
    }
}
