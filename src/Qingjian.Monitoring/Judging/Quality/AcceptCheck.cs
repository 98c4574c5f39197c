namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>采纳质控记录: what the enterprise entered takes effect.</summary>
internal sealed class AcceptCheck(QualityEffect effect) : EntityAction<QualityCheck, ReasonRequest>
{
    public override async Task<Refusal?> Execute(QualityCheck entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.AcceptedAt, entity.ReviewedBy, entity.ReviewReason) = (work.Now, work.Caller.Name, work.Audit.Reason);
        await effect.PublishChange(work.Audit, entity, work.Cancellation);
        return null;
    }
}
