namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>结束: the visit found no violation, and its task is closed.</summary>
internal sealed class EndClue : EntityAction<Clue, EndClue.Unfounded>
{
    /// <param name="Task">Number of the task.</param>
    internal sealed record Unfounded(string Task);

    public override Task<Refusal?> Execute(Clue entity, Unfounded request, UnitOfWork work)
    {
        entity.FilingDone = work.Today;
        work.AddHistory($"任务 {request.Task} 办结，线索结束").PublishClueEnded(entity, $"经现场检查未发现违法行为：{entity.Findings}");
        return Task.FromResult<Refusal?>(null);
    }
}
