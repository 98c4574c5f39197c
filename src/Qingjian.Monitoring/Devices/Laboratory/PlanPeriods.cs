namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>How often a plan requires a sample, as spans of the calendar: 每季度 is once in each quarter, on any day.</summary>
internal static class PlanPeriods
{
    /// <summary>Name of the span that a Beijing day lies in; null for a frequency that people do not sample at.</summary>
    public static string? SpanNameOf(string frequency, DateOnly day) =>
        frequency switch
        {
            "每日" => $"{day:M月d日}",
            "每周" => $"第{Math.Min((day.DayOfYear - 1) / 7, 51) + 1}周",
            "每月" => $"{day.Month}月",
            "每季度" => $"第{(day.Month - 1) / 3 + 1}季度",
            "每半年" => day.Month <= 6 ? "上半年" : "下半年",
            "每年" => "全年",
            _ => null,
        };

    /// <summary>The spans of a year that were over by a day, in their order.</summary>
    /// <param name="frequency">As plans say it.</param>
    /// <param name="year">Calendar year.</param>
    /// <param name="today">The day.</param>
    /// <param name="since">The first day of the plan: a span that ended before it requires no sample. Null for a plan without a start date.</param>
    public static IReadOnlyList<string> ListEndedSpans(string frequency, int year, DateOnly today, DateOnly? since = null)
    {
        List<string> spans = [];
        for (var day = since is { } first && first.Year == year ? first : new DateOnly(year, 1, 1); day.Year == year && day <= today; day = day.AddDays(1))
            if (
                SpanNameOf(frequency, day) is { } span
                && SpanNameOf(frequency, day.AddDays(1)) is var next
                && (next != span || day is { Month: 12, Day: 31 })
                && day < today
            )
                spans.Add(span);
        return spans;
    }
}
