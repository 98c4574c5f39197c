using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The metrics of the gateway. They are read on demand from counts that it keeps anyway, so they add no cost per packet.</summary>
internal sealed class GatewayMeters(
    IMeterFactory meters,
    GatewayService gateway,
    GatewayHealth health,
    GatewayTraffic traffic,
    LinkBoard links,
    IStations stations,
    Node node,
    TimeProvider clock
) : IHostedService
{
    public Task StartAsync(CancellationToken ct)
    {
        var meter = meters.Create("Qingjian.Line");
        meter.CreateObservableGauge("qingjian.readings.backlog", () => MeasureIfKnown(traffic.Last.Backlog), description: "Commits not yet made into readings");
        if (!node.HasAnyRole(NodeRoles.Gateway))
            return Task.CompletedTask;
        meter.CreateObservableCounter("qingjian.gateway.packets", () => health.Packets, description: "Packets stored");
        meter.CreateObservableCounter("qingjian.gateway.answers", () => health.Answers, description: "Answers sent");
        meter.CreateObservableCounter(
            "qingjian.gateway.unanswered",
            () => MeasureByTag("reason", health.UnansweredByReason),
            description: "Frames refused or lost"
        );
        meter.CreateObservableCounter("qingjian.gateway.closed", () => MeasureByTag("reason", health.ClosedByReason), description: "Connections closed by us");
        meter.CreateObservableGauge("qingjian.gateway.connections", MeasureConnections, description: "Open connections to this program");
        meter.CreateObservableGauge("qingjian.gateway.loggers", MeasureLoggers, description: "Loggers in use, of the whole house");
        meter.CreateObservableGauge("qingjian.gateway.queue", () => gateway.Waiting.Packets, description: "Packets not yet synced");
        meter.CreateObservableGauge("qingjian.gateway.queue.age", () => gateway.Waiting.Oldest.TotalSeconds, "s", "Age of the oldest packet not yet synced");
        meter.CreateObservableGauge("qingjian.gateway.silence", MeasureSilence, "s", "Since the last packet from anyone");
        return Task.CompletedTask;
    }

    // One connection may carry several loggers.
    private IEnumerable<Measurement<long>> MeasureConnections()
    {
        long all = gateway.Connections;
        var identified = Math.Min(all, links.All.Sum(link => link.Connections));
        return MeasureByTag("state", [new("identified", identified), new("unidentified", all - identified)]);
    }

    private IEnumerable<Measurement<long>> MeasureLoggers()
    {
        var now = clock.GetUtcNow();
        var counts = stations
            .All.Where(station => station.State == MonitorState.Active)
            .CountBy(station => links.StateOf(links.Find(station.Mn)?.LastPacketAt, station, now))
            .ToDictionary();
        return MeasureByTag(
            "state",
            Enum.GetValues<Judgement.Supervision.LinkState>()
                .Select(state => KeyValuePair.Create($"{state}".ToLowerInvariant(), (long)counts.GetValueOrDefault(state)))
        );
    }

    private IEnumerable<Measurement<long>> MeasureSilence() =>
        MeasureIfKnown((long?)(clock.GetUtcNow() - links.All.Max(link => link.LastPacketAt))?.TotalSeconds);

    private static IEnumerable<Measurement<long>> MeasureIfKnown(long? value) => value is { } known ? [new(known)] : [];

    private static IEnumerable<Measurement<long>> MeasureByTag(string tag, IEnumerable<KeyValuePair<string, long>> counts) =>
        counts.Select(count => new Measurement<long>(count.Value, KeyValuePair.Create<string, object?>(tag, count.Key)));

    public Task StopAsync(CancellationToken ct) => Task.CompletedTask;
}
