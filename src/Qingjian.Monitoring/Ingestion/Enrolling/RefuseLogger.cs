using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Enrolling;

/// <summary>The device gets no MN, and nobody is notified when it applies again.</summary>
internal sealed class RefuseLogger(IStations stations, VisibleStations visible) : EntityAction<LoggerEnrolment, ReasonRequest>
{
    public override Task<Refusal?> Guard(LoggerEnrolment entity, UnitOfWork work) => Task.FromResult(AssignMn.CheckOwnArea(entity, stations, visible));

    public override Task<Refusal?> Execute(LoggerEnrolment entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Assign(null);
        return Task.FromResult<Refusal?>(null);
    }
}
