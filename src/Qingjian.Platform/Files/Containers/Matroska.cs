namespace Qingjian.Platform.Files.Containers;

/// <summary>WebM and Matroska. A browser writes them without sizes and without duration, so every block is visited.</summary>
internal static class Matroska
{
    private const long Segment = 0x18538067,
        Info = 0x1549A966,
        Tracks = 0x1654AE6B,
        TrackEntry = 0xAE,
        Video = 0xE0,
        Cluster = 0x1F43B675,
        BlockGroup = 0xA0,
        TimestampScale = 0x2AD7B1,
        Duration = 0x4489,
        DateUtc = 0x4461,
        CodecId = 0x86,
        PixelWidth = 0xB0,
        PixelHeight = 0xBA,
        Timestamp = 0xE7,
        SimpleBlock = 0xA3,
        Block = 0xA1;
    private static readonly DateTimeOffset Epoch = new(2001, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static MediaFacts Walk(ChunkedReader reader)
    {
        var facts = MediaFacts.None;
        var (codec, nanosPerTick, clusterTime, declaredDuration, first, last) = ("", 1e6, 0.0, 0.0, double.MaxValue, double.MinValue);
        for (long at = 0, end = reader.Length; at < end; )
        {
            var id = ReadVarInt(reader, ref at, out _);
            var size = ReadVarInt(reader, ref at, out var bits) & ((1L << bits) - 1);
            var hasUnknownSize = size == (1L << bits) - 1 && id is Segment or Cluster;
            if (!hasUnknownSize)
                reader.EnsureRange(at, size);
            if (id == Segment && !hasUnknownSize)
                end = at + size;
            if (id is Segment or Info or Tracks or TrackEntry or Video or Cluster or BlockGroup)
                continue;
            long ReadValue() => size <= 8 ? reader.ReadBigEndian(at, (int)size) : throw UnopenableException.Damaged();
            switch (id)
            {
                case TimestampScale:
                    nanosPerTick = ReadValue();
                    break;
                case Duration:
                    declaredDuration = size == 4 ? BitConverter.Int32BitsToSingle((int)ReadValue()) : BitConverter.Int64BitsToDouble(ReadValue());
                    break;
                case DateUtc:
                    facts = facts with { MadeAt = Epoch.AddTicks(ReadValue() / 100) };
                    break;
                case CodecId when reader.ReadText(at, at + size) is ['V' or 'A', '_', ..] codecId && (codec == "" || (codec[0], codecId[0]) is ('A', 'V')):
                    codec = codecId;
                    break;
                case PixelWidth:
                    facts = facts with { Width = (int)ReadValue() };
                    break;
                case PixelHeight:
                    facts = facts with { Height = (int)ReadValue() };
                    break;
                case Timestamp:
                    clusterTime = ReadValue();
                    break;
                case SimpleBlock or Block:
                    var afterTrack = at;
                    ReadVarInt(reader, ref afterTrack, out _);
                    var time = clusterTime + (short)reader.ReadBigEndian(afterTrack, 2);
                    (first, last) = (Math.Min(first, time), Math.Max(last, time));
                    break;
            }
            at += size;
        }
        if (codec == "" || last < first)
            throw UnopenableException.NoTracks();
        return facts with { Codec = CodecOf(codec), Length = ChunkedReader.ToDuration(Math.Max(declaredDuration, last - first) * nanosPerTick / 1e9) };
    }

    // The zero bits before the first one bit say how many bytes follow.
    private static long ReadVarInt(ChunkedReader reader, ref long at, out int bits)
    {
        var bytes = byte.LeadingZeroCount((byte)reader.ReadBigEndian(at, 1)) + 1;
        if (bytes > 8)
            throw UnopenableException.Damaged();
        bits = bytes * 7;
        at += bytes;
        return reader.ReadBigEndian(at - bytes, bytes);
    }

    private static string CodecOf(string id) =>
        id switch
        {
            "V_MPEG4/ISO/AVC" => "H.264",
            "V_MPEGH/ISO/HEVC" => "HEVC",
            "A_OPUS" => "Opus",
            _ => id[2..],
        };
}
