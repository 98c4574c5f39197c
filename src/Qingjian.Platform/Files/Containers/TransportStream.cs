using System.Buffers.Binary;

namespace Qingjian.Platform.Files.Containers;

/// <summary>TS, and MTS or M2TS of camcorders, whose packets have four bytes before them. There is no index: every packet is visited.</summary>
internal sealed class TransportStream
{
    private const int PacketSize = 188;
    private const long ClockWrap = 1L << 33;
    private int programmePid = -1,
        videoPid = -1;
    private string? codec;
    private long? previousStamp;
    private long clock,
        earliest,
        latest,
        pictureCount;
    private DateTimeOffset? madeAt;

    public static MediaFacts Walk(ChunkedReader reader)
    {
        var prefixBytes = reader.Has(0, "G"u8) && reader.Has(PacketSize, "G"u8) ? 0 : 4;
        if (reader.Length % (prefixBytes + PacketSize) != 0)
            throw UnopenableException.Truncated();
        var stream = new TransportStream();
        for (long at = prefixBytes; at < reader.Length; at += prefixBytes + PacketSize)
            stream.Read(reader.ReadBytes(at, PacketSize));
        if (stream.pictureCount < 2)
            throw UnopenableException.NoTracks();
        // The last picture is shown as long as the others.
        var seconds = (stream.latest - stream.earliest) / 90_000.0 * stream.pictureCount / (stream.pictureCount - 1);
        return MediaFacts.None with { Codec = stream.codec, Length = ChunkedReader.ToDuration(seconds), MadeAt = stream.madeAt };
    }

    private void Read(ReadOnlySpan<byte> packet)
    {
        if (packet[0] != 'G')
            throw UnopenableException.Damaged();
        var (id, startsUnit) = (ReadLowBits(packet[1..], 13), (packet[1] & 0x40) != 0);
        var payload = packet[Math.Min(PacketSize, (packet[3] & 0x20) == 0 ? 4 : 5 + packet[4])..];
        if (id == videoPid)
        {
            if (startsUnit && payload is [0, 0, 1, _, _, _, _, >= 0x80, _, _, _, _, _, _, ..])
                AddTimestamp(((payload[9] & 0x0EL) << 29) | ((long)(ReadLowBits(payload[10..], 16) >> 1) << 15) | (long)(ReadLowBits(payload[12..], 16) >> 1));
            if (pictureCount < 3)
                madeAt ??= ReadCamcorderClock(payload);
        }
        else if (startsUnit && videoPid < 0 && payload.Length > 0 && payload.Length > payload[0] + 16)
        {
            var table = payload[(1 + payload[0])..];
            table = table[..Math.Clamp(ReadLowBits(table[1..], 12) - 1, 12, table.Length)];
            if (id == 0)
                FindProgramme(table);
            else if (id == programmePid)
                FindVideoStream(table);
        }
    }

    private void FindProgramme(ReadOnlySpan<byte> table)
    {
        for (var at = 8; at + 4 <= table.Length && programmePid < 0; at += 4)
            if (ReadLowBits(table[at..], 16) != 0)
                programmePid = ReadLowBits(table[(at + 2)..], 13);
    }

    private void FindVideoStream(ReadOnlySpan<byte> table)
    {
        for (var at = 12 + ReadLowBits(table[10..], 12); at + 5 <= table.Length && videoPid < 0; at += 5 + ReadLowBits(table[(at + 3)..], 12))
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
                videoPid = ReadLowBits(table[(at + 1)..], 13);
        }
    }

    // The clock wraps after 26 hours, pictures come out of order, and the clock jumps where pieces were joined. A jump of over ten seconds does not count as
    // playing time.
    private void AddTimestamp(long stamp)
    {
        var step = ((stamp - (previousStamp ?? stamp) + (ClockWrap / 2)) & (ClockWrap - 1)) - (ClockWrap / 2);
        clock += Math.Abs(step) > 900_000 ? 0 : step;
        (previousStamp, earliest, latest) = (stamp, Math.Min(earliest, clock), Math.Max(latest, clock));
        pictureCount++;
    }

    // AVCHD notes the camera's clock in the first picture: after "MDPM" and a count, tag 0x18 has zone, year and month, tag 0x19 the rest, in decimal digits.
    private static DateTimeOffset? ReadCamcorderClock(ReadOnlySpan<byte> payload)
    {
        if (payload.IndexOf("MDPM"u8) is not (>= 0 and var mark))
            return null;
        for (var at = mark + 5; at + 10 <= payload.Length; at += 5)
            if (payload[at] == 0x18 && payload[at + 5] == 0x19)
            {
                var digits = Convert.ToHexString(payload.Slice(at + 2, 3)) + Convert.ToHexString(payload.Slice(at + 6, 4));
                return DateTime.TryParseExact(digits, "yyyyMMddHHmmss", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) && time.Year > 1
                    ? BeijingTime.InstantOf(time)
                    : null;
            }
        return null;
    }

    private static int ReadLowBits(ReadOnlySpan<byte> two, int bits) => BinaryPrimitives.ReadUInt16BigEndian(two) & ((1 << bits) - 1);
}
