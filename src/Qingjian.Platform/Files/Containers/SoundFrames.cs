namespace Qingjian.Platform.Files.Containers;

/// <summary>MP3, AAC and AMR: a sequence of frames, each of which states its length.</summary>
internal static class SoundFrames
{
    private static readonly int[] Mpeg1Kilobits = [0, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320, 0];
    private static readonly int[] Mpeg2Kilobits = [0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160, 0];
    private static readonly int[] Mpeg1Rates = [44_100, 48_000, 32_000];
    private static readonly int[] AacRates = [96_000, 88_200, 64_000, 48_000, 44_100, 32_000, 24_000, 22_050, 16_000, 12_000, 11_025, 8_000, 7_350];
    private static readonly int[] NarrowAmrBytes = [13, 14, 16, 18, 20, 21, 27, 32, 6, 0, 0, 0, 0, 0, 0, 1];
    private static readonly int[] WideAmrBytes = [18, 24, 33, 37, 41, 47, 51, 59, 61, 6, 0, 0, 0, 0, 1, 1];

    public static MediaFacts WalkMp3(ChunkedReader reader) => Walk(reader, "MP3", SkipId3Tags(reader), at => ParseMp3Frame(reader.ReadBigEndian(at, 3)));

    public static MediaFacts WalkAac(ChunkedReader reader) => Walk(reader, "AAC", SkipId3Tags(reader), at => ParseAacFrame(reader.ReadBigEndian(at, 7)));

    public static MediaFacts WalkAmr(ChunkedReader reader)
    {
        var (start, bytes) = reader.Has(0, "#!AMR-WB\n"u8) ? (9, WideAmrBytes) : (6, NarrowAmrBytes);
        return Walk(reader, "AMR", start, at => (bytes[(reader.ReadBigEndian(at, 1) >> 3) & 15], 0.02));
    }

    private static MediaFacts Walk(ChunkedReader reader, string codec, long at, Func<long, (long Bytes, double Seconds)> frameAt)
    {
        var seconds = 0.0;
        reader.EnsureRange(at, 0);
        while (at < reader.Length && frameAt(at) is { Bytes: > 0 } frame)
        {
            reader.EnsureRange(at, frame.Bytes);
            (at, seconds) = (at + frame.Bytes, seconds + frame.Seconds);
        }
        // Tags and padding may follow the sound.
        if (reader.Length - at > Math.Max(512, reader.Length / 100) && !reader.Has(at, "APETAGEX"u8))
            throw UnopenableException.Damaged();
        return MediaFacts.None with { Codec = codec, Length = ChunkedReader.ToDuration(seconds.RoundTo(3)) };
    }

    // An ID3 tag states its size in four groups of seven bits; zero bytes may pad it further.
    private static long SkipId3Tags(ChunkedReader reader)
    {
        var at = 0L;
        while (reader.Has(at, "ID3"u8))
        {
            var size = reader.ReadBigEndian(at + 6, 4);
            at += 10 + ((size & 0x7F) | ((size >> 1) & 0x3F80) | ((size >> 2) & 0x1FC000) | ((size >> 3) & 0xFE00000));
        }
        while (reader.Has(at, [0]))
            at++;
        return at;
    }

    private static (long, double) ParseMp3Frame(long head)
    {
        var (version, layer, bitrateIndex, rateIndex) = ((head >> 11) & 3, (head >> 9) & 3, (head >> 4) & 15, (head >> 2) & 3);
        var kilobits = (version == 3 ? Mpeg1Kilobits : Mpeg2Kilobits)[bitrateIndex];
        if (head >> 13 != 0x7FF || version == 1 || layer != 1 || rateIndex == 3 || kilobits == 0)
            return default;
        var rate = Mpeg1Rates[rateIndex] >> (version == 0 ? 2 : 3 - (int)version);
        var samples = version == 3 ? 1152 : 576;
        return ((samples * 125 * kilobits / rate) + ((head >> 1) & 1), (double)samples / rate);
    }

    private static (long, double) ParseAacFrame(long head) =>
        head >> 44 == 0xFFF && ((head >> 34) & 15) is < 13 and var rateIndex
            ? ((head >> 13) & 0x1FFF, 1024.0 * ((head & 3) + 1) / AacRates[rateIndex])
            : default;
}
