using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;

namespace Qingjian.Monitoring.Ingestion.Damage;

/// <summary>Reads a slice of the stored blocks each hour, cycling through them all, so that damage is found while earlier backups still exist. It also rereads
/// the blocks recorded as damaged.</summary>
[Job("巡检归档数据")]
internal sealed class LookForDamage(MonitoringDb db, Workflow<DamagedBlock> workflow, IRawStore raw, StoredBlocks stored, DamagedHours hours) : IRecurringJob
{
    private const int ChunksAtOnce = 64;
    private const string PacketCursor = "damage-packets",
        HourCursor = "damage-hours";

    // The commits of the last day are many and small, and are all read when they are packed.
    private static readonly TimeSpan MinChunkAge = TimeSpan.FromDays(1);

    public async Task Run(CancellationToken ct)
    {
        var cursors = await db
            .States.AsNoTracking()
            .Where(state => state.Key == PacketCursor || state.Key == HourCursor)
            .ToDictionaryAsync(state => state.Key, state => state.Value, ct);
        await db.SavePosition(PacketCursor, ReadPackets(cursors.GetValueOrDefault(PacketCursor)), ct);

        var start = stored.FindNextStart(cursors.GetValueOrDefault(HourCursor));
        foreach (var (mn, _) in start is null ? [] : stored.CheckHourBlocks(start.Value).FindAll(block => !block.Sound))
            hours.Record(new(mn, start!.Value));
        await db.SavePosition(HourCursor, start ?? 0, ct);

        // Readers do not return to blocks that they skipped, so a damage record is ended only after the administrator has acknowledged it.
        var recorded = await db.Set<DamagedBlock>().AsNoTracking().Where(block => block.State == DamagedBlockState.Acknowledged).ToListAsync(ct);
        await workflow.RunOnEach<EndDamage, EmptyRequest>(recorded.Where(IsReadable).Select(block => block.Id), block => new(block.Version), ct);
    }

    // Returns the position from which the next run continues.
    private long ReadPackets(long after)
    {
        for (var read = 0; read < ChunksAtOnce; read++)
        {
            if (
                raw.Blocks.FindAfter(after) is not { } chunk
                || (db.Now - DateTimeOffset.FromUnixTimeMilliseconds(chunk.ReceivedUntil)).Duration() < MinChunkAge
            )
                return 0;
            after = chunk.Last;
        }
        return after;
    }

    private bool IsReadable(DamagedBlock block) =>
        block.Kind == DamagedBlockKind.Packets
            ? raw.Blocks.FindContaining(block.Start) is { IsDamaged: false }
            : stored.CheckHourBlocks(block.Start, block.Mn) is [{ Sound: true }];
}
