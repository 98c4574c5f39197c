using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Home;

/// <summary>Applies the stored zones and borders over the shipped ones in this process: at its start, when another process reports a change, and
/// periodically.</summary>
internal sealed class OwnPlaces(
    IServiceScopeFactory scopes,
    MainDatabase database,
    Divisions divisions,
    Borders borders,
    ClusterNotifications news,
    LiveSignals live,
    IOptions<RegistryOptions> options,
    TimeProvider clock,
    ILogger<OwnPlaces> log
) : BackgroundService
{
    private readonly SemaphoreSlim mutex = new(1, 1);
    private HashSet<string> laid = [];

    /// <summary>Call after a commit that changed a zone or a border. The refresh is not cancelled with the request, whose sender may have left.</summary>
    public Task Changed()
    {
        news.Notify(HomeModule.Topic);
        return Look(CancellationToken.None);
    }

    /// <summary>Reads the borders again only where something was written since.</summary>
    public async Task Look(CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            const string stamps = "SELECT id FROM registry_division_border UNION ALL SELECT id || ' ' || version FROM registry_development_zone";
            HashSet<string> stored = [.. await database.Rows(stamps, row => row.GetString(0), ct)];
            if (stored.SetEquals(laid))
                return;
            await using var scope = scopes.AsSystem();
            var db = scope.ServiceProvider.GetRequiredService<RegistryDb>();
            var zones = await db.Set<DevelopmentZone>().AsNoTracking().ToListAsync(ct);
            var drawn = await db.Set<DivisionBorder>().AsNoTracking().ToListAsync(ct);
            divisions.Lay([.. zones.Select(zone => (zone.AsDivision(), zone.RemovedAt is not null))]);
            borders.Lay(drawn.ToDictionary(border => border.Code, border => border.Polygons), divisions);
            laid = stored;
            live.Raise(HomeModule.Topic);
        }
        finally
        {
            mutex.Release();
        }
    }

    public override async Task StartAsync(CancellationToken ct)
    {
        await Look(ct);
        await base.StartAsync(ct);
    }

    public override void Dispose()
    {
        mutex.Dispose();
        base.Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(LookAgain(stoppingToken), news.Follow(HomeModule.Topic, Look, stoppingToken));

    private async Task LookAgain(CancellationToken ct)
    {
        using var beat = new PeriodicTimer(options.Value.StationsLookAgain, clock);
        while (await beat.WaitForNextTickAsync(ct))
            try
            {
                await Look(ct);
            }
            catch (Exception fault) when (fault is not OperationCanceledException)
            {
                log.LogError(fault, "Zones and borders could not be read again; those read last stand.");
            }
    }
}
