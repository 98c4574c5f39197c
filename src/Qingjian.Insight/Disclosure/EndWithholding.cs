namespace Qingjian.Insight.Disclosure;

/// <summary>A head finds that there is no ground, or no longer any, to withhold the decision. The publication returns to its previous state.</summary>
internal sealed class EndWithholding : EntityAction<Publication, ReasonRequest>
{
    public override Task<bool> IsOffered(Publication entity, UnitOfWork work) => Task.FromResult(entity.FellOn is null);

    public override Task<Refusal?> Guard(Publication entity, UnitOfWork work) => Task.FromResult(entity.CheckStillInForce());

    public override Task<Refusal?> Execute(Publication entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.WithheldFor, entity.WithheldReason, entity.WithheldAskedBy) = (null, null, null);
        if (entity.WithdrawnAt is not null)
            entity.State = PublicationState.Withdrawn;
        work.Publish(new PublicationMoved(entity.Id));
        return Task.FromResult<Refusal?>(null);
    }
}
