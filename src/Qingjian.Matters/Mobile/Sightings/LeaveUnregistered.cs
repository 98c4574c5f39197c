namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>不需建档: what was inspected is no standing source, and its officers are no longer reminded.</summary>
internal sealed class LeaveUnregistered : ActOn<Sighting, Reasoned>
{
    public override Task<bool> Useful(Sighting thing, Work work) => Task.FromResult(thing is { EnterpriseId: null, NeedsNoFile: false });

    public override Task<Refusal?> Not(Sighting thing, Work work) => Task.FromResult(thing.NotToRegister(work.Caller));

    public override Task<Refusal?> Do(Sighting thing, Reasoned ask, Work work)
    {
        thing.NeedsNoFile = true;
        return Task.FromResult<Refusal?>(null);
    }
}
