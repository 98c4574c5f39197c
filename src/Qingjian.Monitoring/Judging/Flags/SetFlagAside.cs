namespace Qingjian.Monitoring.Judging.Flags;

/// <summary>不予登记: the flag gets no meaning of its own, or loses the one that it had.</summary>
internal sealed class SetFlagAside : EntityAction<DeviceFlag, ReasonRequest>
{
    public override Task<Refusal?> Execute(DeviceFlag entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Rejudging |= entity.Meaning is not null;
        (entity.Meaning, entity.Basis) = (null, null);
        return Task.FromResult<Refusal?>(null);
    }
}
