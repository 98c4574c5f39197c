using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Monitoring.Ingestion.Gateway.Seals;

/// <summary>原始报文存证: once a minute, the newly stored packets enter the evidence log as roots over at most a thousand packets each. A packet changed, added or
/// removed afterwards no longer matches its root.</summary>
[Job("原始报文存证")]
internal sealed class SealPackets(IRawStore raw, GatewayDb db) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(1);
    private const int MaxPackets = 1000,
        SealsAtOnce = 200;

    public async Task Run(CancellationToken ct)
    {
        while (await SealNext(ct)) { }
    }

    /// <summary>Seals the next packets; false when none are left.</summary>
    public async Task<bool> SealNext(CancellationToken ct)
    {
        var after = await FindLastSealed(ct);
        var seals = new List<RawSeal>();
        var pendingDigests = new List<(RawId Id, string Digest)>(MaxPackets);
        for (var at = new RawId(after).Chunk - 1; seals.Count < SealsAtOnce && raw.Next(Math.Max(0, at)) is { } chunk; at = chunk.Last)
        {
            // A seal never spans unreadable packets, because it would no longer match if they were restored.
            if (chunk.IsDamaged && pendingDigests.Count > 0)
                AddSeal(pendingDigests, seals);
            foreach (var packet in chunk)
            {
                if (packet.Id.Value <= after || seals.Count == SealsAtOnce)
                    continue;
                pendingDigests.Add((packet.Id, PacketDigest.Of(packet)));
                if (pendingDigests.Count == MaxPackets)
                    AddSeal(pendingDigests, seals);
            }
        }
        if (pendingDigests.Count > 0 && seals.Count < SealsAtOnce)
            AddSeal(pendingDigests, seals);
        if (seals.Count == 0)
            return false;
        var audit = new AuditRecord("packets.seal", "packets", seals[^1].Id, $"原始报文存证 {seals.Sum(seal => seal.Packets)} 条");
        foreach (var seal in seals)
        {
            db.RawSeals.Add(seal);
            audit.AddEvidence("reading.batch", seal.Root, seal.Packets);
        }
        try
        {
            await db.Commit(audit, ct);
        }
        catch (DbUpdateException)
        {
            // Another program sealed from the same packet, as happens while the lead changes hands. This program continues after the other's seals.
            await db.DiscardChanges();
            if (await FindLastSealed(ct) > after)
                return true;
            throw;
        }
        db.ChangeTracker.Clear();
        return seals.Count == SealsAtOnce;
    }

    private async Task<long> FindLastSealed(CancellationToken ct) => await db.RawSeals.MaxAsync(seal => (long?)seal.LastPacket, ct) ?? 0;

    private void AddSeal(List<(RawId Id, string Digest)> pendingDigests, List<RawSeal> seals)
    {
        seals.Add(
            new RawSeal
            {
                Id = NewId.Make(),
                FirstPacket = pendingDigests[0].Id.Value,
                LastPacket = pendingDigests[^1].Id.Value,
                Packets = pendingDigests.Count,
                Root = BatchRoot.Of([.. pendingDigests.Select(one => one.Digest)]),
                At = db.Now,
            }
        );
        pendingDigests.Clear();
    }
}
