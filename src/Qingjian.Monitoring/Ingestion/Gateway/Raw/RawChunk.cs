using System.Buffers;
using System.Buffers.Binary;
using System.IO.Compression;
using System.Numerics;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Gateway.Raw;

/// <summary>A stretch of stored packets: one commit, or the block several commits were packed into.</summary>
/// <param name="First">Number of the first commit in it.</param>
/// <param name="Last">Number of the last.</param>
/// <param name="Stations">MN by the number used inside.</param>
internal sealed record RawChunk(long First, long Last, ReadOnlyMemory<byte> Bytes, IReadOnlyList<string> Stations)
{
    // Far more than the largest commit; a greater length is itself damage, and is not allocated.
    private const int MaxBytes = 256 * 1024 * 1024;
    private static readonly long LastInstant = DateTimeOffset.MaxValue.AddDays(-1).ToUnixTimeMilliseconds();

    /// <summary>True when its stored bytes cannot be read. The chunk then has no packets, and a reader continues after <see cref="Last"/>.</summary>
    public bool IsDamaged => Bytes.IsEmpty;

    /// <summary>The name shown to users.</summary>
    public string Name => $"报文块 {First}";

    /// <summary>Reception of its newest packet, Unix milliseconds UTC.</summary>
    public long ReceivedUntil { get; init; }

    /// <summary>True when it was stored with a check sum, which matches. Plain commits, and blocks that earlier versions packed, have none.</summary>
    public bool HasSum { get; init; }

    /// <summary>The chunk of a stored row. Damage never throws.</summary>
    public static RawChunk Of(RawRow row, byte[] stored, IReadOnlyList<string> stations)
    {
        var damaged = new RawChunk(row.First, row.Last, default, stations) { ReceivedUntil = row.ReceivedUntil };
        try
        {
            var hasSum = false;
            var chunk = damaged with { Bytes = row.Packed ? Decompress(stored, row.PlainLength, out hasSum) : stored, HasSum = hasSum };
            return chunk.Bytes.Length == row.PlainLength && chunk.IsWellFormed() ? chunk : damaged;
        }
        catch (Exception fault) when (fault is InvalidDataException or ArgumentOutOfRangeException or IndexOutOfRangeException)
        {
            return damaged;
        }
    }

    private bool IsWellFormed()
    {
        var commit = First - 1;
        foreach (var packet in this)
        {
            commit += packet.Id.Position == 0 ? 1 : 0;
            if (packet.Id.Chunk != commit || packet.Peer.Length is not (0 or 4 or 16) || packet.ReceivedAt < 0 || packet.ReceivedAt > LastInstant)
                return false;
        }
        return commit == Last;
    }

    public RawChunkReader GetEnumerator() => new(Bytes.Span, Stations);

    /// <summary>Writes one commit: number, first reception, then for each packet its head, then all frames.</summary>
    public static void Write(ArrayBufferWriter<byte> to, RawBatch batch, ReadOnlySpan<int> entryIndexes, ReadOnlySpan<int> stations, long chunk)
    {
        var entries = batch.Entries;
        var first = long.MaxValue;
        foreach (var index in entryIndexes)
            first = Math.Min(first, entries[index].ReceivedAt);

        var head = to.GetSpan(3 * Varint.MaxLength);
        var at = Varint.Write(head, (ulong)chunk);
        at += Varint.Write(head[at..], (ulong)first);
        at += Varint.Write(head[at..], (ulong)entryIndexes.Length);
        to.Advance(at);
        for (var n = 0; n < entryIndexes.Length; n++)
        {
            ref readonly var entry = ref entries[entryIndexes[n]];
            var span = to.GetSpan(4 * Varint.MaxLength + 17);
            at = Varint.Write(span, (ulong)(entry.ReceivedAt - first));
            at += Varint.Write(span[at..], (ulong)entry.Marks);
            at += Varint.Write(span[at..], (ulong)stations[n]);
            span[at++] = (byte)entry.Peer.Length;
            entry.Peer.CopyTo(span[at..]);
            at += entry.Peer.Length;
            at += Varint.Write(span[at..], (ulong)entry.Length);
            to.Advance(at);
        }
        foreach (var index in entryIndexes)
            to.Write(batch.FrameOf(in entries[index]));
    }

