namespace Qingjian.Monitoring.Line.Forwarding;

/// <summary>The new terms hold for what still waits, too.</summary>
internal sealed class ChangeRelay(CheckTerms check) : ActOn<Relay, RelayTerms>
{
    public override Task<Refusal?> Do(Relay entity, RelayTerms ask, Work work)
    {
        var why = check.Apply(ask, entity);
        work.Say($"修改设置，转发到{entity.Name}（{entity.Address}:{entity.Port}）").Keep(ask);
        return Task.FromResult(why);
    }
}
