using Qingjian.Platform.Core.Clocks;

namespace Qingjian.Monitoring.Ingestion.Gateway.Clocks;

/// <summary>Uses the majority of loggers as a time reference: when they are all off by the same amount, it is this machine's clock that is wrong.</summary>
internal sealed class HearLoggers(LinkBoard links, MachineClock machineClock, TimeProvider clock)
{
    private const string Witness = "多数数采仪";
    private const int Fewest = 5;

    public void Listen()
    {
        var off = links.All.Select(link => link.ClockDifference).OfType<TimeSpan>().Order().ToList();
        var middle = off.Count == 0 ? TimeSpan.Zero : off[off.Count / 2];
        var agreeing = off.Count(each => (each - middle).Duration() < MachineClock.Limit);
        if (off.Count >= Fewest && agreeing * 3 >= off.Count * 2)
            machineClock.Hear(Witness, clock.GetUtcNow() + middle);
        else
            machineClock.Forget(Witness);
    }
}
