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
    ClusterNotifications notifications,
    LiveSignals live,
    IOptions<RegistryOptions> options,
    TimeProvider clock,
    ILogger<OwnPlaces> log
) : BackgroundService
{
    private readonly SemaphoreSlim mutex = new(1, 1);
    private HashSet<string> appliedStamps = [];

    /// <summary>Call after a commit that changed a zone or a border. The refresh is not cancelled with the request, whose sender may have left.</summary>
    public Task NotifyChanged()
    {
        notifications.Notify(HomeModule.Topic);
        return Refresh(CancellationToken.None);
    }

    /// <summary>Reads the borders again only where something was written since.</summary>
    public async Task Refresh(CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            const string stampsSql = "SELECT id FROM registry_division_border UNION ALL SELECT id || ' ' || version FROM registry_development_zone";
            HashSet<string> storedStamps = [.. await database.Rows(stampsSql, row => row.GetString(0), ct)];
            if (storedStamps.SetEquals(appliedStamps))
                return;
            await using var scope = scopes.AsSystem();
            var db = scope.ServiceProvider.GetRequiredService<RegistryDb>();
            var zones = await db.Set<DevelopmentZone>().AsNoTracking().ToListAsync(ct);
            var storedBorders = await db.Set<DivisionBorder>().AsNoTracking().ToListAsync(ct);
            divisions.ReplaceZones([.. zones.Select(zone => (zone.AsDivision(), zone.RemovedAt is not null))]);
            borders.ReplaceOwnBorders(storedBorders.ToDictionary(border => border.Code, border => border.Polygons), divisions);
            appliedStamps = storedStamps;
            live.Raise(HomeModule.Topic);
        }
        finally
        {
            mutex.Release();
        }
    }

    public override async Task StartAsync(CancellationToken ct)
    {
        await Refresh(ct);
        await base.StartAsync(ct);
    }

    public override void Dispose()
    {
        mutex.Dispose();
        base.Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(RefreshPeriodically(stoppingToken), notifications.Follow(HomeModule.Topic, Refresh, stoppingToken));

    private async Task RefreshPeriodically(CancellationToken ct)
    {
        using var beat = new PeriodicTimer(options.Value.StationsLookAgain, clock);
        while (await beat.WaitForNextTickAsync(ct))
            try
            {
                await Refresh(ct);
            }
            catch (Exception fault) when (fault is not OperationCanceledException)
            {
                log.LogError(fault, "Zones and borders could not be read again; those read last stand.");
            }
    }
}
