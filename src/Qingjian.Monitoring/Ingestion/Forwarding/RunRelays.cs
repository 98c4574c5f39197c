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
        if (!node.Plays(NodeRoles.Worker) || options.Value.Networks.Length == 0)
            return;
        while (!stoppingToken.IsCancellationRequested)
        {
            await Bear(() => Follow(stoppingToken), stoppingToken);
            await Task.Delay(Every, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        foreach (var id in running.Keys.ToList())
            await End(id);
    }

    private async Task Follow(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var relays = scope.ServiceProvider.GetRequiredService<MonitoringDb>().Set<Relay>().Where(relay => relay.State != RelayState.Ended);
        var wanted = await relays.Select(relay => new { relay.Id, relay.Version }).ToDictionaryAsync(relay => relay.Id, relay => relay.Version, ct);
        foreach (var (id, _) in running.Where(each => each.Value.Work.IsCompleted || wanted.GetValueOrDefault(each.Key) != each.Value.Version).ToList())
            await End(id);
        foreach (var (id, version) in wanted.Where(each => !running.ContainsKey(each.Key)))
        {
            var end = CancellationTokenSource.CreateLinkedTokenSource(ct);
            var work = Task.Run(() => Bear(() => leases.Hold($"relay {id}", held => Work(id, held), end.Token), end.Token), CancellationToken.None);
            running[id] = (version, end, work);
        }
    }

    private async Task End(string id)
    {
        running.Remove(id, out var one);
        await one.End.CancelAsync();
        await one.Work;
        one.End.Dispose();
    }

    private async Task Work(string id, CancellationToken held)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<MonitoringDb>();
        var relay = await db.Set<Relay>().AsNoTracking().SingleAsync(row => row.Id == id, held);
        var book = new RelayBook(db, live, await db.Set<RelayProgress>().AsNoTracking().SingleAsync(row => row.RelayId == id, held));
        var allowed = destinations.Find(relay.Address, relay.Port).Try(out var place, out var why);
        if (!allowed)
            book.Note(why.Message);
        if (!allowed || book.Progress.Line == RelayLine.Barred)
            book.Found(allowed ? RelayLine.Untried : RelayLine.Barred);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(held);
        using var uplinks =
            allowed && relay.State == RelayState.Running ? new Uplinks(relay, place, options.Value.MostConnections, book.Note, end.Token) : null;
        var pump = new Pump(relay, book, scan, uplinks);
        try
        {
            await pump.Run(end.Token);
        }
        finally
        {
            await end.CancelAsync();
            await pump.Ended();
        }
    }

    // Survives faults such as a temporary loss of the database. Stored progress remains, and the rest is sent again.
    private async Task Bear(Func<Task> work, CancellationToken ct)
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
