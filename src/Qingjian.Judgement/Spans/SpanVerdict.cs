using System.Globalization;

namespace Qingjian.Judgement.Spans;

/// <summary>Verdicts that rest on more than an hour or a day: how often and by how much a limit was exceeded within a window, a year's emissions, and the
/// electricity used during an ordered stop. Each is dated on the day that completes it.</summary>
public static class SpanVerdict
{
    /// <summary>Whether a code names such a verdict: the factor, a colon, and what was counted.</summary>
    public static bool IsSpanCode(string code) => code is not null && code.Contains(':', StringComparison.Ordinal);

    /// <summary>Reasons of such verdicts.</summary>
    public static IReadOnlyList<string> Reasons { get; } = ["persistent", "persistent-hours", "total-warning", "total-exceeded", "work-in-stop"];

    internal static string FormatPercent(decimal share) => (share * 100m).ToString("0.##", CultureInfo.InvariantCulture) + "%";

    internal static string FormatPeriod(DateTime start, bool hour) =>
        hour ? BeijingTime.HourInChinese(start) : BeijingTime.InChinese(DateOnly.FromDateTime(start));
}
