namespace Qingjian.Monitoring.Ingestion.Outages;

/// <summary>Ends an outage because a gateway is working again or a packet has arrived.</summary>
internal sealed class EndOutage(OutageRecounts recounts) : EntityAction<Outage, EndOutage.Until>
{
    internal sealed record Until(DateTimeOffset At);

    public override Task<Refusal?> Execute(Outage entity, Until request, UnitOfWork work)
    {
        recounts.Enqueue(entity.Since, entity.EndedAt > request.At ? entity.EndedAt : request.At);
        entity.EndedAt = request.At;
        work.AddHistory($"恢复，共中断{(request.At - entity.Since).TotalMinutes:0}分钟");
        return Task.FromResult<Refusal?>(null);
    }
}
