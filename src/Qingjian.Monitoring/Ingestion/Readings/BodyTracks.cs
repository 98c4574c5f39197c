using System.Buffers;
using System.Runtime.CompilerServices;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>The bodies of one layout within a block: each value is a <see cref="Track"/> of its digits. Flags and decimals are written only where they
/// change. A body comes back byte for byte.</summary>
internal sealed class BodyTracks(Layout layout)
{
    private readonly byte[] head = new byte[2 * layout.Factors.Count];
    private (Track Digits, int Scale)[] values = [];
    private Track counts;

    public Layout Layout => layout;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Write(BitWriter to, PartMarks marks, ReadOnlySpan<byte> body)
    {
        var start = HeadLength(marks);
        for (var at = 0; at < start; at++)
            head[at] = (byte)WriteChange(to, head[at], body[at], 8);
        var (count, sameScales) = (0, true);
        for (var at = start; at < body.Length; count++)
        {
            var raw = Varint.Read(body, ref at);
            at += PackedValue.TextLength(raw);
            sameScales &= count < values.Length && values[count].Scale == (int)(raw & 7);
        }
        counts.Write(to, count);
        to.Write(sameScales ? 1UL : 0, 1);
        Array.Resize(ref values, count);
        foreach (ref var value in values.AsSpan())
        {
            var raw = Varint.Read(body, ref start);
            if (!sameScales)
                value.Scale = WriteChange(to, value.Scale, (int)(raw & 7), 3);
            value.Digits.Write(to, Track.FromZigZag(raw >> 3));
            if (PackedValue.TextLength(raw) is not (> 0 and var length))
                continue;
            to.Write(body.Slice(start, length));
            start += length;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Read(ref BitReader from, PartMarks marks, ArrayBufferWriter<byte> body)
    {
        var flags = head.AsSpan(0, HeadLength(marks));
        foreach (ref var each in flags)
            each = (byte)ReadChange(ref from, each, 8);
        body.Write(flags);
        Array.Resize(ref values, (int)counts.Read(ref from));
        var sameScales = from.Read(1) == 1;
        foreach (ref var value in values.AsSpan())
        {
            if (!sameScales)
                value.Scale = ReadChange(ref from, value.Scale, 3);
            var raw = (Varint.ZigZag(value.Digits.Read(ref from)) << 3) | (uint)value.Scale;
            var length = PackedValue.TextLength(raw);
            var room = body.GetSpan(PackedValue.MaxSize(length));
            var at = Varint.Write(room, raw);
            if (length > 0)
                from.Read(room.Slice(at, length));
            body.Advance(at + length);
        }
    }

    private int HeadLength(PartMarks marks) => layout.Factors.Count * int.PopCount((int)(marks & (PartMarks.Flags | PartMarks.FactorMarks)));

    private static int WriteChange(BitWriter to, int before, int now, int bits)
    {
        to.Write(now == before ? 0 : ((ulong)now << 1) | 1, now == before ? 1 : bits + 1);
        return now;
    }

    private static int ReadChange(ref BitReader from, int before, int bits) => from.Read(1) == 0 ? before : (int)from.Read(bits);
}
