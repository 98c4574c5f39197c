using System.Buffers;
using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Numerics;
using System.Runtime.CompilerServices;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Encodes one integer from hour to hour as its difference from the previous value. A difference takes as many bits as the recent ones did; zeros
/// before a one say how many more it needs. An unchanged number takes one bit.</summary>
internal struct Track
{
    private long last;

    // Four times the running mean of the steps' bits.
    private int usualBits;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Write(BitWriter to, long value)
    {
        var (step, width) = (Varint.ZigZag(value - last), usualBits >> 2);
        var bits = 64 - BitOperations.LeadingZeroCount(step);
        to.WriteUnary(Math.Max(0, bits - width));
        // Where the length is written out, the top bit is implied.
        to.Write(step, Math.Max(width, bits - 1));
        (last, usualBits) = (value, usualBits + bits - width);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public long Read(ref BitReader from)
    {
        var (more, width) = (from.ReadUnary(), usualBits >> 2);
        var top = Math.Min(more, 1);
        var step = from.Read(width + more - top) | ((ulong)top << (width + more - 1));
        usualBits += 64 - BitOperations.LeadingZeroCount(step) - width;
        return last += FromZigZag(step);
    }

    /// <summary>The inverse of <see cref="Varint.ZigZag"/>.</summary>
    public static long FromZigZag(ulong zigzag) => (long)(zigzag >> 1) ^ -(long)(zigzag & 1);
}

/// <summary>Bits one after the other, low bit first.</summary>
internal sealed class BitWriter
{
    private readonly ArrayBufferWriter<byte> bytes = new(16_384);
    private ulong word;
    private int filled;

    /// <summary>The low bits of a number, 0 to 64 of them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Write(ulong value, int bits)
    {
        value = bits == 64 ? value : value & ((1UL << bits) - 1);
        word |= value << filled;
        if ((filled += bits) < 64)
            return;
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.GetSpan(8), word);
        bytes.Advance(8);
        filled -= 64;
        word = filled == 0 ? 0 : value >> (bits - filled);
    }

    public void Write(ReadOnlySpan<byte> text)
    {
        foreach (var each in text)
            Write(each, 8);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteUnary(int zeros)
    {
        Write(0, zeros);
        Write(1, 1);
    }

    /// <summary>Returns the bytes with eight bytes of padding, so that a reader can always take a whole word.</summary>
    public byte[] End()
    {
        Write(0, 63);
        Write(0, 64);
        return bytes.WrittenSpan.ToArray();
    }
}

/// <summary>Reads what a <see cref="BitWriter"/> wrote.</summary>
internal ref struct BitReader(ReadOnlySpan<byte> bytes)
{
    private const int MaxBitsPerPeek = 56;
    private readonly ReadOnlySpan<byte> bytes = bytes;
    private long at;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ulong Read(int bits) => bits <= MaxBitsPerPeek ? Take(bits) : Take(MaxBitsPerPeek) | (Take(bits - MaxBitsPerPeek) << MaxBitsPerPeek);

    [SuppressMessage("Maintainability", "CA1517", Justification = "The text is written through a reference.")]
    public void Read(Span<byte> text)
    {
        foreach (ref var each in text)
            each = (byte)Take(8);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int ReadUnary()
    {
        var first = at;
        ulong word;
        while ((word = Peek()) == 0)
            at += MaxBitsPerPeek;
        at += BitOperations.TrailingZeroCount(word) + 1;
        return (int)(at - first - 1);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong Take(int bits)
    {
        var value = Peek() & ((1UL << bits) - 1);
        at += bits;
        return value;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly ulong Peek() => BinaryPrimitives.ReadUInt64LittleEndian(bytes[(int)(at >> 3)..]) >> (int)(at & 7);
}
