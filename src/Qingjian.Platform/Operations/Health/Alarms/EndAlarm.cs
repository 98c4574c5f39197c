using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Operations.Health.Alarms;

/// <summary>Ends an alarm once no program finds its part faulty. Alarm subscribers are notified of the end too.</summary>
internal sealed class EndAlarm(AlarmNotifier notifier) : EntityAction<SystemAlarm, EmptyRequest>
{
    public override async Task<Refusal?> Execute(SystemAlarm entity, EmptyRequest request, UnitOfWork work)
    {
        entity.EndedAt = work.Now;
        await notifier.Add(entity, work.Cancellation);
        return null;
    }
}
