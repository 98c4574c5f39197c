using Qingjian.Platform.Core.Clocks;

namespace Qingjian.Monitoring.Ingestion.Gateway.Clocks;

/// <summary>Uses the majority of loggers as a time reference: when they are all off by the same amount, it is this machine's clock that is wrong.</summary>
internal sealed class HearLoggers(LinkBoard links, MachineClock machineClock, TimeProvider clock)
{
    private const string Witness = "多数数采仪";
    private const int MinLoggers = 5;

    public void ReportMajorityTime()
    {
        var clockDifferences = links.All.Select(link => link.ClockDifference).OfType<TimeSpan>().Order().ToList();
        var median = clockDifferences.Count == 0 ? TimeSpan.Zero : clockDifferences[clockDifferences.Count / 2];
        var agreeing = clockDifferences.Count(each => (each - median).Duration() < MachineClock.Tolerance);
        if (clockDifferences.Count >= MinLoggers && agreeing * 3 >= clockDifferences.Count * 2)
            machineClock.RecordWitness(Witness, clock.GetUtcNow() + median);
        else
            machineClock.Forget(Witness);
    }
}
