namespace Qingjian.Ambient.Ranking;

/// <summary>撤回: the public reads number and reason, and no figures any more.</summary>
internal sealed class WithdrawBulletin : EntityAction<QualityBulletin, ReasonRequest>
{
    public override Task<Refusal?> Execute(QualityBulletin entity, ReasonRequest request, UnitOfWork work)
    {
        entity.WithdrawnReason = UserInput.Text(request.Reason);
        return Task.FromResult<Refusal?>(null);
    }
}
