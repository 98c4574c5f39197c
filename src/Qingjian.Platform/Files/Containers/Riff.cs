namespace Qingjian.Platform.Files.Containers;

/// <summary>AVI and WAV: chunks within chunks.</summary>
internal static class Riff
{
    private static readonly string[] TimeFormats = ["ddd MMM d HH:mm:ss yyyy", "yyyy:MM:dd HH:mm:ss", "yyyy-MM-dd HH:mm:ss", "yyyy/MM/dd HH:mm:ss"];

    public static MediaFacts WalkAvi(ChunkedReader reader)
    {
        // Sizes and index are written when the recording ends.
        if (reader.ReadLittleEndian(4, 4) is 0 or uint.MaxValue)
            throw UnopenableException.NoIndex();
        // A long video continues in further RIFF chunks.
        for (var at = 0L; reader.Has(at, "RIFF"u8); at += 8 + reader.ReadLittleEndian(at + 4, 4))
            reader.EnsureRange(at + 8, reader.ReadLittleEndian(at + 4, 4));
        var root = new Chunk("AVI ", 12, 8 + reader.ReadLittleEndian(4, 4));
        var head = Find(reader, root, "hdrl") ?? throw UnopenableException.Damaged();
        var videoList = Children(reader, head)
            .FirstOrDefault(list => list.Name == "strl" && Find(reader, list, "strh") is { } stream && reader.Has(stream.Start, "vids"u8))
            ?? throw UnopenableException.NoTracks();
        if ((Find(reader, root, "idx1") ?? Find(reader, videoList, "indx")) is null)
            throw UnopenableException.NoIndex();
        var (streamHeader, format) = (Find(reader, videoList, "strh")!.Start, (Find(reader, videoList, "strf") ?? throw UnopenableException.Damaged()).Start);
        var dateChunk = Find(reader, head, "IDIT") ?? (Find(reader, root, "INFO") is { } info ? Find(reader, info, "ICRD") : null);
        return MediaFacts.None with
        {
            Codec = reader.ReadTag(format + 16).ToUpperInvariant() switch
            {
                "H264" or "X264" or "AVC1" => "H.264",
                "H265" or "HEVC" or "HVC1" => "HEVC",
                var other => other,
            },
            Width = (int)reader.ReadLittleEndian(format + 4, 4),
            Height = (int)Math.Abs((long)(int)reader.ReadLittleEndian(format + 8, 4)),
            Length = ChunkedReader.ToDuration(
                (double)reader.ReadLittleEndian(streamHeader + 32, 4)
                    * reader.ReadLittleEndian(streamHeader + 20, 4)
                    / reader.ReadLittleEndian(streamHeader + 24, 4)
            ),
            MadeAt = dateChunk is null ? null : TimeOf(reader.ReadText(dateChunk.Start, dateChunk.End)),
        };
    }

    public static MediaFacts WalkWave(ChunkedReader reader)
    {
        var root = new Chunk("WAVE", 12, reader.Length);
        var format = Find(reader, root, "fmt ") ?? throw UnopenableException.Damaged();
        var sound = Find(reader, root, "data") ?? throw UnopenableException.Truncated();
        return MediaFacts.None with
        {
            Codec = reader.ReadLittleEndian(format.Start, 2) is 1 or 3 or 0xFFFE ? "PCM" : "WAV",
            Length = ChunkedReader.ToDuration((double)(sound.End - sound.Start) / reader.ReadLittleEndian(format.Start + 8, 4)),
        };
    }

    private static Chunk? Find(ChunkedReader reader, Chunk parent, string name) => Children(reader, parent).FirstOrDefault(chunk => chunk.Name == name);

    private static IEnumerable<Chunk> Children(ChunkedReader reader, Chunk parent)
    {
        for (var at = parent.Start; at + 8 <= parent.End && reader.ReadLittleEndian(at, 4) != 0; )
        {
            // A program that writes into a pipe cannot go back to fill in the size.
            var size = reader.ReadLittleEndian(at + 4, 4) is var declaredSize and not uint.MaxValue ? declaredSize : parent.End - at - 8;
            reader.EnsureRange(at + 8, size);
            yield return reader.ReadTag(at) is var name and not "LIST" ? new(name, at + 8, at + 8 + size) : new(reader.ReadTag(at + 8), at + 12, at + 8 + size);
            at += 8 + size + (size & 1);
        }
    }

    private static DateTimeOffset? TimeOf(string text) =>
        DateTime.TryParseExact(text, TimeFormats, CultureInfo.InvariantCulture, DateTimeStyles.AllowWhiteSpaces, out var time) && time.Year > 1
            ? BeijingTime.InstantOf(time)
            : null;

    private sealed record Chunk(string Name, long Start, long End);
}
