namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>撤销称号; the agency may apply anew.</summary>
internal sealed class WithdrawModelUnit : ActOn<ModelUnitReview, Reasoned>
{
    public override Task<Refusal?> Not(ModelUnitReview thing, Work work) => Task.FromResult(thing.Partial(work.Caller));

    public override Task<Refusal?> Do(ModelUnitReview thing, Reasoned ask, Work work)
    {
        thing.WithdrawnOn = work.Today;
        return Task.FromResult<Refusal?>(null);
    }
}
