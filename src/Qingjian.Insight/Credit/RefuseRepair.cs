namespace Qingjian.Insight.Credit;

/// <summary>不予修复: the party reads the reason, and may ask again.</summary>
internal sealed class RefuseRepair : EntityAction<CreditRepair, ReasonRequest>
{
    public override Task<Refusal?> Execute(CreditRepair entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Answer = request.Reason.Trim();
        return Task.FromResult<Refusal?>(null);
    }
}
