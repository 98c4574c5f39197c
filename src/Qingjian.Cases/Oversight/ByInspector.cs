namespace Qingjian.Cases.Oversight;

/// <summary>An act on an oversight by the side that inspects.</summary>
internal abstract class ByInspector<TAsk> : ActOn<OversightRound, TAsk>
{
    public override Task<Refusal?> Not(OversightRound thing, Work work) => Task.FromResult(thing.NotInspecting(work.Caller));

    public sealed override Task<Refusal?> Do(OversightRound thing, TAsk ask, Work work)
    {
        thing.ActedAt = work.Now;
        return Change(thing, ask, work);
    }

    protected abstract Task<Refusal?> Change(OversightRound round, TAsk ask, Work work);
}
