using System.Collections.Concurrent;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Gateway.Raw;

/// <summary>Reads the stored chunks for every reader of raw packets, and remembers the damaged ones that it met. It writes nothing, so it also serves beside a
/// running program.</summary>
internal abstract class RawBlocks
{
    private readonly ConcurrentDictionary<long, RawChunk> damaged = new();

    public IEnumerable<RawChunk> Damaged => damaged.Select(each => each.Value);

    /// <summary>Whether a packet that was just looked up is in a damaged chunk.</summary>
    public bool IsDamaged(RawId id) => Damaged.Any(chunk => chunk.First <= id.Chunk && id.Chunk <= chunk.Last);

    /// <summary>The first chunk that reaches beyond a commit.</summary>
    public abstract RawChunk? FindAfter(long commit);

    /// <summary>The chunk that holds a commit.</summary>
    public abstract RawChunk? FindContaining(long commit);

    /// <summary>The month with which retention would delete a chunk, and the last reception time of the preceding chunk, which is null where unknown.</summary>
    public abstract (Month Month, long? ReceivedBefore) PlaceOf(RawChunk chunk);

    /// <summary>The ids of the packets of some chunks, from the table of keys. That has no index on them, so it is read whole.</summary>
    public abstract IEnumerable<RawId> IdsIn(IReadOnlyList<RawChunk> chunks, CancellationToken ct);

    /// <summary>Packets in the order asked; those that are gone or damaged are left out.</summary>
    public IReadOnlyList<RawPacket> Find(IReadOnlyList<RawId> ids)
    {
        var (wanted, found, lastReadCommit) = (ids.ToHashSet(), new Dictionary<RawId, RawPacket>(), 0L);
        foreach (var commit in ids.Select(id => id.Chunk).Distinct().Order())
        {
            if (commit <= lastReadCommit || FindContaining(commit) is not { } chunk)
                continue;
            lastReadCommit = chunk.Last;
            foreach (var packet in chunk)
                if (wanted.Contains(packet.Id))
                    found[packet.Id] = new(packet.Id, packet.Mn, packet.ReceivedAt, packet.Marks, packet.Peer.ToArray(), packet.Frame.ToArray());
        }
        return [.. ids.Where(found.ContainsKey).Select(id => found[id])];
    }

    protected RawChunk Open(RawRow row, byte[] stored, IReadOnlyList<string> stations)
    {
        var chunk = RawChunk.Of(row, stored, stations);
        if (chunk.IsDamaged)
            damaged[chunk.First] = chunk;
        else
            damaged.TryRemove(chunk.First, out _);
        return chunk;
    }

    /// <summary>A condition on the column <c>id</c>.</summary>
    protected static string BuildIdCondition(IEnumerable<RawChunk> chunks) =>
        string.Join(" OR ", chunks.Select(chunk => $"(id >= {new RawId(chunk.First, 0).Value} AND id < {new RawId(chunk.Last + 1, 0).Value})"));
}
