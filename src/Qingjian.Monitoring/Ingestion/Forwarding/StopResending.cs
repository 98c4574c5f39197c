namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>No further monitor of the span enters the queue; what is in it goes out.</summary>
internal sealed class StopResending(MonitoringDb db) : EntityAction<Relay, EmptyRequest>
{
    public override Task<bool> IsOffered(Relay entity, UnitOfWork work) => ResendSpan.IsGoingOn(entity, db, work.Cancellation);

    public override Task<Refusal?> Execute(Relay entity, EmptyRequest request, UnitOfWork work)
    {
        entity.Errand = null;
        return Task.FromResult<Refusal?>(null);
    }
}
