using System.Buffers.Binary;

namespace Qingjian.Platform.Core.Storage;

/// <summary>A SQLite write-ahead log that continues after its last complete commit. SQLite silently drops that tail: rightly after a power cut, but also when a
/// disk has damaged commits that were acknowledged. The format is described at the head of SQLite's <c>wal.c</c>.</summary>
/// <param name="Path">The file.</param>
/// <param name="Offset">The first byte that is dropped.</param>
public sealed record TornLog(string Path, long Offset)
{
    private const int HeaderBytes = 32,
        FrameHeaderBytes = 24;

    /// <summary>Finds the torn logs of a data folder, which nobody may have open. A log that was cut exactly between two commits looks complete.</summary>
    public static IReadOnlyList<TornLog> FindAll(string folder) => [.. Directory.EnumerateFiles(folder, "*.db-wal").Select(TryRead).OfType<TornLog>()];

    /// <summary>Chinese, for the operator.</summary>
    public override string ToString() =>
        $"{Path} 从偏移 {Offset} 字节起未写完或已损坏，该段不再读取，此前的记录都在。"
        + "断电、磁盘写满或程序被强行结束后出现一次是正常的；否则请检查磁盘，并请审计管理员做全面核验。";

    // Read errors are ignored: the last command to close the database deletes its log, and a failing disk is reported when the store is opened.
    private static TornLog? TryRead(string path)
    {
        try
        {
            return Read(path);
        }
        catch (IOException)
        {
            return null;
        }
    }

    private static TornLog? Read(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        Span<byte> header = stackalloc byte[HeaderBytes];
        var read = file.ReadAtLeast(header, HeaderBytes, throwOnEndOfStream: false);
        if (read == 0)
            return null;
        var sum = new Checksum(bigEndian: (header[3] & 1) == 1);
        sum.Add(header[..24]);
        var pageBytes = BinaryPrimitives.ReadInt32BigEndian(header[8..]);
        if (read < HeaderBytes || !sum.Matches(header[24..]) || pageBytes is < 512 or > 65_536)
            return new(path, 0);

        Span<byte> frame = new byte[FrameHeaderBytes + pageBytes];
        long committedLength = HeaderBytes;
        var (intact, hasTail) = (true, false);
        while ((read = file.ReadAtLeast(frame, frame.Length, throwOnEndOfStream: false)) >= 16)
        {
            // SQLite reuses a log from its start, so frames with another salt are leftovers.
            var isCurrentFrame = frame[8..16].SequenceEqual(header[16..24]);
            hasTail |= isCurrentFrame;
            sum.Add(frame[..8]);
            sum.Add(frame[FrameHeaderBytes..]);
            intact &= isCurrentFrame && read == frame.Length && sum.Matches(frame[16..]);
            if (intact && BinaryPrimitives.ReadUInt32BigEndian(frame[4..]) != 0)
                (committedLength, hasTail) = (file.Position, false);
        }
        return hasTail ? new(path, committedLength) : null;
    }

    // The checksum is cumulative, from the header through all frames.
    private sealed class Checksum(bool bigEndian)
    {
        private uint first,
            second;

        public void Add(ReadOnlySpan<byte> bytes)
        {
            for (var at = 0; at < bytes.Length; at += 8)
            {
                first += ReadWord(bytes[at..]) + second;
                second += ReadWord(bytes[(at + 4)..]) + first;
            }
        }

        public bool Matches(ReadOnlySpan<byte> written) =>
            first == BinaryPrimitives.ReadUInt32BigEndian(written) && second == BinaryPrimitives.ReadUInt32BigEndian(written[4..]);

        private uint ReadWord(ReadOnlySpan<byte> bytes) =>
            bigEndian ? BinaryPrimitives.ReadUInt32BigEndian(bytes) : BinaryPrimitives.ReadUInt32LittleEndian(bytes);
    }
}
