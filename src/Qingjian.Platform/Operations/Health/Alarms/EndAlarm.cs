using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Operations.Health.Alarms;

/// <summary>No program finds its part faulty any more. Whoever is told of alarms is told of that too.</summary>
internal sealed class EndAlarm(TellAlarm tell) : EntityAction<SystemAlarm, EmptyRequest>
{
    public override async Task<Refusal?> Execute(SystemAlarm entity, EmptyRequest request, UnitOfWork work)
    {
        entity.EndedAt = work.Now;
        await tell.Add(entity, work.Cancellation);
        return null;
    }
}
