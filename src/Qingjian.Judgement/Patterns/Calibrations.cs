namespace Qingjian.Judgement.Patterns;

/// <summary>Abuse of calibration (P10): it takes too much of a month, occurs mainly near the limit, lasts too long, or is followed by a different
/// level.</summary>
internal static class Calibrations
{
    internal static IEnumerable<PatternHit> FindHits(FactorSeries series, PatternRule rule)
    {
        var pattern = rule.Patterns["P10"];
        var hits = FindMonthlyExcess(series, pattern);
        return pattern.Numbers.ContainsKey("near") ? hits.Concat(FindNearLimit(series, pattern)).Concat(FindLongOrShifted(series, pattern)) : hits;
    }

    private static bool IsInMaintenance(SeriesHour hour) => hour is { Received: true, Flag: 'C' or 'M' };

    private static IEnumerable<PatternHit> FindMonthlyExcess(FactorSeries series, Pattern pattern)
    {
        foreach (
            var month in series
                .Hours.GroupBy(hour => new DateTime(hour.Start.Year, hour.Start.Month, 1))
                .Where(month => month.Count() >= pattern.Count("hours"))
        )
        {
            var share = (decimal)month.Count(IsInMaintenance) / month.Count();
            if (share > pattern["share"])
                yield return FindPatterns.Hit(
                    pattern,
                    series.Factor,
                    month.Min(hour => hour.Start),
                    month.Max(hour => hour.Start).AddHours(1),
                    share,
                    pattern["share"],
                    share / (2m * pattern["share"]),
                    $"本月{FindPatterns.Percent(share)}的小时标记为校准或者维护"
                );
        }
    }

    // The previous hour serves as the forecast: compares P(C/M | previous hour near the limit) with P(C/M).
    private static IEnumerable<PatternHit> FindNearLimit(FactorSeries series, Pattern pattern)
    {
        if (series.Limit is not { } limit || limit <= 0 || series.Hours.Count < pattern.Count("hours"))
            yield break;
        var (nearHours, startsNearLimit, allStarts) = (0, 0, 0);
        for (var at = 1; at < series.Hours.Count; at++)
        {
            var begins = IsInMaintenance(series.Hours[at]) && !IsInMaintenance(series.Hours[at - 1]);
            if (begins)
                allStarts++;
            if (series.Hours[at - 1].Value is not { } before || before <= pattern["near"] * limit)
                continue;
            nearHours++;
            if (begins)
                startsNearLimit++;
        }
        if (nearHours == 0 || startsNearLimit < pattern.Count("cases"))
            yield break;
        var (rateNearLimit, usualRate) = ((decimal)startsNearLimit / nearHours, (decimal)allStarts / (series.Hours.Count - 1));
        if (rateNearLimit > pattern["times"] * usualRate)
            yield return FindPatterns.Hit(
                pattern,
                series,
                0,
                series.Hours.Count,
                rateNearLimit,
                pattern["times"] * usualRate,
                1m - pattern["times"] * usualRate / (2m * rateNearLimit),
                $"临近限值后转入校准、维护的比例为{FindPatterns.Percent(rateNearLimit)}（{startsNearLimit}次），平时只有{FindPatterns.Percent(usualRate)}"
            );
    }

    private static IEnumerable<PatternHit> FindLongOrShifted(FactorSeries series, Pattern pattern)
    {
        foreach (var (from, count) in FindPatterns.FindRuns(series.Hours, pattern.Count("longest") + 1, hour => hour is { Received: true, Flag: 'C' }))
            yield return FindPatterns.Hit(
                pattern,
                series,
                from,
                count,
                count,
                pattern["longest"],
                count / (6m * pattern["longest"]),
                $"一次校准持续{count}小时，超过{pattern.Count("longest")}小时"
            );
        foreach (var (from, count) in FindPatterns.FindRuns(series.Hours, 1, IsInMaintenance))
        {
            if (
                from == 0
                || from + count >= series.Hours.Count
                || series.Hours[from - 1].Value is not { } before
                || series.Hours[from + count].Value is not { } after
                || before <= 0
            )
                continue;
            var change = Math.Abs(after - before) / before;
            if (change > pattern["level_change"])
                yield return FindPatterns.Hit(
                    pattern,
                    series,
                    from,
                    count,
                    change,
                    pattern["level_change"],
                    0.5m,
                    $"校准、维护{count}小时前后数值由{FindPatterns.Format(before)}变为{FindPatterns.Format(after)}，相差{FindPatterns.Percent(change)}"
                );
        }
    }
}
