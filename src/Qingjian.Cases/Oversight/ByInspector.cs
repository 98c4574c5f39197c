namespace Qingjian.Cases.Oversight;

/// <summary>An act on an oversight by the side that inspects.</summary>
internal abstract class ByInspector<TAsk> : ActOn<OversightRound, TAsk>
{
    public override Task<Refusal?> Not(OversightRound entity, Work work) => Task.FromResult(entity.NotInspecting(work.Caller));

    public sealed override Task<Refusal?> Do(OversightRound entity, TAsk ask, Work work)
    {
        entity.ActedAt = work.Now;
        return Change(entity, ask, work);
    }

    protected abstract Task<Refusal?> Change(OversightRound round, TAsk ask, Work work);
}
