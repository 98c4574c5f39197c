namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The count of packets from unknown senders that were not stored, summed over all programs of the installation and over restarts.</summary>
internal static class KeepDropped
{
    // As long as the quarantine itself by default.
    private static readonly TimeSpan Retention = TimeSpan.FromDays(180);

    private sealed record Row(string Mn, string Peer, long Packets, long LastAt);

    /// <summary>Adds to what is written, in the caller's transaction, and forgets senders that have long been silent.</summary>
    public static async Task Add(IReadOnlyList<DroppedPackets> dropped, GatewayDb db, DateTimeOffset now, CancellationToken ct)
    {
        if (dropped.Count == 0)
            return;
        var oldest = (now - Retention).ToUnixTimeMilliseconds();
        await db.Database.ExecuteSqlAsync($"DELETE FROM monitoring_dropped WHERE last_at < {oldest}", ct);
        foreach (var one in dropped)
        {
            var last = one.LastAt.ToUnixTimeMilliseconds();
            await db.Database.ExecuteSqlAsync(
                $"""
                INSERT INTO monitoring_dropped (mn, peer, packets, last_at) VALUES ({one.Mn}, {one.Peer}, {one.Packets}, {last})
                ON CONFLICT (mn, peer) DO UPDATE SET packets = monitoring_dropped.packets + excluded.packets, last_at = excluded.last_at
                """,
                ct
            );
        }
    }

    /// <summary>All dropped packets, latest first, including those that this program has not written yet.</summary>
    public static async Task<IReadOnlyList<DroppedPackets>> Read(Strangers strangers, GatewayDb db, CancellationToken ct)
    {
        var rows = await db.Database.SqlQuery<Row>($"SELECT mn, peer, packets, last_at AS \"LastAt\" FROM monitoring_dropped").ToListAsync(ct);
        return
        [
            .. rows.Select(row => new DroppedPackets(row.Mn, row.Peer, row.Packets, DateTimeOffset.FromUnixTimeMilliseconds(row.LastAt)))
                .Concat(strangers.Dropped)
                .GroupBy(one => (one.Mn, one.Peer))
                .Select(group => new DroppedPackets(group.Key.Mn, group.Key.Peer, group.Sum(one => one.Packets), group.Max(one => one.LastAt)))
                .OrderByDescending(one => one.LastAt),
        ];
    }
}
