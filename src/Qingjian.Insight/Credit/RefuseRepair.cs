namespace Qingjian.Insight.Credit;

/// <summary>不予修复: the party reads the reason, and may ask again.</summary>
internal sealed class RefuseRepair : ActOn<CreditRepair, Reasoned>
{
    public override Task<Refusal?> Do(CreditRepair entity, Reasoned ask, Work work)
    {
        entity.Answer = ask.Reason.Trim();
        return Task.FromResult<Refusal?>(null);
    }
}
