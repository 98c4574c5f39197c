namespace Qingjian.Platform.Files.Containers;

/// <summary>AVI and WAV: chunks within chunks.</summary>
internal static class Riff
{
    private static readonly string[] Clocks = ["ddd MMM d HH:mm:ss yyyy", "yyyy:MM:dd HH:mm:ss", "yyyy-MM-dd HH:mm:ss", "yyyy/MM/dd HH:mm:ss"];

    public static MediaFacts WalkAvi(Tape tape)
    {
        // Sizes and index are written when the recording ends.
        if (tape.Little(4, 4) is 0 or uint.MaxValue)
            throw UnopenableException.NoIndex();
        // A long film goes on in further RIFF chunks.
        for (var at = 0L; tape.Has(at, "RIFF"u8); at += 8 + tape.Little(at + 4, 4))
            tape.Demand(at + 8, tape.Little(at + 4, 4));
        var whole = new Chunk("AVI ", 12, 8 + tape.Little(4, 4));
        var head = Find(tape, whole, "hdrl") ?? throw UnopenableException.Damaged();
        var film = Within(tape, head).FirstOrDefault(list => list.Name == "strl" && Find(tape, list, "strh") is { } stream && tape.Has(stream.Start, "vids"u8))
            ?? throw UnopenableException.Hollow();
        if ((Find(tape, whole, "idx1") ?? Find(tape, film, "indx")) is null)
            throw UnopenableException.NoIndex();
        var (times, form) = (Find(tape, film, "strh")!.Start, (Find(tape, film, "strf") ?? throw UnopenableException.Damaged()).Start);
        var clock = Find(tape, head, "IDIT") ?? (Find(tape, whole, "INFO") is { } info ? Find(tape, info, "ICRD") : null);
        return MediaFacts.None with
        {
            Codec = tape.Tag(form + 16).ToUpperInvariant() switch
            {
                "H264" or "X264" or "AVC1" => "H.264",
                "H265" or "HEVC" or "HVC1" => "HEVC",
                var other => other,
            },
            Width = (int)tape.Little(form + 4, 4),
            Height = (int)Math.Abs((long)(int)tape.Little(form + 8, 4)),
            Length = Tape.Lasting((double)tape.Little(times + 32, 4) * tape.Little(times + 20, 4) / tape.Little(times + 24, 4)),
            MadeAt = clock is null ? null : TimeOf(tape.Text(clock.Start, clock.End)),
        };
    }

    public static MediaFacts WalkWave(Tape tape)
    {
        var whole = new Chunk("WAVE", 12, tape.Length);
        var form = Find(tape, whole, "fmt ") ?? throw UnopenableException.Damaged();
        var sound = Find(tape, whole, "data") ?? throw UnopenableException.Cut();
        return MediaFacts.None with
        {
            Codec = tape.Little(form.Start, 2) is 1 or 3 or 0xFFFE ? "PCM" : "WAV",
            Length = Tape.Lasting((double)(sound.End - sound.Start) / tape.Little(form.Start + 8, 4)),
        };
    }

    private static Chunk? Find(Tape tape, Chunk parent, string name) => Within(tape, parent).FirstOrDefault(chunk => chunk.Name == name);

    private static IEnumerable<Chunk> Within(Tape tape, Chunk parent)
    {
        for (var at = parent.Start; at + 8 <= parent.End && tape.Little(at, 4) != 0; )
        {
            // Whoever writes into a pipe cannot go back to say the size.
            var size = tape.Little(at + 4, 4) is var told and not uint.MaxValue ? told : parent.End - at - 8;
            tape.Demand(at + 8, size);
            yield return tape.Tag(at) is var name and not "LIST" ? new(name, at + 8, at + 8 + size) : new(tape.Tag(at + 8), at + 12, at + 8 + size);
            at += 8 + size + (size & 1);
        }
    }

    private static DateTimeOffset? TimeOf(string text) =>
        DateTime.TryParseExact(text, Clocks, CultureInfo.InvariantCulture, DateTimeStyles.AllowWhiteSpaces, out var time) && time.Year > 1
            ? BeijingTime.InstantOf(time)
            : null;

    private sealed record Chunk(string Name, long Start, long End);
}
