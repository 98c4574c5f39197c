namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>采纳质控记录: what the enterprise entered takes effect.</summary>
internal sealed class AcceptCheck(QualityEffect effect) : ActOn<QualityCheck, Reasoned>
{
    public override async Task<Refusal?> Do(QualityCheck thing, Reasoned ask, Work work)
    {
        (thing.AcceptedAt, thing.ReviewedBy, thing.ReviewReason) = (work.Now, work.Caller.Name, work.Act.Reason);
        await effect.Tell(work.Act, thing, work.Cancellation);
        return null;
    }
}
