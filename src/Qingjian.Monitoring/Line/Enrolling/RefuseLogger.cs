using Qingjian.Monitoring.Line.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Line.Enrolling;

/// <summary>The device gets no MN, and troubles nobody when it asks again.</summary>
internal sealed class RefuseLogger(IStations stations, VisibleStations visible) : ActOn<LoggerEnrolment, Reasoned>
{
    public override Task<Refusal?> Not(LoggerEnrolment thing, Work work) => Task.FromResult(AssignMn.OfOtherArea(thing, stations, visible));

    public override Task<Refusal?> Do(LoggerEnrolment thing, Reasoned ask, Work work)
    {
        thing.Assign(null);
        return Task.FromResult<Refusal?>(null);
    }
}
