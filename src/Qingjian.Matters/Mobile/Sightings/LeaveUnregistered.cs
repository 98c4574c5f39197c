namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>不需建档: what was inspected is not a permanent source, so its officers are no longer reminded to register it.</summary>
internal sealed class LeaveUnregistered : EntityAction<Sighting, ReasonRequest>
{
    public override Task<bool> IsOffered(Sighting entity, UnitOfWork work) => Task.FromResult(entity is { EnterpriseId: null, NeedsNoFile: false });

    public override Task<Refusal?> Guard(Sighting entity, UnitOfWork work) => Task.FromResult(entity.CheckMayRegister(work.Caller));

    public override Task<Refusal?> Execute(Sighting entity, ReasonRequest request, UnitOfWork work)
    {
        entity.NeedsNoFile = true;
        return Task.FromResult<Refusal?>(null);
    }
}
