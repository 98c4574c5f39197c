namespace Qingjian.Matters.Recordings;

/// <summary>Reads the start time and the device from a recorder's file or from its name. Pure.</summary>
internal static partial class RecorderWords
{
    private static readonly TimeSpan Near = TimeSpan.FromHours(1);

    /// <summary>The Beijing time in a name such as <c>DSJ-A7_000123_20260312091530.mp4</c> or <c>2026-03-12 09.15.30.mov</c>.</summary>
    public static DateTimeOffset? TimeIn(string name)
    {
        foreach (Match found in Clock().Matches(name))
            if (
                DateTime.TryParseExact(
                    string.Concat(found.Groups.Values.Skip(1).Select(part => part.Value)),
                    "yyyyMMddHHmmss",
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.None,
                    out var time
                )
            )
                return BeijingTime.InstantOf(time);
        return null;
    }

    /// <summary>The file's own time takes precedence over the time in its name. Many recorders write their local clock where UTC belongs; such a time is eight
    /// hours after the time in the name or, if the name has none, after the visit.</summary>
    public static (DateTimeOffset At, RecordingSource From)? StartOf(MediaFacts facts, string name, DateTimeOffset visitFrom, DateTimeOffset visitTo)
    {
        var (named, length) = (TimeIn(name), facts.Length ?? TimeSpan.Zero);
        if (facts.MadeAt is not { } made)
            return named is { } alone ? (alone, RecordingSource.FileName) : null;
        var wall = made - BeijingTime.Offset;
        if (named is { } told)
            // Other recorders store the time at which they close the file.
            return Agree(wall, told) || Agree(wall - length, told) || (!Agree(made, told) && Agree(made - length, told))
                ? (told, RecordingSource.FileName)
                : (made, RecordingSource.Metadata);
        bool Fits(DateTimeOffset start) => start <= visitTo + Near && start + length >= visitFrom - Near;
        return !Fits(made) && Fits(wall) ? (wall, RecordingSource.MetadataAsBeijing) : (made, RecordingSource.Metadata);
    }

    /// <summary>Names of body cameras begin with DSJ, their class in the police's standard.</summary>
    public static (string Name, RecordingSource From)? DeviceOf(MediaFacts facts, string name) =>
        facts.Device is { } told ? (told, RecordingSource.Metadata)
        : Model().Match(name) is { Success: true } found ? (found.Value, RecordingSource.FileName)
        : null;

    public static bool Agree(DateTimeOffset one, DateTimeOffset other) => (one - other).Duration() <= TimeSpan.FromMinutes(1);

    [GeneratedRegex("(?<![0-9])(20[0-9]{2})[-_.]?([0-9]{2})[-_.]?([0-9]{2})[-_ T]?([0-9]{2})[-_.]?([0-9]{2})[-_.]?([0-9]{2})")]
    private static partial Regex Clock();

    [GeneratedRegex("^DSJ[-_]?(?!20[0-9]{6})[A-Z0-9]{2,20}", RegexOptions.IgnoreCase)]
    private static partial Regex Model();
}
