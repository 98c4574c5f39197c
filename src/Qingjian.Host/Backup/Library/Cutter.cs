using System.Buffers.Binary;

namespace Qingjian.Host.Backup.Library;

/// <summary>Cuts bytes into pieces of about 128 KB at places that the content chooses (a gear hash), so that a change or an insertion alters only the pieces
/// around it.</summary>
internal sealed class Cutter(Envelope envelope)
{
    private const int MinPieceBytes = 1 << 16,
        MaxPieceBytes = 1 << 19;

    // The gear table is derived from the key, so that the sizes of pieces do not reveal a known file.
    private readonly ulong[] gear = [.. Enumerable.Range(0, 256).Select(value => BinaryPrimitives.ReadUInt64LittleEndian(envelope.Digest([(byte)value])))];
    private readonly byte[] buffer = new byte[MaxPieceBytes];

    /// <summary>Each piece is valid only until the next one is requested.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> Cut(Stream content)
    {
        var filled = 0;
        while ((filled += content.ReadAtLeast(buffer.AsSpan(filled), MaxPieceBytes - filled, throwOnEndOfStream: false)) > 0)
        {
            var length = FindCutPoint(buffer.AsSpan(0, filled));
            yield return buffer.AsMemory(0, length);
            filled -= length;
            Buffer.BlockCopy(buffer, length, buffer, 0, filled);
        }
    }

    private int FindCutPoint(ReadOnlySpan<byte> bytes)
    {
        var hash = 0UL;
        for (var at = MinPieceBytes; at < bytes.Length; at++)
        {
            hash = (hash << 1) + gear[bytes[at]];
            if (hash >> 48 == 0)
                return at + 1;
        }
        return bytes.Length;
    }
}
