namespace Qingjian.Cases.Measures.Seizures;

/// <summary>Resumes a seizure whose term was over only because its first day was entered wrongly.</summary>
internal sealed class ResumeSeizure : EntityAction<Seizure, EmptyRequest>
{
    public override Task<Refusal?> Execute(Seizure entity, EmptyRequest request, UnitOfWork work)
    {
        entity.State = entity.ApprovedAt is null ? SeizureState.Unapproved : SeizureState.Seized;
        return Task.FromResult<Refusal?>(null);
    }
}
