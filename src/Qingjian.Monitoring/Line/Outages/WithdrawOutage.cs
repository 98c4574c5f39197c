namespace Qingjian.Monitoring.Line.Outages;

/// <summary>Takes back an outage that was entered by mistake.</summary>
internal sealed class WithdrawOutage(OutageGuards guards, OutageRecounts recounts) : ActOn<Outage, Reasoned>
{
    public override Task<Refusal?> Not(Outage thing, Work work) =>
        Task.FromResult(
            thing.Cause == OutageCause.Entered ? guards.OfArea() : Refusal.OfCaller("outage-measured", "这次中断由系统测得；不是平台原因的，请作出认定。")
        );

    public override Task<Refusal?> Do(Outage thing, Reasoned ask, Work work)
    {
        recounts.Ask(thing.Since, thing.EndedAt);
        return Task.FromResult<Refusal?>(null);
    }
}
