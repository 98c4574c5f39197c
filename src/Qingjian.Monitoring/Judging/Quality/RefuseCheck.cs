namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>不予采纳质控记录; one that had taken effect loses it.</summary>
internal sealed class RefuseCheck(QualityEffect effect) : ActOn<QualityCheck, Reasoned>
{
    public override async Task<Refusal?> Do(QualityCheck thing, Reasoned ask, Work work)
    {
        (thing.EndedAt, thing.ReviewedBy, thing.ReviewReason) = (work.Now, work.Caller.Name, work.Act.Reason);
        if (thing.State == QualityState.Standing)
            await effect.Tell(work.Act, thing, work.Cancellation);
        return null;
    }
}
