using static Qingjian.Judgement.Patterns.Course;

namespace Qingjian.Judgement.Patterns;

/// <summary>Patterns that a stretch of hours shows by itself: zero (P01), constant (P02), frozen pH (P20).</summary>
internal static class Level
{
    private const int Week = 7 * 24;
    private const decimal UsualScore = 0.2m;

    internal static IEnumerable<PatternHit> FindHits(Course course, DateTime from, PatternRule rule)
    {
        var series = course.Series;
        // Temperature, pressure and moisture of the gas may naturally be constant or negative. A rule version that compares a factor with its history can also
        // check the other factors that have no limit.
        var usesHistory = rule.Patterns["P02"].Numbers.ContainsKey("rarity");
        var isChecked =
            series.Limit is not null
            || series.Factor is Acidity or WaterFlow or GasFlow
            || (usesHistory && series.Factor is not (Oxygen or Velocity) && !IsCondition(series.Factor));
        return isChecked ? FindFlatStretches(series, rule).Where(hit => hit.To > from && !IsUsual(course, hit, rule.Patterns[hit.Code])) : [];
    }

    private static bool IsUsual(Course course, PatternHit hit, Pattern pattern)
    {
        var before = course.Between(0, course.IndexOf(hit.From));
        if (pattern.Numbers.TryGetValue("usual_share", out var share))
            return Robust.Quantile(before, (double)share) <= 0;
        var during = course.Between(course.IndexOf(hit.From), course.IndexOf(hit.To));
        return pattern.Numbers.TryGetValue("rarity", out var rarity)
            && Repeats.Rarity(before, Robust.Median(during), (double)hit.Statistic, Robust.CountKnown(during) - 1) < (double)rarity;
    }

    private static IEnumerable<PatternHit> FindFlatStretches(FactorSeries series, PatternRule rule)
    {
        var zero = rule.Patterns["P01"];
        foreach (
            var (from, count) in FindPatterns.FindRuns(series.Hours, zero.Count("hours"), hour =>
                hour.Value <= 0m && series.Factor != WaterFlow && IsSourceRunning(hour, zero)
            )
        )
            yield return FindPatterns.Hit(
                zero,
                series,
                from,
                count,
                count,
                zero["hours"],
                count / (2m * zero["hours"]),
                $"设施运行时连续{count}小时数值为零或者负值"
            );

        if (series.Factor == Acidity)
        {
            var frozen = rule.Patterns["P20"];
            // A coarse probe, well buffered water or water that does not flow gives constant values again and again. Such a hit is still reported, with a low
            // score.
            var usual = frozen.Numbers.GetValueOrDefault("usual_times", decimal.MaxValue);
            bool IsMostlyWithoutFlow(int from, int count) =>
                rule is { Learning.WithoutStops: true } && series.Hours.Skip(from).Take(count).Count(hour => hour.Discharge <= 0m) > count / 2;
            var stretches = FindNarrowRuns(series, frozen.Count("hours"), frozen["range"], inclusive: false).ToList();
            foreach (var (from, count, range) in stretches)
                yield return FindPatterns.Hit(
                    frozen,
                    series,
                    from,
                    count,
                    range,
                    frozen["range"],
                    stretches.Count(earlier => earlier.From < from - Week) >= usual || IsMostlyWithoutFlow(from, count)
                        ? UsualScore
                        : count / (2m * frozen["hours"]),
                    $"pH值连续{count}小时几乎没有变化"
                );
            yield break;
        }
        var constant = rule.Patterns["P02"];
        var analysed = series.Medium == Medium.Water && series.Factor != WaterFlow;
        var min = constant.Count(series.Medium == Medium.Water ? "hours_water" : "hours_air");
        foreach (var (from, count, range) in analysed ? FindEqualAnalyses(series, min) : FindNarrowRuns(series, min, series.LastDecimal, inclusive: true))
            if (
                series.Hours[from].Value > 0m
                && !IsAtDetectionLimit(series.Hours.Skip(from).Take(count).Max(hour => hour.Value)!.Value, series.DetectionLimit, series.LastDecimal)
            )
                yield return FindPatterns.Hit(
                    constant,
                    series,
                    from,
                    count,
                    range,
                    series.LastDecimal,
                    count / (2m * min),
                    $"连续{count}小时{(analysed ? "分析结果" : "数值")}恒定，最大与最小相差{FindPatterns.Format(range)}"
                );
    }

    /// <summary>Whether a value is practically zero: at most the detection limit or, where that is unknown, two last decimals.</summary>
    internal static bool IsAtDetectionLimit(decimal value, decimal? limit, decimal lastDecimal) => value <= (limit ?? 2m * lastDecimal);

    // The source runs when one of its signs says so; without any sign it is taken to run.
    private static bool IsSourceRunning(SeriesHour hour, Pattern zero) =>
        !hour.MarkedStopped
        && (
            hour is { Velocity: null, Oxygen: null, Discharge: null }
            || hour.Velocity > zero["velocity_above"]
            || hour.Oxygen < zero["oxygen_below"]
            || hour.Discharge > 0m
        );

    // Stretches of successive analyses that lie within one last decimal, from the first hour to the last.
    private static IEnumerable<(int From, int Count, decimal Range)> FindEqualAnalyses(FactorSeries series, int min)
    {
        var (analysisHours, hoursApart) = Analyses.FindAnalysisHours(series.Hours);
        for (var from = 0; from < analysisHours.Count; )
        {
            var (low, high, end) = (series.Hours[analysisHours[from]].Value!.Value, series.Hours[analysisHours[from]].Value!.Value, from + 1);
            for (
                ;
                end < analysisHours.Count && series.Hours[analysisHours[end]].Start <= series.Hours[analysisHours[end - 1]].Start.AddHours(hoursApart);
                end++
            )
            {
                var next = series.Hours[analysisHours[end]].Value!.Value;
                if (Math.Max(high, next) - Math.Min(low, next) > series.LastDecimal)
                    break;
                (low, high) = (Math.Min(low, next), Math.Max(high, next));
            }
            if (end - from >= min)
                yield return (analysisHours[from], analysisHours[end - 1] - analysisHours[from] + 1, high - low);
            from = end - from >= min ? end : from + 1;
        }
    }

    // Longest stretches whose values lie within a range of one another, at least so long, not overlapping.
    private static IEnumerable<(int From, int Count, decimal Range)> FindNarrowRuns(FactorSeries series, int min, decimal width, bool inclusive)
    {
        var hours = series.Hours;
        for (var from = 0; from < hours.Count; )
        {
            if (hours[from].Value is not { } first)
            {
                from++;
                continue;
            }
            var (low, high, end) = (first, first, from + 1);
            for (; end < hours.Count && hours[end].Value is { } next && hours[end].Start == hours[end - 1].Start.AddHours(1); end++)
            {
                var (lower, higher) = (Math.Min(low, next), Math.Max(high, next));
                if (inclusive ? higher - lower > width : higher - lower >= width)
                    break;
                (low, high) = (lower, higher);
            }
            if (end - from >= min)
            {
                yield return (from, end - from, high - low);
                from = end;
            }
            else
                from++;
        }
    }
}
