namespace Qingjian.Platform.Files.Containers;

/// <summary>Reads a file of any length in small pieces. A read beyond its end is reported as a truncated file.</summary>
internal sealed class ChunkedReader(Stream content)
{
    private readonly byte[] buffer = new byte[1024];

    public long Length { get; } = content.Length;

    /// <summary>Up to 1,024 bytes, valid until the next reading.</summary>
    public ReadOnlySpan<byte> ReadBytes(long at, int count)
    {
        EnsureRange(at, count);
        content.Position = at;
        content.ReadExactly(buffer, 0, count);
        return buffer.AsSpan(0, count);
    }

    public void EnsureRange(long at, long count)
    {
        if (at < 0 || count < 0 || count > Length - at)
            throw UnopenableException.Truncated();
    }

    public bool Has(long at, ReadOnlySpan<byte> mark) => mark.Length <= Length - at && ReadBytes(at, mark.Length).SequenceEqual(mark);

    /// <summary>A number with its highest byte first.</summary>
    public long ReadBigEndian(long at, int bytes)
    {
        var number = 0L;
        foreach (var each in ReadBytes(at, bytes))
            number = (number << 8) | each;
        return number;
    }

    /// <summary>A number with its lowest byte first.</summary>
    public long ReadLittleEndian(long at, int bytes)
    {
        var (number, shift) = (0L, 0);
        foreach (var each in ReadBytes(at, bytes))
            (number, shift) = (number | ((long)each << shift), shift + 8);
        return number;
    }

    /// <summary>Four letters that name a box or a chunk.</summary>
    public string ReadTag(long at) => Encoding.Latin1.GetString(ReadBytes(at, 4));

    /// <summary>The first 200 bytes of a text.</summary>
    public string ReadText(long at, long end) => Encoding.UTF8.GetString(ReadBytes(at, (int)Math.Clamp(end - at, 0, 200))).Trim('\0', ' ', '\n', '\r');

    /// <summary>Converts seconds to a playing time. No recorder writes a file of zero length, or of a month, so both are rejected.</summary>
    public static TimeSpan ToDuration(double seconds) =>
        seconds switch
        {
            > 0 and < 30 * 86_400 => TimeSpan.FromMilliseconds(Math.Ceiling(seconds * 1000)),
            0 => throw UnopenableException.NoTracks(),
            _ => throw UnopenableException.Damaged(),
        };
}
