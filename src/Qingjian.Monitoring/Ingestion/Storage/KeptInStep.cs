using Qingjian.Platform;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>What each program holds in memory and any may change: read again when another tells of a change, and once a minute, for he may have ended
/// between his commit and the telling.</summary>
internal abstract class KeptInStep(string topic, Node node, ClusterNotifications news, ILogger log) : ClusterLoop(node.Clustered, TimeSpan.FromMinutes(1), log)
{
    private readonly SemaphoreSlim reading = new(1);
    private readonly bool clustered = node.Clustered;

    protected abstract Task Read(CancellationToken ct);

    /// <summary>Reads it now; never twice at once, or the older answer could be the last.</summary>
    public async Task Renew(CancellationToken ct)
    {
        await reading.WaitAsync(ct);
        try
        {
            await Read(ct);
        }
        finally
        {
            reading.Release();
        }
    }

    /// <summary>After a change was committed: it holds here at once, and in the other programs in a moment.</summary>
    public Task Changed(CancellationToken ct)
    {
        news.Notify(topic);
        return Renew(ct);
    }

    protected override Task Step(CancellationToken ct) => Renew(ct);

    public override async Task StartAsync(CancellationToken ct)
    {
        news.On(topic, _ => Wake());
        // A program of a cluster may have waited for its name since it read this, and its gateway opens next.
        if (clustered && this is IStartsEarly)
            await Renew(ct);
        await base.StartAsync(ct);
    }

    public override void Dispose()
    {
        reading.Dispose();
        base.Dispose();
    }
}
