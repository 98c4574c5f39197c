using Qingjian.Hj212;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Reads the upper platforms and the state of their queues.</summary>
internal static class ReadRelays
{
    private const int MaxShown = 100;

    internal sealed record Row(
        string Id,
        string Name,
        string Address,
        int Port,
        bool PerMonitor,
        int AnswerSeconds,
        int Resends,
        PacketChoice Choice,
        RelayState State
    );

    /// <param name="Waiting">The packets after the cursor plus those set aside.</param>
    /// <param name="OldestAt">When the first of them arrived.</param>
    /// <param name="Attended">A worker has looked after it in the last minutes.</param>
    internal sealed record Figures(
        RelayLine Line,
        DateTimeOffset LineSince,
        bool Attended,
        long Waiting,
        DateTimeOffset? OldestAt,
        long Sent,
        long GivenUp,
        int Monitors,
        IReadOnlyList<Point> Curve
    );

    internal sealed record Point(DateTimeOffset At, long Sent, long Waiting);

    internal sealed record Card(Row Relay, Figures Figures);

    internal sealed record Upload(int Command, string Name);

    /// <param name="Networks">Where packets may go, as the operator has set it.</param>
    internal sealed record Overview(IReadOnlyList<string> Networks, IReadOnlyList<Upload> Uploads, IReadOnlyList<Card> Platforms);

    /// <param name="Name">Enterprise and logger.</param>
    internal sealed record HeldMonitor(string Mn, string Name, int Packets);

    internal sealed record Trouble(DateTimeOffset At, string Words, long Times);

    /// <param name="Resending">The span that is entering the queue.</param>
    /// <param name="Held">Monitors whose packets are set aside, those with most first.</param>
    internal sealed record Queue(Figures Figures, RelayErrand? Resending, IReadOnlyList<HeldMonitor> Held, IReadOnlyList<Trouble> Faults);

    public static Row View(Relay relay) =>
        new(relay.Id, relay.Name, relay.Address, relay.Port, relay.PerMonitor, relay.AnswerSeconds, relay.Resends, relay.Choice, relay.State);

    public static async Task<Ok<Overview>> ReadOverview(
        MonitoringDb db,
        PacketScan scan,
        IStations stations,
        IOptions<ForwardingOptions> options,
        CancellationToken ct
    )
    {
        var cards = new List<Card>();
        foreach (var relay in await db.Set<Relay>().AsNoTracking().OrderBy(row => row.State == RelayState.Ended).ThenBy(row => row.CreatedAt).ToListAsync(ct))
            cards.Add(new(View(relay), await LoadFigures(relay, db, scan, stations, ct)));
        var uploads = PacketChoice.Uploads.Select(cn => new Upload(cn, Commands.Find(cn, Direction.Up)!.NameZh.Replace("上传", "", StringComparison.Ordinal)));
        return TypedResults.Ok(new Overview(Networks.Split(options.Value.Networks), [.. uploads], cards));
    }

    public static async Task<Outcome<Queue>> ReadQueue(
        [ById<MonitoringDb>] Relay relay,
        MonitoringDb db,
        PacketScan scan,
        IStations stations,
        CancellationToken ct
    )
    {
        var held = await db.Set<RelayPacket>()
            .Where(row => row.RelayId == relay.Id)
            .GroupBy(row => row.Mn)
            .Select(monitor => new { Mn = monitor.Key, Packets = monitor.Count() })
            .OrderByDescending(monitor => monitor.Packets)
            .Take(MaxShown)
            .ToListAsync(ct);
        var faults = db.Set<RelayFault>().Where(row => row.RelayId == relay.Id).OrderByDescending(row => row.At);
        return new Queue(
            await LoadFigures(relay, db, scan, stations, ct),
            await ResendSpan.IsGoingOn(relay, db, ct) ? relay.Errand : null,
            held.ConvertAll(each => new HeldMonitor(each.Mn, stations.Find(each.Mn) is { } known ? $"{known.EnterpriseName} {known.Name}" : "", each.Packets)),
            await faults.Select(row => new Trouble(row.At, row.Words, row.Times)).ToListAsync(ct)
        );
    }

    public static async Task<Figures> LoadFigures(Relay relay, MonitoringDb db, PacketScan scan, IStations stations, CancellationToken ct)
    {
        var progress = await db.Set<RelayProgress>().AsNoTracking().FirstOrDefaultAsync(row => row.RelayId == relay.Id, ct) ?? new() { RelayId = relay.Id };
        var (setAsidePackets, since) = (db.Set<RelayPacket>().Where(row => row.RelayId == relay.Id), db.Now.AddDays(-1));
        var first = await setAsidePackets.MinAsync(row => (long?)row.Packet, ct) - 1 ?? (progress.Ahead > 0 ? progress.Position : null);
        var curve = db.Set<RelaySlot>().Where(row => row.RelayId == relay.Id && row.At >= since).OrderBy(row => row.At);
        var isSelected = relay.Choice.BuildMonitorFilter();
        return new(
            progress.Line,
            progress.LineSince,
            db.Now - progress.SeenAt < RelayBook.Slot,
            progress.Ahead + await setAsidePackets.LongCountAsync(ct),
            first is { } position ? scan.ArrivalAfter(position) : null,
            progress.Sent,
            progress.GivenUp,
            relay.Choice.Only.Count > 0 ? relay.Choice.Only.Count(mn => isSelected(stations.Find(mn))) : stations.All.Count(isSelected),
            await curve.Select(row => new Point(row.At, row.Sent, row.Waiting)).ToListAsync(ct)
        );
    }
}
