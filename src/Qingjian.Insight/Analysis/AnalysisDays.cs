using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Analysis;

/// <summary>Which days are asked about.</summary>
internal enum AnalysisPeriod
{
    [Label("本周")]
    ThisWeek,

    [Label("上周")]
    LastWeek,

    [Label("本月")]
    ThisMonth,

    [Label("上月")]
    LastMonth,

    [Label("本季度")]
    ThisQuarter,

    [Label("上季度")]
    LastQuarter,

    [Label("本年")]
    ThisYear,

    [Label("去年")]
    LastYear,

    [Label("近一年")]
    TwelveMonths,

    [Label("指定日期")]
    Days,
}

/// <summary>The elapsed part of a period. A period that is still running is compared with an equally long part of an earlier one.</summary>
/// <param name="From">Its first day.</param>
/// <param name="To">The last day that is counted.</param>
/// <param name="End">Its last day.</param>
internal sealed record AnalysisDays(DateOnly From, DateOnly To, DateOnly End)
{
    private const int FirstYear = 2000,
        LastYear = 2100;

    /// <param name="today">The reference day for periods such as "last month".</param>
    /// <param name="until">The reference day for periods such as "this month", and the last day that counts.</param>
    public static Outcome<AnalysisDays> Of(AnalysisPeriod period, DateOnly? from, DateOnly? to, DateOnly today, DateOnly until)
    {
        if (period is AnalysisPeriod.Days && !(from <= to && from?.Year >= FirstYear && to?.Year <= LastYear))
            return Refusal.OfField("analysis-days", "from", $"请选择开始和结束日期：在{FirstYear}年至{LastYear}年之间，开始不晚于结束。");
        var month = Rhythm.Month.PeriodContaining(until);
        var (first, last) = period switch
        {
            AnalysisPeriod.ThisWeek => Rhythm.Week.PeriodContaining(until),
            AnalysisPeriod.LastWeek => Rhythm.Week.PeriodBefore(today),
            AnalysisPeriod.ThisMonth => month,
            AnalysisPeriod.LastMonth => Rhythm.Month.PeriodBefore(today),
            AnalysisPeriod.ThisQuarter => Rhythm.Quarter.PeriodContaining(until),
            AnalysisPeriod.LastQuarter => Rhythm.Quarter.PeriodBefore(today),
            AnalysisPeriod.ThisYear => Rhythm.Year.PeriodContaining(until),
            AnalysisPeriod.LastYear => Rhythm.Year.PeriodBefore(today),
            AnalysisPeriod.TwelveMonths => (month.From.AddMonths(-11), month.To),
            _ => (from!.Value, to!.Value),
        };
        return first > until
            ? Refusal.OfField("analysis-ahead", "from", "该时段尚未开始，暂无可统计的数据。请另选时段。")
            : new AnalysisDays(first, last < until ? last : until, last);
    }

    /// <summary>The days of the comparison period; null if there is no comparison.</summary>
    public AnalysisDays? GetComparisonDays(AnalysisCompare compare)
    {
        if (compare is AnalysisCompare.None)
            return null;
        var length = End.DayNumber - From.DayNumber + 1;
        return compare is AnalysisCompare.YearBefore ? ShiftBack(12)
            : From.Day == 1 && IsMonthEnd(End) ? ShiftBack(((End.Year - From.Year) * 12) + End.Month - From.Month + 1)
            : new(From.AddDays(-length), To.AddDays(-length), End.AddDays(-length));
    }

    public string Describe() => Rhythms.DescribeDays(From, To);

    private AnalysisDays ShiftBack(int months)
    {
        return new(From.AddMonths(-months), ShiftEndDay(To), ShiftEndDay(End));

        DateOnly ShiftEndDay(DateOnly day) => IsMonthEnd(day) ? Rhythm.Month.PeriodContaining(day.AddMonths(-months)).To : day.AddMonths(-months);
    }

    private static bool IsMonthEnd(DateOnly day) => day.AddDays(1).Day == 1;
}
