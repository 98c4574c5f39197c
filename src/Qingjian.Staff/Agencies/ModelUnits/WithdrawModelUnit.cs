namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>撤销称号; the agency may apply anew.</summary>
internal sealed class WithdrawModelUnit : EntityAction<ModelUnitReview, ReasonRequest>
{
    public override Task<Refusal?> Guard(ModelUnitReview entity, UnitOfWork work) => Task.FromResult(entity.CheckImpartial(work.Caller));

    public override Task<Refusal?> Execute(ModelUnitReview entity, ReasonRequest request, UnitOfWork work)
    {
        entity.WithdrawnOn = work.Today;
        return Task.FromResult<Refusal?>(null);
    }
}
