namespace Qingjian.Insight.Evaluation.Improving;

/// <summary>Words for the owner of a late item, which lies in his 督办 by then.</summary>
internal sealed class UrgeImprovement : EntityAction<Improvement, ReasonRequest>
{
    public override Task<Refusal?> Guard(Improvement entity, UnitOfWork work) =>
        Task.FromResult(
            entity.OwnWork(work.Caller) ?? (work.Now > entity.DueAt ? null : Refusal.Of("improvement-not-late", "完成期限还没有到，逾期后才能催办。"))
        );

    public override Task<Refusal?> Execute(Improvement entity, ReasonRequest request, UnitOfWork work)
    {
        work.AddHistory($"催办{entity.OwnerName}");
        return Task.FromResult<Refusal?>(null);
    }
}
