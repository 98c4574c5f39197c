using System.Buffers;
using System.Buffers.Binary;

namespace Qingjian.Host.Moving;

/// <summary>Count and checksum of rows. The checksum adds the rows' digests, so it does not depend on the order in which an engine returns them.</summary>
internal readonly record struct RowSum(long Rows, UInt128 Sum)
{
    public static RowSum operator +(RowSum a, RowSum b) => new(a.Rows + b.Rows, unchecked(a.Sum + b.Sum));

    /// <param name="row">Values as PostgreSQL gives them.</param>
    /// <param name="buffer">A scratch buffer, reused for each row.</param>
    public static RowSum Of(object?[] row, ArrayBufferWriter<byte> buffer)
    {
        buffer.ResetWrittenCount();
        foreach (var value in row)
        {
            var (number, bytes) = value switch
            {
                bool yes => (yes ? 1L : 0L, null),
                short small => (small, null),
                int whole => (whole, null),
                long large => (large, null),
                double real => (BitConverter.DoubleToInt64Bits(real), null),
                string text => WithLength(Encoding.UTF8.GetBytes(text)),
                Guid guid => WithLength(guid.ToByteArray()),
                byte[] blob => WithLength(blob),
                _ => (0L, null),
            };
            var head = buffer.GetSpan(9);
            head[0] = value is null ? (byte)0 : (byte)1;
            BinaryPrimitives.WriteInt64BigEndian(head[1..], number);
            buffer.Advance(9);
            buffer.Write(bytes);
        }
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(buffer.WrittenSpan, digest);
        return new(1, BinaryPrimitives.ReadUInt128BigEndian(digest));

        static (long, byte[]?) WithLength(byte[] bytes) => (bytes.Length, bytes);
    }
}
