namespace Qingjian.Insight.Analysis;

/// <summary>The reporting intervals.</summary>
internal enum Rhythm
{
    [Label("每周")]
    Week,

    [Label("每月")]
    Month,

    [Label("每季度")]
    Quarter,

    [Label("每年")]
    Year,
}

internal static class Rhythms
{
    /// <summary>The first and last day of the period that contains a day. A week begins on Monday.</summary>
    public static (DateOnly From, DateOnly To) PeriodContaining(this Rhythm rhythm, DateOnly day)
    {
        var monday = day.AddDays(-(((int)day.DayOfWeek + 6) % 7));
        var months = rhythm switch
        {
            Rhythm.Quarter => 3,
            Rhythm.Year => 12,
            _ => 1,
        };
        var first = new DateOnly(day.Year, day.Month - ((day.Month - 1) % months), 1);
        return rhythm is Rhythm.Week ? (monday, monday.AddDays(6)) : (first, first.AddMonths(months).AddDays(-1));
    }

    /// <summary>The last period that ended before a day.</summary>
    public static (DateOnly From, DateOnly To) PeriodBefore(this Rhythm rhythm, DateOnly day) =>
        rhythm.PeriodContaining(rhythm.PeriodContaining(day).From.AddDays(-1));
}