    /// <summary>Compresses with Brotli and appends the CRC-32C of the plain bytes. Brotli has no check sum, so a changed bit often decompresses into different
    /// packets.</summary>
    public static byte[] Compress(ReadOnlySpan<byte> plain)
    {
        var packed = new byte[BrotliEncoder.GetMaxCompressedLength(plain.Length) + sizeof(uint)];
        if (!BrotliEncoder.TryCompress(plain, packed, out var written, quality: 7, window: 22))
            throw new InvalidOperationException("compression did not fit its own bound");
        BinaryPrimitives.WriteUInt32LittleEndian(packed.AsSpan(written), ComputeCrc(plain));
        return packed[..(written + sizeof(uint))];
    }

    /// <exception cref="InvalidDataException">The stored block is damaged.</exception>
    public static byte[] Decompress(ReadOnlySpan<byte> packed, int plainLength) => Decompress(packed, plainLength, out _);

    private static byte[] Decompress(ReadOnlySpan<byte> packed, int plainLength, out bool hasSum)
    {
        var plain = new byte[plainLength is > 0 and <= MaxBytes ? plainLength : 0];
        using var decoder = new BrotliDecoder();
        if (decoder.Decompress(packed, plain, out var read, out var written) != OperationStatus.Done || written != plainLength)
            throw new InvalidDataException("a block of raw packets does not unpack");
        hasSum = read < packed.Length;
        if (hasSum && (packed.Length - read != sizeof(uint) || BinaryPrimitives.ReadUInt32LittleEndian(packed[read..]) != ComputeCrc(plain)))
            throw new InvalidDataException("a block of raw packets does not fit its check sum");
        return plain;
    }

    private static uint ComputeCrc(ReadOnlySpan<byte> bytes)
    {
        var sum = uint.MaxValue;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
            sum = BitOperations.Crc32C(sum, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        foreach (var one in bytes)
            sum = BitOperations.Crc32C(sum, one);
        return ~sum;
    }
}

/// <summary>The row of a chunk without its bytes.</summary>
/// <param name="ReceivedUntil">Unix milliseconds UTC.</param>
internal readonly record struct RawRow(long First, long Last, long ReceivedUntil, int PlainLength, bool Packed);

/// <summary>Walks the packets of a <see cref="RawChunk"/> without copying.</summary>
internal ref struct RawChunkReader(ReadOnlySpan<byte> bytes, IReadOnlyList<string> stations)
{
    private readonly ReadOnlySpan<byte> bytes = bytes;
    private readonly IReadOnlyList<string> stations = stations;
    private int headOffset,
        frameOffset;
    private long chunk,
        first;
    private int count,
        position = -1;

    public readonly RawChunkReader Current => this;

    public RawId Id { get; private set; }
    public string Mn { get; private set; } = "";
    public long ReceivedAt { get; private set; }
    public RawMarks Marks { get; private set; }
    public ReadOnlySpan<byte> Peer { get; private set; }
    public ReadOnlySpan<byte> Frame { get; private set; }

    /// <summary>Where the frame lies in the bytes of the chunk.</summary>
    public int FrameStart { get; private set; }

    public bool MoveNext()
    {
        if (++position >= count)
        {
            if (frameOffset >= bytes.Length)
                return false;
            OpenNextCommit();
        }
        ReceivedAt = first + (long)Varint.Read(bytes, ref headOffset);
        Marks = (RawMarks)Varint.Read(bytes, ref headOffset);
        Mn = stations[(int)Varint.Read(bytes, ref headOffset)];
        int peer = bytes[headOffset++];
        Peer = bytes.Slice(headOffset, peer);
        headOffset += peer;
        var length = (int)Varint.Read(bytes, ref headOffset);
        Frame = bytes.Slice(frameOffset, length);
        FrameStart = frameOffset;
        frameOffset += length;
        Id = new RawId(chunk, position);
        return true;
    }

    // The heads of one commit stand before its frames, so the frames begin where a first walk over the heads ends.
    private void OpenNextCommit()
    {
        headOffset = frameOffset;
        chunk = (long)Varint.Read(bytes, ref headOffset);
        first = (long)Varint.Read(bytes, ref headOffset);
        count = (int)Varint.Read(bytes, ref headOffset);
        if (count is < 1 or > RawId.MaxPerChunk)
            throw new InvalidDataException("a commit has an impossible number of packets");
        position = 0;
        var walk = headOffset;
        for (var n = 0; n < count; n++)
        {
            Varint.Read(bytes, ref walk);
            Varint.Read(bytes, ref walk);
            Varint.Read(bytes, ref walk);
            walk += 1 + bytes[walk];
            Varint.Read(bytes, ref walk);
        }
        frameOffset = walk;
    }
}
