namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>认定, where the score allows it.</summary>
internal sealed class AcceptModelUnit : ActOn<ModelUnitReview, Plain>
{
    public override Task<Refusal?> Not(ModelUnitReview thing, Work work) => Task.FromResult(thing.Partial(work.Caller) ?? thing.Shortfall());

    public override Task<Refusal?> Do(ModelUnitReview thing, Plain ask, Work work)
    {
        thing.AcceptedOn = work.Today;
        work.Say("认定为示范单位").Keep(new { thing.Points });
        return Task.FromResult<Refusal?>(null);
    }
}
