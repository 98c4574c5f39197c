namespace Qingjian.Platform.Files.Containers;

/// <summary>Time, place and device in an MP4 or MOV, in the ways of Apple, Android, 3GPP and drones.</summary>
internal static partial class IsoTags
{
    private const int MaxTags = 200;
    private static readonly DateTimeOffset Epoch = new(1904, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static MediaFacts Read(Box movie, TimeSpan length)
    {
        var userData = movie.Find("udta");
        var tags = ReadUserTags(userData).Concat(ReadMetaTags(movie.Find("meta"))).Concat(ReadMetaTags(userData?.Find("meta"))).Take(MaxTags).ToList();
        string? FindTag(params string[] names) =>
            names.Select(name => tags.Find(tag => tag.Name == name).Value).FirstOrDefault(static text => text?.Length > 0);

        var (longitude, latitude) = PlaceOf(FindTag("com.apple.quicktime.location.ISO6709", "©xyz", "location")) ?? PlaceOf(userData?.Find("loci")) ?? (0, 0);
        return MediaFacts.None with
        {
            // Android notes the time when it closes the file.
            MadeAt = TimeOf(FindTag("com.apple.quicktime.creationdate"))
                ?? (TimeOf(movie.Require("mvhd")) - (FindTag("com.android.version") is null ? TimeSpan.Zero : length)),
            Longitude = longitude,
            Latitude = latitude,
            Device = MediaFacts.FormatDevice(
                FindTag("com.apple.quicktime.make", "com.android.manufacturer", "©mak", "make"),
                FindTag("com.apple.quicktime.model", "com.android.model", "©mod", "©mdl", "model")
                    // Drones of DJI name themselves as the encoder.
                    ?? (FindTag("©too") is ['D', 'J', 'I', ..] drone ? drone : null)
            ),
        };
    }

    private static IEnumerable<(string Name, string Value)> ReadUserTags(Box? userData) =>
        (userData?.Children() ?? []).Where(static box => box.Name[0] == '©').Select(static box => (box.Name, box.ReadText(4)));

    private static IEnumerable<(string Name, string Value)> ReadMetaTags(Box? meta)
    {
        if (meta is null || meta.End - meta.Start < 8)
            yield break;
        // In MP4 the meta box begins with a version, in MOV directly with a box.
        var parts = meta.Children(meta.ReadNumber(0) == 0 ? 4 : 0).Take(MaxTags).ToList();
        var keys = parts.Find(static box => box.Name == "keys")?.Children(8).Take(MaxTags).Select(static key => key.ReadText(0)).ToList() ?? [];
        foreach (var item in parts.Find(static box => box.Name == "ilst")?.Children() ?? [])
            if (item.Find("data") is { } data)
                yield return (item.Name[0] == 0 ? keys.ElementAtOrDefault(item.Name[3] - 1) ?? "" : item.Name, data.ReadText(8));
    }

    private static DateTimeOffset? TimeOf(Box head) =>
        head.ReadNumber(4, head.IsWide ? 8 : 4) is > 0 and < 1L << 34 and var seconds ? Epoch.AddSeconds(seconds) : null;

    private static DateTimeOffset? TimeOf(string? text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;

    private static (double Longitude, double Latitude)? PlaceOf(string? text) =>
        Iso6709().Match(text ?? "") is { Success: true, Groups: var found }
            ? (double.Parse(found[2].Value, CultureInfo.InvariantCulture), double.Parse(found[1].Value, CultureInfo.InvariantCulture))
            : null;

    // The layout is version and language, a zero-terminated name, a role, then degrees in 16.16 fixed point.
    private static (double Longitude, double Latitude)? PlaceOf(Box? place)
    {
        if (place is null || place.End - place.Start < 16)
            return null;
        var at = 6 + place.Tape.ReadBytes(place.Start + 6, (int)Math.Min(place.End - place.Start - 6, 256)).IndexOf((byte)0) + 2;
        return at + 8 > place.End - place.Start ? null : ((int)place.ReadNumber(at) / 65536.0, (int)place.ReadNumber(at + 4) / 65536.0);
    }

    [GeneratedRegex(@"^([+-][0-9]+(?:\.[0-9]+)?)([+-][0-9]+(?:\.[0-9]+)?)")]
    private static partial Regex Iso6709();
}
