using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Gateway.Seals;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Monitoring.Ingestion.Damage;

/// <summary>The part of the installation's check that reads every block. Packets that have no check sum are compared with their seals.</summary>
internal sealed class CheckBlocks(MonitoringDb db, GatewayDb gateway, StoredBlocks stored, DamagedChunks chunks, DamagedHours hours) : IKeptEvidence
{
    private const int DigestsAtOnce = 50_000;

    public async Task Check(RowCheck check, CancellationToken ct)
    {
        await ReadPackets(check, ct);
        var damaged = DescribeDamage.FromChunks(stored.Packets, stored.Packets.Damaged.OrderBy(chunk => chunk.First), db.Now, ct).ToList();
        damaged.ForEach(block => chunks.Found.Enqueue(block.Start));
        for (var after = 0L; stored.FindNextStart(after) is { } start; after = start)
        {
            ct.ThrowIfCancellationRequested();
            foreach (var block in stored.CheckHourBlocks(start).Where(block => !block.Sound).Select(block => new DamagedBlockException(block.Mn, start)))
            {
                hours.Record(block);
                damaged.Add(DescribeDamage.FromHourBlock(block, db.Now));
            }
        }
        var acknowledged = await db.Set<DamagedBlock>()
            .Where(block => block.State == DamagedBlockState.Acknowledged)
            .Select(block => block.Name)
            .ToHashSetAsync(ct);
        foreach (var block in damaged)
        {
            var fault = new IntegrityFault($"{block.Month} {block.Kind.InChinese()}", Subject: null, $"无法读取{block.Describe()}");
            if (acknowledged.Contains(block.Name))
                check.Acknowledged.Add(fault);
            else
                check.Add(fault);
        }
    }

    private async Task ReadPackets(RowCheck check, CancellationToken ct)
    {
        var (digests, last, began) = (new List<(long Id, string Digest)>(), 0L, db.Now.ToUnixTimeMilliseconds());
        var lastSealed = await gateway.RawSeals.MaxAsync(seal => (long?)seal.LastPacket, ct) ?? 0;
        // Packets that arrive during the check are not included.
        foreach (var chunk in stored.ListChunks(0).TakeWhile(chunk => chunk.ReceivedUntil <= began || chunk.First <= new RawId(lastSealed).Chunk))
        {
            ct.ThrowIfCancellationRequested();
            if (!chunk.HasSum)
                foreach (var packet in chunk)
                    if (packet.Id.Chunk > last && packet.Id.Value <= lastSealed)
                        digests.Add((packet.Id.Value, PacketDigest.Of(packet)));
            last = chunk.Last;
            if (digests.Count >= DigestsAtOnce)
                await CompareWithSeals(digests, check, ct);
        }
        await CompareWithSeals(digests, check, ct);
    }

    // Verifies the seals whose packets are all among the digests, and keeps only the digests that come after the last such seal.
    private async Task CompareWithSeals(List<(long Id, string Digest)> digests, RowCheck check, CancellationToken ct)
    {
        if (digests is not [var (first, _), ..])
            return;
        var (last, at) = (digests[^1].Id, 0);
        var seals = gateway.RawSeals.AsNoTracking().Where(seal => seal.LastPacket >= first && seal.LastPacket <= last).OrderBy(seal => seal.LastPacket);
        await foreach (var seal in seals.AsAsyncEnumerable().WithCancellation(ct))
        {
            var sealDigests = new List<string>();
            for (; at < digests.Count && digests[at].Id <= seal.LastPacket; at++)
                if (digests[at].Id >= seal.FirstPacket)
                    sealDigests.Add(digests[at].Digest);
            if (sealDigests.Count == seal.Packets && BatchRoot.Of(sealDigests) is var root && root != seal.Root)
                check.Add(
                    new(
                        $"monitoring_raw_seal/{seal.Id}",
                        Subject: null,
                        $"{BeijingTime.ClockOf(seal.At):yyyy年M月d日HH:mm}存证的{seal.Packets}条原始报文与存证不符",
                        seal.Root,
                        root
                    )
                );
        }
        digests.RemoveRange(0, at);
    }
}
