namespace Qingjian.Cases.Measures.Seizures;

/// <summary>Its term was over only by a slip in the day on which it began.</summary>
internal sealed class ResumeSeizure : EntityAction<Seizure, EmptyRequest>
{
    public override Task<Refusal?> Execute(Seizure entity, EmptyRequest request, UnitOfWork work)
    {
        entity.State = entity.ApprovedAt is null ? SeizureState.Unapproved : SeizureState.Seized;
        return Task.FromResult<Refusal?>(null);
    }
}
