using System.Buffers.Binary;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Monitoring.Ingestion.Gateway.Seals;

/// <summary>Digests of raw packets as they go into the evidence log.</summary>
internal static class PacketDigest
{
    /// <summary>SHA-256 over reception (Unix ms, 8 bytes big-endian), marks (4 bytes), length and bytes of the sender's address, and the
    /// frame as it came; 64 hexadecimal digits.</summary>
    public static string Of(in RawChunkReader packet)
    {
        Span<byte> head = stackalloc byte[13 + 16];
        BinaryPrimitives.WriteInt64BigEndian(head, packet.ReceivedAt);
        BinaryPrimitives.WriteInt32BigEndian(head[8..], (int)packet.Marks);
        head[12] = (byte)packet.Peer.Length;
        packet.Peer.CopyTo(head[13..]);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(head[..(13 + packet.Peer.Length)]);
        hash.AppendData(packet.Frame);
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Digests of the stored packets from one id to another, inclusive, in order.</summary>
    public static List<(RawId Id, string Digest)> ListDigests(IRawStore raw, RawId first, RawId last)
    {
        var found = new List<(RawId, string)>();
        for (var at = first.Chunk - 1; raw.Next(at) is { } chunk && chunk.First <= last.Chunk; at = chunk.Last)
            foreach (var packet in chunk)
                if (packet.Id.Value >= first.Value && packet.Id.Value <= last.Value)
                    found.Add((packet.Id, Of(packet)));
        return found;
    }

    /// <summary>Whether the packets of a seal are unchanged, and the position of one packet among them.</summary>
    /// <returns>The position from 1, or 0 when the packet is not among them; and a Chinese sentence on the packets in damaged blocks, null for none.</returns>
    public static (bool Intact, int Place, string? Unreadable) Check(IRawStore raw, RawSeal seal, RawId packet)
    {
        var found = ListDigests(raw, new RawId(seal.FirstPacket), new RawId(seal.LastPacket));
        var damaged = raw
            .Blocks.Damaged.Where(chunk => chunk.First <= new RawId(seal.LastPacket).Chunk && chunk.Last >= new RawId(seal.FirstPacket).Chunk)
            .ToList();
        if (damaged.Count > 0 && found.Count < seal.Packets)
        {
            var blocks = string.Join('、', damaged.OrderBy(chunk => chunk.First).Select(chunk => chunk.Name));
            // After a gap the position is unknown.
            var place = damaged.Exists(chunk => chunk.First < packet.Chunk) ? 0 : found.FindIndex(one => one.Id == packet) + 1;
            return (false, place, $"本批 {seal.Packets} 条中有 {seal.Packets - found.Count} 条在已损坏的{blocks} 中，无法读取");
        }
        return (
            found.Count == seal.Packets && BatchRoot.Of([.. found.Select(one => one.Digest)]) == seal.Root,
            found.FindIndex(one => one.Id == packet) + 1,
            null
        );
    }
}
