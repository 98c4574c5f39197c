namespace Qingjian.Monitoring.Judging.Flags;

/// <summary>不予登记: the flag gets no meaning of its own, or loses the one that it had.</summary>
internal sealed class SetFlagAside : ActOn<DeviceFlag, Reasoned>
{
    public override Task<Refusal?> Do(DeviceFlag thing, Reasoned ask, Work work)
    {
        thing.Rejudging |= thing.Meaning is not null;
        (thing.Meaning, thing.Basis) = (null, null);
        return Task.FromResult<Refusal?>(null);
    }
}
