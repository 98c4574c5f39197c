namespace Qingjian.Platform.Files.Containers;

/// <summary>AVI and WAV: chunks within chunks.</summary>
internal static class Riff
{
    private static readonly string[] Clocks = ["ddd MMM d HH:mm:ss yyyy", "yyyy:MM:dd HH:mm:ss", "yyyy-MM-dd HH:mm:ss", "yyyy/MM/dd HH:mm:ss"];

    public static MediaFacts WalkAvi(ChunkedReader reader)
    {
        // Sizes and index are written when the recording ends.
        if (reader.Little(4, 4) is 0 or uint.MaxValue)
            throw UnopenableException.NoIndex();
        // A long video continues in further RIFF chunks.
        for (var at = 0L; reader.Has(at, "RIFF"u8); at += 8 + reader.Little(at + 4, 4))
            reader.Demand(at + 8, reader.Little(at + 4, 4));
        var whole = new Chunk("AVI ", 12, 8 + reader.Little(4, 4));
        var head = Find(reader, whole, "hdrl") ?? throw UnopenableException.Damaged();
        var film = Within(reader, head).FirstOrDefault(list => list.Name == "strl" && Find(reader, list, "strh") is { } stream && reader.Has(stream.Start, "vids"u8))
            ?? throw UnopenableException.Hollow();
        if ((Find(reader, whole, "idx1") ?? Find(reader, film, "indx")) is null)
            throw UnopenableException.NoIndex();
        var (times, form) = (Find(reader, film, "strh")!.Start, (Find(reader, film, "strf") ?? throw UnopenableException.Damaged()).Start);
        var clock = Find(reader, head, "IDIT") ?? (Find(reader, whole, "INFO") is { } info ? Find(reader, info, "ICRD") : null);
        return MediaFacts.None with
        {
            Codec = reader.Tag(form + 16).ToUpperInvariant() switch
            {
                "H264" or "X264" or "AVC1" => "H.264",
                "H265" or "HEVC" or "HVC1" => "HEVC",
                var other => other,
            },
            Width = (int)reader.Little(form + 4, 4),
            Height = (int)Math.Abs((long)(int)reader.Little(form + 8, 4)),
            Length = ChunkedReader.Lasting((double)reader.Little(times + 32, 4) * reader.Little(times + 20, 4) / reader.Little(times + 24, 4)),
            MadeAt = clock is null ? null : TimeOf(reader.Text(clock.Start, clock.End)),
        };
    }

    public static MediaFacts WalkWave(ChunkedReader reader)
    {
        var whole = new Chunk("WAVE", 12, reader.Length);
        var form = Find(reader, whole, "fmt ") ?? throw UnopenableException.Damaged();
        var sound = Find(reader, whole, "data") ?? throw UnopenableException.Cut();
        return MediaFacts.None with
        {
            Codec = reader.Little(form.Start, 2) is 1 or 3 or 0xFFFE ? "PCM" : "WAV",
            Length = ChunkedReader.Lasting((double)(sound.End - sound.Start) / reader.Little(form.Start + 8, 4)),
        };
    }

    private static Chunk? Find(ChunkedReader reader, Chunk parent, string name) => Within(reader, parent).FirstOrDefault(chunk => chunk.Name == name);

    private static IEnumerable<Chunk> Within(ChunkedReader reader, Chunk parent)
    {
        for (var at = parent.Start; at + 8 <= parent.End && reader.Little(at, 4) != 0; )
        {
            // A program that writes into a pipe cannot go back to fill in the size.
            var size = reader.Little(at + 4, 4) is var told and not uint.MaxValue ? told : parent.End - at - 8;
            reader.Demand(at + 8, size);
            yield return reader.Tag(at) is var name and not "LIST" ? new(name, at + 8, at + 8 + size) : new(reader.Tag(at + 8), at + 12, at + 8 + size);
            at += 8 + size + (size & 1);
        }
    }

    private static DateTimeOffset? TimeOf(string text) =>
        DateTime.TryParseExact(text, Clocks, CultureInfo.InvariantCulture, DateTimeStyles.AllowWhiteSpaces, out var time) && time.Year > 1
            ? BeijingTime.InstantOf(time)
            : null;

    private sealed record Chunk(string Name, long Start, long End);
}
