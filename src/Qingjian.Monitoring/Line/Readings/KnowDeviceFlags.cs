using Qingjian.Monitoring.Line.Storage;
using Qingjian.Platform;
using Qingjian.Platform.Cluster;

namespace Qingjian.Monitoring.Line.Readings;

/// <summary>Loads the meanings that engineers have registered: before anything is judged, and when one changes.</summary>
internal sealed class KnowDeviceFlags(HouseStore house, FlagMeanings meanings, Node node, NodeNews news, ILogger<KnowDeviceFlags> log)
    : KeptInStep("line.flags", node, news, log),
        IStartsEarly
{
    public Task StartingAsync(CancellationToken cancellationToken) => Renew(cancellationToken);

    protected override async Task Read(CancellationToken stop)
    {
        var rows = await house.Rows(
            "SELECT mn, flag, meaning FROM monitoring_device_flag WHERE meaning IS NOT NULL",
            row => ((row.GetString(0), row.GetString(1)), Enum.Parse<StandardFlag>(row.GetString(2))),
            stop
        );
        meanings.Registered = rows.ToDictionary();
    }
}
