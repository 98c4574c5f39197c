namespace Qingjian.Monitoring.Ingestion.Outages;

/// <summary>Rules whether an outage was the platform's fault.</summary>
internal sealed class RuleOnOutage(OutageGuards guards, OutageRecounts recounts) : EntityAction<Outage, ReasonRequest>
{
    public override Task<Refusal?> Guard(Outage entity, UnitOfWork work) => Task.FromResult(guards.CheckArea());

    public override Task<Refusal?> Execute(Outage entity, ReasonRequest request, UnitOfWork work)
    {
        recounts.Enqueue(entity.Since, entity.EndedAt);
        return Task.FromResult<Refusal?>(null);
    }
}
