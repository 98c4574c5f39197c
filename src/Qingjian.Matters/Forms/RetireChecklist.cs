namespace Qingjian.Matters.Forms;

/// <summary>停用: no further inspection may start with this checklist, not even today.</summary>
internal sealed class RetireChecklist : EntityAction<OwnChecklist, ReasonRequest>
{
    public override Task<Refusal?> Execute(OwnChecklist entity, ReasonRequest request, UnitOfWork work)
    {
        entity.LastDay = work.Today.AddDays(-1);
        return Task.FromResult<Refusal?>(null);
    }
}
