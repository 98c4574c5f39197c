using Microsoft.Extensions.Hosting;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Clustering;

/// <summary>When this program began to listen; a silence during its own downtime is nobody's fault. In a cluster, when the longest-listening gateway began, or
/// the current time if none is listening.</summary>
internal sealed class ListeningSince(Node node, Colleagues colleagues, GatewayService gateway, GatewayHealth health, TimeProvider clock) : IHostedService
{
    private DateTimeOffset started;

    // A restored copy opens its port long after its start.
    private DateTimeOffset Opened => gateway.OpenedAt ?? started;

    public DateTimeOffset At => node.Clustered ? colleagues.Gateways.Min(each => each.ListeningSince) ?? clock.GetUtcNow() : Opened;

    /// <summary>False while a program of a cluster has not seen the others, or cannot ask.</summary>
    public bool IsKnown => !node.Clustered || colleagues.Present.Count > 0;

    /// <summary>Since when packets could be stored without a break; null while they cannot.</summary>
    public DateTimeOffset? Storing =>
        node.Clustered ? colleagues.Gateways.Where(each => each.Gateway!.Fault is null).Min(each => each.ListeningSince)
        : gateway.Port == 0 || health.IsDegraded ? null
        : clock.GetUtcNow() - health.SinceRecovery ?? Opened;

    public Task StartAsync(CancellationToken ct)
    {
        started = clock.GetUtcNow();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken ct) => Task.CompletedTask;
}
