using System.Collections.Concurrent;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>The durable side of one platform's queue. What a round changes is gathered here and written in one transaction.</summary>
internal sealed class RelayBook(MonitoringDb db, LiveSignals live, RelayProgress progress)
{
    public static readonly TimeSpan Slot = TimeSpan.FromMinutes(5),
        CurveKept = TimeSpan.FromDays(2);

    private const int FaultsKept = 50;
    private static readonly TimeSpan PulseInterval = TimeSpan.FromSeconds(30),
        SignalInterval = TimeSpan.FromSeconds(3);

    private readonly string id = progress.RelayId;
    private readonly List<(string Mn, long Packet)> setAside = [],
        settled = [];
    private readonly ConcurrentDictionary<string, int> faults = new(StringComparer.Ordinal);
    private RelayProgress stored = progress with { };
    private long pulseAt,
        quietUntil;
    private bool signalPending;

    public RelayProgress Progress => progress;

    /// <summary>Called from any thread.</summary>
    public void Note(string faultText)
    {
        if (faults.Count < FaultsKept || faults.ContainsKey(faultText))
            faults.AddOrUpdate(faultText, 1, (_, times) => times + 1);
    }

    public void SetLineState(RelayLine line)
    {
        if (progress.Line != line)
            (progress.Line, progress.LineSince) = (line, db.Now);
    }

    public void SetAside(string mn, IEnumerable<long> packets) => setAside.AddRange(packets.Select(packet => (mn, packet)));

    public void Settle(string mn, IEnumerable<long> packets) => settled.AddRange(packets.Select(packet => (mn, packet)));

    public Task<List<string>> ListSetAsideMns() => SetAsidePackets.Select(row => row.Mn).Distinct().ToListAsync();

    public Task<List<long>> ListOldest(string mn, int max) =>
        SetAsidePackets.Where(row => row.Mn == mn).Select(row => row.Packet).Order().Take(max).ToListAsync();

    private IQueryable<RelayPacket> SetAsidePackets => db.Set<RelayPacket>().Where(row => row.RelayId == id);

    /// <summary>Never cancelled, because what was sent must be recorded even at shutdown.</summary>
    /// <exception cref="DbUpdateConcurrencyException">Another program has moved the queue meanwhile; nothing is written.</exception>
    public async Task Write()
    {
        var (now, quiet) = (Environment.TickCount64, Environment.TickCount64 < quietUntil);
        // Skipping packets that are not selected does not justify a write of its own.
        var changed = setAside.Count + settled.Count > 0 || !faults.IsEmpty || progress with { Position = stored.Position, Ahead = stored.Ahead } != stored;
        if (changed || now >= pulseAt || (!quiet && progress.Ahead != stored.Ahead))
        {
            await Store(pulse: now >= pulseAt || !quiet);
            signalPending = true;
        }
        if (signalPending && !quiet)
        {
            live.Raise(RelayStateMachine.Table.Topic);
            (signalPending, quietUntil) = (false, Lane.TicksAfter(SignalInterval));
        }
    }

    private async Task Store(bool pulse)
    {
        progress.SeenAt = db.Now;
        var (at, since) = (progress.SeenAt.ToUnixTimeMilliseconds(), progress.LineSince.ToUnixTimeMilliseconds());
        await using var transaction = await db.Database.BeginTransactionAsync();
        var updatedRows = await db.Database.ExecuteSqlAsync(
            $"""
            UPDATE monitoring_relay_progress
            SET position = {progress.Position}, ahead = {progress.Ahead}, sent = {progress.Sent}, given_up = {progress.GivenUp},
              line = {progress.Line.ToString()}, line_since = {since}, seen_at = {at}, errand_id = {progress.ErrandId}, errand_mn = {progress.ErrandMn}
            WHERE relay_id = {id} AND position = {stored.Position} AND sent = {stored.Sent}
            """
        );
        if (updatedRows == 0)
            throw new DbUpdateConcurrencyException("Another program works on this queue.");
        await ExecuteForPackets(settled, "DELETE FROM monitoring_relay_packet WHERE relay_id = {0} AND mn = {1} AND packet IN (*)", "*");
        await ExecuteForPackets(setAside, "INSERT INTO monitoring_relay_packet (relay_id, mn, packet) VALUES * ON CONFLICT DO NOTHING", "({0}, {1}, *)");
        await StoreFaults(at);
        var (slot, sent) = (at - at % (long)Slot.TotalMilliseconds, progress.Sent - stored.Sent);
        var waiting = pulse ? progress.Ahead + await SetAsidePackets.LongCountAsync() : progress.Ahead;
        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO monitoring_relay_slot (relay_id, at, sent, waiting) VALUES ({id}, {slot}, {sent}, {waiting}) ON CONFLICT (relay_id, at) DO UPDATE
            SET sent = monitoring_relay_slot.sent + excluded.sent, waiting = CASE WHEN {pulse} THEN excluded.waiting ELSE monitoring_relay_slot.waiting END
            """
        );
        if (pulse)
        {
            await db.Database.ExecuteSqlAsync($"DELETE FROM monitoring_relay_slot WHERE relay_id = {id} AND at < {at - (long)CurveKept.TotalMilliseconds}");
            pulseAt = Lane.TicksAfter(PulseInterval);
        }
        await transaction.CommitAsync();
        stored = progress with { };
    }

    private async Task StoreFaults(long at)
    {
        if (faults.IsEmpty)
            return;
        foreach (var faultText in faults.Keys)
            if (faults.TryRemove(faultText, out var times))
                await db.Database.ExecuteSqlAsync(
                    $"""
                    INSERT INTO monitoring_relay_fault (relay_id, words, at, times) VALUES ({id}, {faultText}, {at}, {times})
                    ON CONFLICT (relay_id, words) DO UPDATE SET at = excluded.at, times = monitoring_relay_fault.times + excluded.times
                    """
                );
        await db.Database.ExecuteSqlAsync(
            $"""
            DELETE FROM monitoring_relay_fault WHERE relay_id = {id}
            AND words NOT IN (SELECT words FROM monitoring_relay_fault WHERE relay_id = {id} ORDER BY at DESC LIMIT {FaultsKept})
            """
        );
    }

    // In the statement, the asterisk is replaced by the list of items; in an item, by the id of a packet.
    private async Task ExecuteForPackets(List<(string Mn, long Packet)> packets, string statement, string item)
    {
        foreach (var monitor in packets.GroupBy(each => each.Mn, each => each.Packet.ToString(CultureInfo.InvariantCulture)))
        foreach (var some in monitor.Chunk(500))
        {
            var sql = statement.Replace("*", string.Join(',', some.Select(one => item.Replace("*", one, StringComparison.Ordinal))), StringComparison.Ordinal);
            await db.Database.ExecuteSqlRawAsync(sql, id, monitor.Key);
        }
        packets.Clear();
    }
}
