namespace Qingjian.Matters.Forms;

/// <summary>停用: no further inspection begins with it, today's neither.</summary>
internal sealed class RetireChecklist : EntityAction<OwnChecklist, ReasonRequest>
{
    public override Task<Refusal?> Execute(OwnChecklist entity, ReasonRequest request, UnitOfWork work)
    {
        entity.LastDay = work.Today.AddDays(-1);
        return Task.FromResult<Refusal?>(null);
    }
}
