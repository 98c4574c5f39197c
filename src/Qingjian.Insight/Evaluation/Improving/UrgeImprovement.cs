namespace Qingjian.Insight.Evaluation.Improving;

/// <summary>Words for the owner of a late item, which lies in his 督办 by then.</summary>
internal sealed class UrgeImprovement : ActOn<Improvement, Reasoned>
{
    public override Task<Refusal?> Not(Improvement thing, Work work) =>
        Task.FromResult(
            thing.OwnWork(work.Caller) ?? (work.Now > thing.DueAt ? null : Refusal.Of("improvement-not-late", "完成期限还没有到，逾期后才能催办。"))
        );

    public override Task<Refusal?> Do(Improvement thing, Reasoned ask, Work work)
    {
        work.Say($"催办{thing.OwnerName}");
        return Task.FromResult<Refusal?>(null);
    }
}
