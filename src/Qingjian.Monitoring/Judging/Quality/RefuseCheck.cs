namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>不予采纳质控记录; one that had taken effect loses it.</summary>
internal sealed class RefuseCheck(QualityEffect effect) : EntityAction<QualityCheck, ReasonRequest>
{
    public override async Task<Refusal?> Execute(QualityCheck entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.EndedAt, entity.ReviewedBy, entity.ReviewReason) = (work.Now, work.Caller.Name, work.Audit.Reason);
        if (entity.State == QualityState.Standing)
            await effect.PublishChange(work.Audit, entity, work.Cancellation);
        return null;
    }
}
