namespace Qingjian.Monitoring.Line.Outages;

/// <summary>What was missing is there again: a gateway, or a packet.</summary>
internal sealed class EndOutage(OutageRecounts recounts) : ActOn<Outage, EndOutage.Until>
{
    internal sealed record Until(DateTimeOffset At);

    public override Task<Refusal?> Do(Outage entity, Until ask, Work work)
    {
        recounts.Ask(entity.Since, entity.EndedAt > ask.At ? entity.EndedAt : ask.At);
        entity.EndedAt = ask.At;
        work.Say($"恢复，共中断{(ask.At - entity.Since).TotalMinutes:0}分钟");
        return Task.FromResult<Refusal?>(null);
    }
}
