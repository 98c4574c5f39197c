using Microsoft.Extensions.Hosting;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Damage;
using Qingjian.Monitoring.Ingestion.Forwarding;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Once an hour, packs raw packets that are a day old, deletes data past its retention period and archives old hours. Only one worker does so at a
/// time.</summary>
internal sealed class KeepStores(
    IRawStore raw,
    IReadingStore readings,
    AwaitedPackets awaited,
    IOptions<GatewayOptions> gateway,
    IOptions<ReadingOptions> options,
    IServiceScopeFactory scopes,
    Node node,
    Leases leases,
    ClockHold hold,
    TimeProvider clock,
    ILogger<KeepStores> log
) : BackgroundService
{
    // After this time loggers have sent their backlog, and the pages and jobs that read all loggers have moved on to later hours.
    public static readonly TimeSpan ArchiveAfter = TimeSpan.FromDays(35);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!node.HasAnyRole(NodeRoles.Worker))
            return;
        using var timer = new PeriodicTimer(TimeSpan.FromHours(1), clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await using var lease = await leases.TryTake("monitoring.stores", stoppingToken);
                if (lease is not null)
                    await Run(clock.GetUtcNow(), stoppingToken);
            }
            catch (Exception fault) when (fault.IsStoreFault())
            {
                log.LogError(fault, "The stores could not be tidied; they are tried again in an hour.");
            }
        }
    }

    public async Task Run(DateTimeOffset now, CancellationToken ct)
    {
        if (hold.IsHeld)
            return;
        var packed = raw.Repack((now - gateway.Value.RepackAfter).ToUnixTimeMilliseconds(), ct);
        if (packed > 0)
            log.LogInformation("{Count} commits of raw packets were packed into blocks.", packed);
        await using var scope = scopes.AsSystem();
        raw.Drop(
            (await awaited.LimitDropTime(now - gateway.Value.KeepRaw, ct)).ToUnixTimeMilliseconds(),
            (now - gateway.Value.KeepQuarantine).ToUnixTimeMilliseconds(),
            await scope.ServiceProvider.GetRequiredService<RecordDamage>().ListDamagedMonths(ct)
        );
        var changesBefore = (now - options.Value.KeepChanges).ToUnixTimeMilliseconds();
        foreach (var kind in (PeriodKind[])[PeriodKind.Realtime, PeriodKind.FacilityState])
            readings.Drop(kind, Beijing.LocalSeconds(now - options.Value.KeepRealtime), changesBefore);
        foreach (var kind in (PeriodKind[])[PeriodKind.Minute, PeriodKind.FiveMinute])
            readings.Drop(kind, Beijing.LocalSeconds(now - options.Value.KeepMinutes), changesBefore);
        var archived = readings.Archive(Beijing.LocalSeconds(now - ArchiveAfter), ct);
        if (archived > 0)
            log.LogInformation("{Count} hours of readings were packed into blocks.", archived);
    }
}
