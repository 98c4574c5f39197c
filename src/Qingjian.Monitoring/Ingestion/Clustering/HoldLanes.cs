using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Clustering;

/// <summary>Distributes the lanes among the running workers in the order of their names. Each worker releases the lanes that are no longer assigned to it, and
/// takes the lease of an assigned lane as soon as it is free.</summary>
internal sealed class HoldLanes(Node node, Leases leases, Colleagues colleagues, OwnLanes own, ArrivedReadings arrivals, ILogger<HoldLanes> log)
    : ClusterLoop(node.Clustered && node.Plays(NodeRoles.Worker), TimeSpan.FromMilliseconds(500), log)
{
    private readonly Dictionary<int, Lease> held = [];

    protected override Task Step(CancellationToken ct)
    {
        var workers = colleagues.Present.Where(each => each.Lanes is not null).Select(each => each.Name).ToList();
        return Hold(Lanes.From(Lanes.All.Numbers.Where(lane => workers.Count > 0 && workers[lane % workers.Count] == node.Name)), ct);
    }

    private async Task Hold(Lanes dealt, CancellationToken ct)
    {
        foreach (var (lane, lease) in held.Where(each => !dealt.Has(each.Key) || each.Value.Lost.IsCancellationRequested).ToList())
        {
            held.Remove(lane);
            await lease.DisposeAsync();
        }
        foreach (var lane in dealt.Numbers.Where(lane => !held.ContainsKey(lane)))
            if (await leases.TryTake($"monitoring.lane.{lane}", ct) is { } lease)
                held[lane] = lease;
        if (Lanes.From(held.Keys) is var mine && mine == own.Mine)
            return;
        own.Mine = mine;
        arrivals.Wake();
    }

    public override async Task StopAsync(CancellationToken ct)
    {
        await base.StopAsync(ct);
        if (Wanted && ExecuteTask is { IsCompleted: true })
            await Hold(default, ct);
    }
}
