namespace Qingjian.Registry.Credit;

/// <summary>撤回异议登记, where a paper was entered for the wrong enterprise. What an enterprise sent itself has to be reviewed.</summary>
internal sealed class WithdrawRatingObjection(RegistryDb db) : EntityAction<CreditRating, ReasonRequest>
{
    public override async Task<bool> IsOffered(CreditRating entity, UnitOfWork work) => await Guard(entity, work) is null;

    public override async Task<Refusal?> Guard(CreditRating entity, UnitOfWork work)
    {
        var objectionKind = $"{CreditStateMachine.Table.AuditPrefix}.object";
        return await db.Set<Step>().AnyAsync(step => step.ObjectId == entity.Id && step.Kind == objectionKind, work.Cancellation)
            ? Refusal.Of("rating-objection-own", "该异议由企业在网上提出，不能撤回，请复核后答复。")
            : null;
    }

    public override Task<Refusal?> Execute(CreditRating entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Objection = "";
        entity.FileIds = [];
        entity.AskedAt = null;
        return Task.FromResult<Refusal?>(null);
    }
}
