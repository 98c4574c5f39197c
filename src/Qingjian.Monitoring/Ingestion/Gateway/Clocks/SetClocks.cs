using Microsoft.Extensions.Hosting;
using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Gateway.Commands;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway.Clocks;

/// <summary>自动校时: sends the time (1012) to loggers that ask for it (1013), and to those whose clocks are off. The stored conversations show when it was last
/// sent, so the limits hold across restarts and programs; if two programs send it at the same moment, both send the right time.</summary>
internal sealed class SetClocks(
    IServiceScopeFactory scopes,
    IStations stations,
    LinkBoard links,
    KnownAddresses addresses,
    Conversations conversations,
    HearLoggers loggers,
    Node node,
    IOptions<GatewayOptions> options,
    MachineClock machineClock,
    ClockHold hold,
    TimeProvider clock,
    ILogger<SetClocks> log
) : BackgroundService
{
    /// <summary>Who sets the clock, as the conversation names it.</summary>
    public const string AskedBy = "系统自动校时";

    // Limits the attempts for a logger that ignores the command, or whose clock keeps drifting.
    private const int MaxPerDay = 3;

    private static readonly TimeSpan MinInterval = TimeSpan.FromHours(1),
        AroundHour = TimeSpan.FromMinutes(2);
    private readonly SemaphoreSlim wakeSignal = new(0),
        mutex = new(1, 1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!node.HasAnyRole(NodeRoles.Gateway))
            return;
        links.TimeAsked += Wake;
        // The port opened sooner, so loggers may have asked already.
        if (links.All.Any(link => link.TimeWanted.Count > 0))
            Wake();
        // Recurring work runs on workers, which hold no connection: each gateway of a cluster looks by itself.
        await using var watch = node.Clustered ? clock.CreateTimer(_ => Wake(), null, WatchClocks.Every, WatchClocks.Every) : null;
        try
        {
            while (true)
            {
                await wakeSignal.WaitAsync(stoppingToken);
                while (wakeSignal.Wait(0, stoppingToken)) { }
                try
                {
                    await SetDueClocks(stoppingToken);
                }
                catch (Exception fault) when (fault is not OperationCanceledException)
                {
                    log.LogError(fault, "Clocks could not be set; it is tried again.");
                }
            }
        }
        catch (OperationCanceledException) { }
        finally
        {
            links.TimeAsked -= Wake;
        }
    }

    private void Wake() => wakeSignal.Release();

    /// <summary>Sends the time to every connected logger that wants or needs it and may receive it now.</summary>
    /// <returns>Commands sent.</returns>
    public async Task<int> SetDueClocks(CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            // If our own clock were wrong, the error would spread to every logger. It is compared with their clocks on every run, because after a start no
            // comparison has been made yet.
            loggers.ReportMajorityTime();
            if (hold.IsHeld || machineClock.FindDoubt() is not null)
                return 0;
            var now = clock.GetUtcNow();
            var due = links.All.SelectMany(link => ListDueTargets(link, now).Select(polId => (Link: link, PolId: polId))).ToList();
            if (due.Count == 0)
                return 0;
            var sendTimes = await LoadSendTimes(now - TimeSpan.FromDays(1), ct);
            var sent = 0;
            foreach (var (link, polId) in due)
                if (stations.Find(link.Mn) is { } station && await SendTime(station, link, polId, sendTimes, ct))
                    sent++;
            return sent;
        }
        finally
        {
            mutex.Release();
        }
    }

    // The targets that need the time: an empty string is the logger itself, any other an analyser.
    private IReadOnlyList<string> ListDueTargets(Link link, DateTimeOffset now)
    {
        var wanted = link.TimeWanted;
        return
            wanted.Contains("")
            || link.HeldBy is not null
            || !options.Value.SetClocks
            || !IsOff(link)
            || IsNearHour(now)
            || IsNearHour(now + link.ClockDifference!.Value)
            ? wanted
            : [.. wanted, ""];
    }

    private bool IsOff(Link link) => link.ClockDifference is { } off && off.Duration() > options.Value.ClockLimit;

    // Setting a clock around the full hour would produce that hour's value twice, or not at all.
    private static bool IsNearHour(DateTimeOffset time)
    {
        var past = TimeSpan.FromTicks(time.UtcTicks % TimeSpan.TicksPerHour);
        return past < AroundHour || past > TimeSpan.FromHours(1) - AroundHour;
    }

    private async Task<bool> SendTime(Station station, Link link, string polId, ILookup<(string, string), DateTimeOffset> sendTimes, CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var isAsked = link.TimeWanted.Contains(polId);
        if (!isAsked && station.State != MonitorState.Active)
            return false;
        var earlierSends = sendTimes[(station.MonitorId, polId)].ToList();
        if (earlierSends.Any(at => now - at < MinInterval))
        {
            // The time was sent recently. A repeated request is remembered only while the logger's clock is off.
            if (!IsOff(link))
                link.ClearTimeRequest(polId);
            return false;
        }
        if (!isAsked && earlierSends.Count >= MaxPerDay)
            return false;
        if (link.FindSessionFrom(peer => addresses.MaySendTo(station, peer)) is not { } session)
            return false;

        var time = BeijingTime.ClockOf(clock.GetUtcNow() + TimeSpan.FromMilliseconds(500));
        var fields = new Dictionary<string, string> { ["PolId"] = polId, ["SystemTime"] = time.ToString("yyyyMMddHHmmss", CultureInfo.InvariantCulture) };
        if ((await conversations.Send(station.Mn, 1012, fields, Caller.System with { Name = AskedBy }, session, ct)).Try(out _, out var why))
        {
            link.ClearTimeRequest(polId);
            return true;
        }
        log.LogDebug("{Mn} was not told the time: {Why}", station.Mn, why.Code);
        // If another command is under way, the request waits for the next run. An analyser's name that cannot be sent will never succeed, so that request is
        // dropped.
        if (why.Code == "command-fields")
            link.ClearTimeRequest(polId);
        return false;
    }

    private async Task<ILookup<(string, string), DateTimeOffset>> LoadSendTimes(DateTimeOffset since, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var rows = await scope
            .ServiceProvider.GetRequiredService<GatewayDb>()
            .Conversations.AsNoTracking()
            .Where(row => row.AskedAt > since && row.Command == 1012)
            .Select(row => new
            {
                row.MonitorId,
                row.AskedAt,
                row.Fields,
            })
            .ToListAsync(ct);
        return rows.ToLookup(row => (row.MonitorId, row.Fields.GetValueOrDefault("PolId", "")), row => row.AskedAt);
    }

    public override void Dispose()
    {
        wakeSignal.Dispose();
        mutex.Dispose();
        base.Dispose();
    }
}

/// <summary>Looks for clocks that are off, and for requests that had to wait.</summary>
[Job("数采仪对时检查")]
internal sealed class WatchClocks(SetClocks clocks) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(1);

    public Task Run(CancellationToken ct) => clocks.SetDueClocks(ct);
}
