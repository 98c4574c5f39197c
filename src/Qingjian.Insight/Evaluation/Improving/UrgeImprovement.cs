namespace Qingjian.Insight.Evaluation.Improving;

/// <summary>Records a reminder for the owner of an overdue item, which by then is in the owner's 督办 box.</summary>
internal sealed class UrgeImprovement : EntityAction<Improvement, ReasonRequest>
{
    public override Task<Refusal?> Guard(Improvement entity, UnitOfWork work) =>
        Task.FromResult(
            entity.CheckMayJudge(work.Caller) ?? (work.Now > entity.DueAt ? null : Refusal.Of("improvement-not-late", "完成期限未到，逾期后才能催办。"))
        );

    public override Task<Refusal?> Execute(Improvement entity, ReasonRequest request, UnitOfWork work)
    {
        work.AddHistory($"催办{entity.OwnerName}");
        return Task.FromResult<Refusal?>(null);
    }
}
