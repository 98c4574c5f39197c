using System.Diagnostics;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Cluster;

/// <summary>Holds the name of this program, so that no second one starts under it.</summary>
internal sealed class KeepName(Node node, Leases leases) : BackgroundService
{
    // Longer than the lease of a machine that stopped responding, because the same program may be restarting.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(20);

    private string LeaseName => $"program {node.Name}";

    public override async Task StartAsync(CancellationToken ct)
    {
        if (!node.Clustered)
            return;
        for (var since = Stopwatch.GetTimestamp(); !await IsFree(ct); await Task.Delay(TimeSpan.FromSeconds(1), ct))
            if (Stopwatch.GetElapsedTime(since) > MaxWait)
                throw new UnfitStoreException(
                    $"集群中已经有名为“{node.Name}”的程序在运行，或数据库暂时无法连接。请用 Cluster:Name 给每个程序设置不同的名称，并检查数据库。"
                );
        await base.StartAsync(ct);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        leases.Hold(LeaseName, held => Task.Delay(Timeout.Infinite, held), stoppingToken, forReading: true);

    private async Task<bool> IsFree(CancellationToken ct)
    {
        await using var lease = await leases.TryTake(LeaseName, ct, forReading: true);
        return lease is not null;
    }
}
