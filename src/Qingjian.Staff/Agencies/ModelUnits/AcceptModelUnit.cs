namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>认定, where the score allows it.</summary>
internal sealed class AcceptModelUnit : EntityAction<ModelUnitReview, EmptyRequest>
{
    public override Task<Refusal?> Guard(ModelUnitReview entity, Work work) => Task.FromResult(entity.Partial(work.Caller) ?? entity.Shortfall());

    public override Task<Refusal?> Execute(ModelUnitReview entity, EmptyRequest request, Work work)
    {
        entity.AcceptedOn = work.Today;
        work.Say("认定为示范单位").Keep(new { entity.Points });
        return Task.FromResult<Refusal?>(null);
    }
}
