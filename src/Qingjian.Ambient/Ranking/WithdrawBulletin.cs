namespace Qingjian.Ambient.Ranking;

/// <summary>撤回: the public reads number and reason, and no figures any more.</summary>
internal sealed class WithdrawBulletin : ActOn<QualityBulletin, Reasoned>
{
    public override Task<Refusal?> Do(QualityBulletin entity, Reasoned ask, Work work)
    {
        entity.WithdrawnReason = Typed.Text(ask.Reason);
        return Task.FromResult<Refusal?>(null);
    }
}
