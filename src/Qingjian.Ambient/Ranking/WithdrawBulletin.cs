namespace Qingjian.Ambient.Ranking;

/// <summary>撤回: the public can still read the number and the reason, but no longer the figures.</summary>
internal sealed class WithdrawBulletin : EntityAction<QualityBulletin, ReasonRequest>
{
    public override Task<Refusal?> Execute(QualityBulletin entity, ReasonRequest request, UnitOfWork work)
    {
        entity.WithdrawnReason = UserInput.Text(request.Reason);
        return Task.FromResult<Refusal?>(null);
    }
}
