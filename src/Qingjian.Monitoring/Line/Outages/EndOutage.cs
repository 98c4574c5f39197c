namespace Qingjian.Monitoring.Line.Outages;

/// <summary>What was missing is there again: a gateway, or a packet.</summary>
internal sealed class EndOutage(OutageRecounts recounts) : ActOn<Outage, EndOutage.Until>
{
    internal sealed record Until(DateTimeOffset At);

    public override Task<Refusal?> Do(Outage thing, Until ask, Work work)
    {
        recounts.Ask(thing.Since, thing.EndedAt > ask.At ? thing.EndedAt : ask.At);
        thing.EndedAt = ask.At;
        work.Say($"恢复，共中断{(ask.At - thing.Since).TotalMinutes:0}分钟");
        return Task.FromResult<Refusal?>(null);
    }
}
