using Qingjian.Platform.Lives;

namespace Qingjian.Platform.Running.Alarms;

/// <summary>No program finds its part faulty any more. Whoever is told of alarms is told of that too.</summary>
internal sealed class EndAlarm(TellAlarm tell) : ActOn<SystemAlarm, Plain>
{
    public override async Task<Refusal?> Do(SystemAlarm thing, Plain ask, Work work)
    {
        thing.EndedAt = work.Now;
        await tell.Add(thing, work.Cancellation);
        return null;
    }
}
