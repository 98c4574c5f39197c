namespace Qingjian.Matters.Recordings;

/// <summary>Reads the start time and the device from a recorder's file or from its name. Pure.</summary>
internal static partial class RecorderWords
{
    private static readonly TimeSpan VisitTolerance = TimeSpan.FromHours(1);

    /// <summary>The Beijing time in a name such as <c>DSJ-A7_000123_20260312091530.mp4</c> or <c>2026-03-12 09.15.30.mov</c>.</summary>
    public static DateTimeOffset? ParseTimeInName(string name)
    {
        foreach (Match found in TimePattern().Matches(name))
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
    public static (DateTimeOffset At, RecordingSource From)? InferStart(MediaFacts facts, string name, DateTimeOffset visitFrom, DateTimeOffset visitTo)
    {
        var (timeInName, length) = (ParseTimeInName(name), facts.Length ?? TimeSpan.Zero);
        if (facts.MadeAt is not { } madeAt)
            return timeInName is { } alone ? (alone, RecordingSource.FileName) : null;
        var asBeijingTime = madeAt - BeijingTime.Offset;
        if (timeInName is { } nameTime)
            // Other recorders store the time at which they close the file.
            return
                IsSameMinute(asBeijingTime, nameTime)
                || IsSameMinute(asBeijingTime - length, nameTime)
                || (!IsSameMinute(madeAt, nameTime) && IsSameMinute(madeAt - length, nameTime))
                ? (nameTime, RecordingSource.FileName)
                : (madeAt, RecordingSource.Metadata);
        bool IsDuringVisit(DateTimeOffset start) => start <= visitTo + VisitTolerance && start + length >= visitFrom - VisitTolerance;
        return !IsDuringVisit(madeAt) && IsDuringVisit(asBeijingTime) ? (asBeijingTime, RecordingSource.MetadataAsBeijing) : (madeAt, RecordingSource.Metadata);
    }

    /// <summary>Names of body cameras begin with DSJ, their class in the police's standard.</summary>
    public static (string Name, RecordingSource From)? InferDevice(MediaFacts facts, string name) =>
        facts.Device is { } deviceName ? (deviceName, RecordingSource.Metadata)
        : ModelPattern().Match(name) is { Success: true } found ? (found.Value, RecordingSource.FileName)
        : null;

    public static bool IsSameMinute(DateTimeOffset one, DateTimeOffset other) => (one - other).Duration() <= TimeSpan.FromMinutes(1);

    [GeneratedRegex("(?<![0-9])(20[0-9]{2})[-_.]?([0-9]{2})[-_.]?([0-9]{2})[-_ T]?([0-9]{2})[-_.]?([0-9]{2})[-_.]?([0-9]{2})")]
    private static partial Regex TimePattern();

    [GeneratedRegex("^DSJ[-_]?(?!20[0-9]{6})[A-Z0-9]{2,20}", RegexOptions.IgnoreCase)]
    private static partial Regex ModelPattern();
}
