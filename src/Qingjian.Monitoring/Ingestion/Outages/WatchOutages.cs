using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Health;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Outages;

/// <summary>Detects outages. Each run records that a gateway is listening, so a time in which nothing ran at all is detected afterwards. The job therefore also
/// runs in the gateways, which may outlive the workers.</summary>
[Job("平台中断监视", InEach = NodeRoles.Gateway | NodeRoles.Worker)]
internal sealed class WatchOutages(
    MonitoringDb db,
    Workflow<Outage> workflow,
    OutageRecounts recounts,
    Leases leases,
    ListeningSince listening,
    StandbyWatch database,
    LinkBoard links,
    IStations stations,
    IReadings readings
) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(30);
    private const string Listened = "outage-listened";

    // Silence counts as an outage only where several enterprises, which share no power supply, had each been sending at intervals shorter than the shortest
    // outage.
    private const int Enterprises = 3,
        BusyMinutes = 4;

    // An installation with hourly loggers runs this check most of the time, so only the loggers that send most are looked up.
    private const int MaxAsked = 200;
    private static readonly TimeSpan Before = TimeSpan.FromMinutes(10);

    public async Task Run(CancellationToken ct)
    {
        await using var lease = await leases.TryTake("outages", ct);
        // An installation that has never received a packet cannot have an outage.
        if (lease is null || !listening.IsKnown || links.All.Max(link => link.LastPacketAt) is not { } newest)
            return;
        // Truncated to milliseconds, as it is stored: the finer instant would be later than the outage that began with it, and would end that outage.
        var heard = DateTimeOffset.FromUnixTimeMilliseconds(newest.ToUnixTimeMilliseconds());
        var (now, storing) = (db.Now, listening.Storing);
        var noted = await LastListened(db, ct);
        var last = await db.Set<Outage>()
            .Where(outage => outage.Since <= now && outage.Cause != OutageCause.Entered)
            .OrderBy(outage => outage.EndedAt == null ? 0 : 1)
            .ThenByDescending(outage => outage.Since)
            .FirstOrDefaultAsync(ct);
        // A start with the clock ahead must not excuse everybody until that day comes.
        if (last?.EndedAt > now + Outage.Shortest)
            await workflow.Run<EndOutage, EndOutage.Until>(last, new(now), ct);
        // Detected outages never overlap, even if the program died between ending an outage and recording that it was listening.
        var listened = Later(noted ?? now, last?.EndedAt);

        if (last is { EndedAt: null })
        {
            if (
                (
                    last.Cause == OutageCause.NoGateway ? storing
                    : heard > last.Since ? heard
                    : null
                ) is
                { } end
            )
                await workflow.Run<EndOutage, EndOutage.Until>(last, new(end > last.Since ? end : now), ct);
        }
        else if ((storing ?? now) - listened >= Outage.Shortest)
            await Begin(OutageCause.NoGateway, listened, storing, ct);
        else if (storing is not null && Later(heard, last?.EndedAt) is var since && now - since >= Outage.Shortest && WereDue(heard, last))
            await Begin(OutageCause.NoPackets, since, null, ct);

        if (storing is not null || noted is null)
            await db.MoveTo(Listened, now.ToUnixTimeMilliseconds(), ct);
    }

    /// <summary>When a gateway was last seen to store; null before the first packet.</summary>
    public static async Task<DateTimeOffset?> LastListened(MonitoringDb db, CancellationToken ct) =>
        await db.States.Where(state => state.Key == Listened).Select(state => (long?)state.Value).FirstOrDefaultAsync(ct) is { } at
            ? DateTimeOffset.FromUnixTimeMilliseconds(at)
            : null;

    // A stray packet ends an outage, but the silence after that packet is still the platform's fault.
    private bool WereDue(DateTimeOffset heard, Outage? last) =>
        (last is { Cause: OutageCause.NoPackets, State: OutageState.Ours } && heard - last.EndedAt < Before)
        || stations
            .All.Where(station => links.Find(station.Mn)?.LastPacketAt > heard - Outage.Shortest)
            .OrderByDescending(station => links.Of(station.Mn).Packets)
            .Take(MaxAsked)
            .Where(station => WasBusy(station, heard))
            .DistinctBy(station => station.EnterpriseId)
            .Skip(Enterprises - 1)
            .Any();

    // Judges by what the logger actually sent, because the interval in its registration is often a default.
    private bool WasBusy(Station station, DateTimeOffset heard) =>
        new[] { PeriodKind.Realtime, PeriodKind.Minute }
            .SelectMany(kind => readings.Of(station.Mn, kind, heard - Before - Before, heard + Before))
            .SelectMany(reading => reading.Factors)
            .Where(factor => factor.ReceivedAt > heard - Before)
            .DistinctBy(factor => factor.ReceivedAt.ToUnixTimeSeconds() / 60)
            .Skip(BusyMinutes - 1)
            .Any();

    private Task Begin(OutageCause cause, DateTimeOffset since, DateTimeOffset? endedAt, CancellationToken ct)
    {
        var outage = new Outage
        {
            Id = NewId.Make(),
            Cause = cause,
            Since = since,
            EndedAt = endedAt,
            Note = database.LastStop is { } stopped && stopped.Explains(since, endedAt ?? db.Now) ? stopped.InWords() : null,
        };
        if (endedAt is not null)
            recounts.Ask(since, endedAt);
        return workflow.Commit(outage, workflow.BeginCreate(outage, "find", endedAt is null ? "记为平台中断" : "恢复后补记为平台中断", ct));
    }

    private static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset? other) => other > one ? other.Value : one;
}
