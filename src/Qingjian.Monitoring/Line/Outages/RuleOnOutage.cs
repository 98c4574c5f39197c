namespace Qingjian.Monitoring.Line.Outages;

/// <summary>Says whose fault it was.</summary>
internal sealed class RuleOnOutage(OutageGuards guards, OutageRecounts recounts) : ActOn<Outage, Reasoned>
{
    public override Task<Refusal?> Not(Outage thing, Work work) => Task.FromResult(guards.OfArea());

    public override Task<Refusal?> Do(Outage thing, Reasoned ask, Work work)
    {
        recounts.Ask(thing.Since, thing.EndedAt);
        return Task.FromResult<Refusal?>(null);
    }
}
