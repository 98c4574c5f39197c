using System.Buffers.Binary;

namespace Qingjian.Platform.Files.Containers;

/// <summary>TS, and MTS or M2TS of camcorders, whose packets have four bytes before them. There is no index: every packet is visited.</summary>
internal sealed class TransportStream
{
    private const int Packet = 188;
    private const long Wrap = 1L << 33;
    private int programme = -1,
        film = -1;
    private string? codec;
    private long? before;
    private long clock,
        earliest,
        latest,
        pictures;
    private DateTimeOffset? madeAt;

    public static MediaFacts Walk(ChunkedReader reader)
    {
        var lead = reader.Has(0, "G"u8) && reader.Has(Packet, "G"u8) ? 0 : 4;
        if (reader.Length % (lead + Packet) != 0)
            throw UnopenableException.Cut();
        var stream = new TransportStream();
        for (long at = lead; at < reader.Length; at += lead + Packet)
            stream.Read(reader.Bytes(at, Packet));
        if (stream.pictures < 2)
            throw UnopenableException.Hollow();
        // The last picture is shown as long as the others.
        var seconds = (stream.latest - stream.earliest) / 90_000.0 * stream.pictures / (stream.pictures - 1);
        return MediaFacts.None with { Codec = stream.codec, Length = ChunkedReader.Lasting(seconds), MadeAt = stream.madeAt };
    }

    private void Read(ReadOnlySpan<byte> packet)
    {
        if (packet[0] != 'G')
            throw UnopenableException.Damaged();
        var (id, begins) = (Low(packet[1..], 13), (packet[1] & 0x40) != 0);
        var load = packet[Math.Min(Packet, (packet[3] & 0x20) == 0 ? 4 : 5 + packet[4])..];
        if (id == film)
        {
            if (begins && load is [0, 0, 1, _, _, _, _, >= 0x80, _, _, _, _, _, _, ..])
                Shown(((load[9] & 0x0EL) << 29) | ((long)(Low(load[10..], 16) >> 1) << 15) | (long)(Low(load[12..], 16) >> 1));
            if (pictures < 3)
                madeAt ??= CamcorderClock(load);
        }
        else if (begins && film < 0 && load.Length > 0 && load.Length > load[0] + 16)
        {
            var table = load[(1 + load[0])..];
            table = table[..Math.Clamp(Low(table[1..], 12) - 1, 12, table.Length)];
            if (id == 0)
                FindProgramme(table);
            else if (id == programme)
                FindFilm(table);
        }
    }

    private void FindProgramme(ReadOnlySpan<byte> table)
    {
        for (var at = 8; at + 4 <= table.Length && programme < 0; at += 4)
            if (Low(table[at..], 16) != 0)
                programme = Low(table[(at + 2)..], 13);
    }

    private void FindFilm(ReadOnlySpan<byte> table)
    {
        for (var at = 12 + Low(table[10..], 12); at + 5 <= table.Length && film < 0; at += 5 + Low(table[(at + 3)..], 12))
        {
            codec = table[at] switch
            {
                0x02 => "MPEG-2",
                0x10 => "MPEG-4",
                0x1B => "H.264",
                0x24 => "HEVC",
                _ => null,
            };
            if (codec is not null)
                film = Low(table[(at + 1)..], 13);
        }
    }

    // The clock wraps after 26 hours, pictures come out of order, and the clock jumps where pieces were joined. A jump of over ten seconds does not count as
    // playing time.
    private void Shown(long stamp)
    {
        var step = ((stamp - (before ?? stamp) + (Wrap / 2)) & (Wrap - 1)) - (Wrap / 2);
        clock += Math.Abs(step) > 900_000 ? 0 : step;
        (before, earliest, latest) = (stamp, Math.Min(earliest, clock), Math.Max(latest, clock));
        pictures++;
    }

    // AVCHD notes the camera's clock in the first picture: after "MDPM" and a count, tag 0x18 has zone, year and month, tag 0x19 the rest, in decimal digits.
    private static DateTimeOffset? CamcorderClock(ReadOnlySpan<byte> load)
    {
        if (load.IndexOf("MDPM"u8) is not (>= 0 and var mark))
            return null;
        for (var at = mark + 5; at + 10 <= load.Length; at += 5)
            if (load[at] == 0x18 && load[at + 5] == 0x19)
            {
                var digits = Convert.ToHexString(load.Slice(at + 2, 3)) + Convert.ToHexString(load.Slice(at + 6, 4));
                return DateTime.TryParseExact(digits, "yyyyMMddHHmmss", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) && time.Year > 1
                    ? BeijingTime.InstantOf(time)
                    : null;
            }
        return null;
    }

    private static int Low(ReadOnlySpan<byte> two, int bits) => BinaryPrimitives.ReadUInt16BigEndian(two) & ((1 << bits) - 1);
}
