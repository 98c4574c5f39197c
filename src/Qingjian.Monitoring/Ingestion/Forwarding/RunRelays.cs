using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Keeps a <see cref="Pump"/> running for each platform, on one worker of the installation, and restarts the pump when the platform is
/// changed.</summary>
internal sealed class RunRelays(
    IServiceScopeFactory scopes,
    Node node,
    Leases leases,
    Destinations destinations,
    PacketScan scan,
    LiveSignals live,
    IOptions<ForwardingOptions> options,
    ILogger<RunRelays> log
) : BackgroundService
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, (long Version, CancellationTokenSource End, Task Work)> running = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!node.HasAnyRole(NodeRoles.Worker) || options.Value.Networks.Length == 0)
            return;
        while (!stoppingToken.IsCancellationRequested)
        {
            await RunAndLogFaults(() => SyncPumps(stoppingToken), stoppingToken);
            await Task.Delay(Every, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        foreach (var id in running.Keys.ToList())
            await StopPump(id);
    }

    private async Task SyncPumps(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var relays = scope.ServiceProvider.GetRequiredService<MonitoringDb>().Set<Relay>().Where(relay => relay.State != RelayState.Ended);
        var versionById = await relays.Select(relay => new { relay.Id, relay.Version }).ToDictionaryAsync(relay => relay.Id, relay => relay.Version, ct);
        foreach (var (id, _) in running.Where(each => each.Value.Work.IsCompleted || versionById.GetValueOrDefault(each.Key) != each.Value.Version).ToList())
            await StopPump(id);
        foreach (var (id, version) in versionById.Where(each => !running.ContainsKey(each.Key)))
        {
            var end = CancellationTokenSource.CreateLinkedTokenSource(ct);
            var work = Task.Run(
                () => RunAndLogFaults(() => leases.Hold($"relay {id}", leaseToken => RunPump(id, leaseToken), end.Token), end.Token),
                CancellationToken.None
            );
            running[id] = (version, end, work);
        }
    }

    private async Task StopPump(string id)
    {
        running.Remove(id, out var one);
        await one.End.CancelAsync();
        await one.Work;
        one.End.Dispose();
    }

    private async Task RunPump(string id, CancellationToken leaseToken)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<MonitoringDb>();
        var relay = await db.Set<Relay>().AsNoTracking().SingleAsync(row => row.Id == id, leaseToken);
        var book = new RelayBook(db, live, await db.Set<RelayProgress>().AsNoTracking().SingleAsync(row => row.RelayId == id, leaseToken));
        var allowed = destinations.Find(relay.Address, relay.Port).Try(out var endpoint, out var why);
        if (!allowed)
            book.Note(why.Message);
        if (!allowed || book.Progress.Line == RelayLine.Barred)
            book.SetLineState(allowed ? RelayLine.Untried : RelayLine.Barred);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(leaseToken);
        using var uplinks =
            allowed && relay.State == RelayState.Running ? new Uplinks(relay, endpoint, options.Value.MostConnections, book.Note, end.Token) : null;
        var pump = new Pump(relay, book, scan, uplinks);
        try
        {
            await pump.Run(end.Token);
        }
        finally
        {
            await end.CancelAsync();
            await pump.WaitForLanes();
        }
    }

    // Survives faults such as a temporary loss of the database. Stored progress remains, and the rest is sent again.
    private async Task RunAndLogFaults(Func<Task> work, CancellationToken ct)
    {
        try
        {
            await work();
        }
        catch (Exception fault)
        {
            if (ct.IsCancellationRequested)
                return;
            log.LogWarning(fault, "Forwarding was interrupted; it goes on where it stood.");
            await Task.Delay(5 * Every, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
