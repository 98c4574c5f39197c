namespace Qingjian.Monitoring.Ingestion.Outages;

/// <summary>Withdraws an outage that was entered by mistake.</summary>
internal sealed class WithdrawOutage(OutageGuards guards, OutageRecounts recounts) : EntityAction<Outage, ReasonRequest>
{
    public override Task<Refusal?> Guard(Outage entity, UnitOfWork work) =>
        Task.FromResult(
            entity.Cause == OutageCause.Entered ? guards.CheckArea() : Refusal.OfCaller("outage-measured", "本次中断由系统测得；如非平台原因，请作出认定。")
        );

    public override Task<Refusal?> Execute(Outage entity, ReasonRequest request, UnitOfWork work)
    {
        recounts.Enqueue(entity.Since, entity.EndedAt);
        return Task.FromResult<Refusal?>(null);
    }
}
