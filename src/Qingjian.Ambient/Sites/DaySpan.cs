namespace Qingjian.Ambient.Sites;

/// <summary>A range of Beijing days whose values are requested, including both ends.</summary>
internal readonly record struct DaySpan(DateOnly From, DateOnly To)
{
    /// <summary>The most days of hourly values that one request reads.</summary>
    public const int MaxHourlyDays = 366;

    /// <summary>The most days of samples that one request reads.</summary>
    public const int MaxSampleDays = 20 * 366;

    /// <summary>No value is older.</summary>
    public const int FirstYear = 1980;

    public DateTimeOffset Since => BeijingTime.StartOf(From);
    public DateTimeOffset Until => BeijingTime.StartOf(To.AddDays(1));

    /// <param name="defaultDays">The number of days shown if no first day is given.</param>
    public static Outcome<DaySpan> Of(DateOnly? from, DateOnly to, int defaultDays, int max)
    {
        if (to.Year is < FirstYear or > 2200 || from?.Year < FirstYear || from > to)
            return Refusal.OfField("site-days", "from", "开始日期应不晚于结束日期，请核对日期和年份。");
        var first = from ?? to.AddDays(1 - defaultDays);
        return to.DayNumber - first.DayNumber < max ? new DaySpan(first, to) : Refusal.OfField("site-days-many", "from", $"一次最多{max}天，请缩短时段。");
    }
}
