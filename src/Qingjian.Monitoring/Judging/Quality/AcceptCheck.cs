namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>采纳质控记录: what the enterprise entered takes effect.</summary>
internal sealed class AcceptCheck(QualityEffect effect) : EntityAction<QualityCheck, ReasonRequest>
{
    public override async Task<Refusal?> Execute(QualityCheck entity, ReasonRequest request, Work work)
    {
        (entity.AcceptedAt, entity.ReviewedBy, entity.ReviewReason) = (work.Now, work.Caller.Name, work.Act.Reason);
        await effect.Tell(work.Act, entity, work.Cancellation);
        return null;
    }
}
