using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Damage;

/// <summary>Describes what a damaged block contained, using the data stored alongside it.</summary>
internal static class DescribeDamage
{
    private const int CountedAtOnce = 200;

    public static IEnumerable<DamagedBlock> FromChunks(RawBlocks blocks, IEnumerable<RawChunk> chunks, DateTimeOffset now, CancellationToken ct) =>
        from chunkBatch in chunks.Chunk(CountedAtOnce)
        let counts = PacketsByCommit(blocks, chunkBatch, ct)
        from chunk in chunkBatch
        let place = blocks.PlaceOf(chunk)
        let packets = counts.Where(commit => commit.Key >= chunk.First && commit.Key <= chunk.Last).Sum(commit => commit.Value)
        let since = chunk.First == chunk.Last ? chunk.ReceivedUntil : place.ReceivedBefore ?? place.Month.StartLocal - Month.BeijingOffset
        select new DamagedBlock
        {
            Id = NewId.Make(),
            Kind = DamagedBlockKind.Packets,
            Name = chunk.Name,
            Start = chunk.First,
            Month = place.Month.ToString(),
            FromAt = Beijing.FromInstant(Math.Min(since, chunk.ReceivedUntil)),
            ToAt = Beijing.FromInstant(chunk.ReceivedUntil),
            Packets = packets == 0 ? null : packets,
            FoundAt = now,
        };

    public static DamagedBlock FromHourBlock(DamagedBlockException hours, DateTimeOffset now) =>
        new()
        {
            Id = NewId.Make(),
            Kind = DamagedBlockKind.Hours,
            Name = hours.Message,
            Mn = hours.Mn,
            Start = hours.Start,
            Month = Month.OfLocal(hours.Start * 1000).ToString(),
            FromAt = Beijing.FromLocalMilliseconds(hours.Start * 1000),
            ToAt = Beijing.FromLocalMilliseconds(HourBlock.EndOf(hours.Start) * 1000),
            FoundAt = now,
        };

    private static List<KeyValuePair<long, int>> PacketsByCommit(RawBlocks blocks, RawChunk[] chunks, CancellationToken ct)
    {
        try
        {
            return [.. blocks.IdsIn(chunks, ct).CountBy(id => id.Chunk)];
        }
        catch (Exception fault) when (fault.IsDamage())
        {
            return [];
        }
    }
}
