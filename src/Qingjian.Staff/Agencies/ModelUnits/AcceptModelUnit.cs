namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>认定, where the score allows it.</summary>
internal sealed class AcceptModelUnit : EntityAction<ModelUnitReview, EmptyRequest>
{
    public override Task<Refusal?> Guard(ModelUnitReview entity, UnitOfWork work) => Task.FromResult(entity.CheckImpartial(work.Caller) ?? entity.CheckScore());

    public override Task<Refusal?> Execute(ModelUnitReview entity, EmptyRequest request, UnitOfWork work)
    {
        entity.AcceptedOn = work.Today;
        work.AddHistory("认定为示范单位").AddEvidenceDetail(new { entity.Points });
        return Task.FromResult<Refusal?>(null);
    }
}
