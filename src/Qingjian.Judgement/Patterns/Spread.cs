namespace Qingjian.Judgement.Patterns;

/// <summary>Patterns in the distribution of values: too even (P03), jumps (P04), pinned under the limit (P05), last digits (P14).</summary>
internal static class Spread
{
    internal static IEnumerable<PatternHit> FindHits(Course course, DateTime from, PatternRule rule) =>
        FindEvenDays(course.Series, from, rule.Patterns["P03"])
            .Concat(FindJumps(course, from, rule.Patterns["P04"]).Where(hit => IsUnheardOf(course, hit, rule.Patterns["P04"])))
            .Concat(FindPinnedHours(course.Series, from, rule.Patterns["P05"]))
            .Concat(FindPinnedDays(course.Series, from, rule.Patterns["P05"]))
            .Concat(FindUnevenDigits(course.Series, rule.Patterns["P14"]));

    private static IEnumerable<PatternHit> FindEvenDays(FactorSeries series, DateTime from, Pattern pattern)
    {
        var window = pattern.Count("window");
        // Only the days that can be compared with a judged day are calculated, each once.
        var days = (
            from hour in series.Hours.Skip(FindPatterns.FirstIndexFrom(series, @from.Date.AddDays(-(double)pattern["days"])))
            where hour.Value is not null
            group hour.Value!.Value by hour.Start.Date into day
            let values = day.ToList()
            let mean = values.Average()
            where values.Count >= window * 3 / 4 && mean > 0
            select (Day: day.Key, Mean: mean, Relative: VariationCoefficient(values, mean))
        ).ToList();
        for (var at = 7; at < days.Count; at++)
        {
            if (days[at].Day < from.Date)
                continue;
            var before = days.Take(at).Where(day => day.Day >= days[at].Day.AddDays(-(double)pattern["days"])).ToList();
            if (before.Count < 7)
                continue;
            var (dayVariation, usual) = (days[at].Relative, FindPatterns.Median([.. before.Select(day => day.Relative)]));
            var mean = FindPatterns.Median([.. before.Select(day => day.Mean)]);
            if (dayVariation >= pattern["share"] * usual || Math.Abs(days[at].Mean - mean) >= pattern["mean_change"] * mean)
                continue;
            yield return new(
                pattern.Code,
                series.Factor,
                days[at].Day,
                days[at].Day.AddDays(1),
                dayVariation,
                pattern["share"] * usual,
                usual == 0 ? 1m : 1m - dayVariation / usual,
                $"当日离散系数{FindPatterns.Format(dayVariation)}，近{before.Count}日中位数为{FindPatterns.Format(usual)}，而均值几乎不变"
            );
        }
    }

    private static decimal VariationCoefficient(List<decimal> values, decimal mean) =>
        Math.Sqrt((double)(values.Sum(value => (value - mean) * (value - mean)) / values.Count)).ToDecimal() / mean;

    // The window ends before the hour judged; a median absolute deviation of 0 counts as one last decimal.
    private static IEnumerable<PatternHit> FindJumps(Course course, DateTime from, Pattern pattern)
    {
        var series = course.Series;
        var (hours, window) = (series.Hours, pattern.Count("window"));
        PatternHit? pendingHit = null;
        for (var at = Math.Max(window, FindPatterns.FirstIndexFrom(series, from)); at < hours.Count; at++)
        {
            if (hours[at].Value is not { } value)
                continue;
            var before = new List<decimal>(window);
            for (var back = at - window; back < at; back++)
                if (hours[back].Value is { } known)
                    before.Add(known);
            if (before.Count < window * 3 / 4)
                continue;
            var median = FindPatterns.Median(before);
            var mad = FindPatterns.Median(before.ConvertAll(known => Math.Abs(known - median)));
            if (mad == 0)
                mad = series.LastDecimal;
            var threshold = Math.Max(
                pattern["mads"] * 1.4826m * mad,
                course.ToPhUnits(pattern["share"]) is { } units ? Robust.ToStoredDecimal(units) : pattern["share"] * Math.Abs(median)
            );
            var jump = Math.Abs(value - median);
            if (jump <= threshold)
                continue;
            var dropped = series.Limit is { } limit && hours[at - 1].Value > pattern["near"] * limit && value < pattern["dropped"] * limit;
            var hit = FindPatterns.Hit(
                pattern,
                series,
                at,
                1,
                jump,
                threshold,
                (dropped ? 1m : 0.5m) * Math.Min(1m, jump / (2m * threshold)),
                $"数值{FindPatterns.Format(value)}，前{before.Count}小时中位数{FindPatterns.Format(median)}，相差{FindPatterns.Format(jump)}，超过{FindPatterns.Format(threshold)}"
                    + (dropped ? "；前一小时临近限值" : "")
            ) with
            {
                Falls = value < median,
            };
            // The hours of one event are merged into one hit with the highest of their scores.
            if (pendingHit is not null && pendingHit.To != hit.From)
                yield return pendingHit;
            pendingHit =
                pendingHit is null || pendingHit.To != hit.From ? hit
                : hit.Score > pendingHit.Score ? hit with { From = pendingHit.From }
                : pendingHit with { To = hit.To };
        }
        if (pendingHit is not null)
            yield return pendingHit;
    }

    /// <summary>Whether a jump fell from near the limit.</summary>
    internal static bool IsDropFromLimit(FactorSeries series, PatternHit jump, Pattern pattern)
    {
        decimal? ValueAt(DateTime hour) => series.Hours.FirstOrDefault(each => each.Start == hour)?.Value;
        return series.Limit is { } limit && ValueAt(jump.From.AddHours(-1)) > pattern["near"] * limit && ValueAt(jump.From) < pattern["dropped"] * limit;
    }

    // Many sources jump every day. Where the version asks for it, a jump has to dwarf those of the past, unless it fell from near the limit.
    private static bool IsUnheardOf(Course course, PatternHit jump, Pattern pattern)
    {
        if (!pattern.Numbers.TryGetValue("times", out var times) || IsDropFromLimit(course.Series, jump, pattern))
            return true;
        var before = course.Between(0, course.IndexOf(jump.From));
        return (double)jump.Statistic >= (double)times * Robust.DistanceQuantile(before, 0.99, Robust.Median(before));
    }

    private static IEnumerable<PatternHit> FindPinnedHours(FactorSeries series, DateTime from, Pattern pattern)
    {
        if (series.Limit is not { } limit || limit <= 0)
            yield break;
        var values = series.Hours.Where(hour => hour.Value is not null && hour.Start >= from.AddHours(-pattern.Count("hours"))).ToList();
        if (values.Count < pattern.Count("hours"))
            yield break;
        decimal ShareBetween(decimal low, decimal high) => (decimal)values.Count(hour => hour.Value > low * limit && hour.Value <= high * limit) / values.Count;
        var (under, over) = (ShareBetween(pattern["low"], 1m), ShareBetween(1m, pattern["over"]));
        var (below, above) = (ShareBetween(1m - pattern["z_band"], 1m) * values.Count, ShareBetween(1m, 1m + pattern["z_band"]) * values.Count);
        var z = below + above == 0 ? 0m : (below - above) / Math.Sqrt((double)(below + above)).ToDecimal();
        if (!(under >= pattern["share"] && over <= pattern["over_share"]) || z <= pattern["z"])
            yield break;
        yield return new(
            pattern.Code,
            series.Factor,
            values[0].Start,
            values[^1].Start.AddHours(1),
            under,
            pattern["share"],
            under,
            $"{values.Count}个小时值中{FindPatterns.Percent(under)}紧贴在限值{FindPatterns.Format(limit)}以下，几乎没有略高于限值的值（z={FindPatterns.Format(z, 1)}）"
        );
    }

    // The greatest hour of the day lies just below the limit, on most days of a week.
    private static IEnumerable<PatternHit> FindPinnedDays(FactorSeries series, DateTime from, Pattern pattern)
    {
        if (series.Limit is not { } limit || limit <= 0 || !pattern.Numbers.ContainsKey("day_low"))
            yield break;
        var days = series
            .Hours.Skip(FindPatterns.FirstIndexFrom(series, from.Date.AddDays(-pattern.Count("of_days"))))
            .Where(hour => hour.Value is not null)
            .GroupBy(hour => hour.Start.Date)
            .Where(day => day.Count() >= 18)
            .Select(day => (Day: day.Key, Most: day.Max(hour => hour.Value!.Value)))
            .OrderBy(day => day.Day)
            .ToList();
        var (window, nextFreeIndex) = (pattern.Count("of_days"), 0);
        for (var at = 0; at + window <= days.Count; at++)
        {
            var week = days.GetRange(at, window);
            if (at < nextFreeIndex || week[^1].Day < from.Date || week[^1].Day != week[0].Day.AddDays(window - 1))
                continue;
            var daysNearLimit = week.Count(day => day.Most >= pattern["day_low"] * limit && day.Most <= limit);
            if (daysNearLimit < pattern.Count("days"))
                continue;
            nextFreeIndex = at + window;
            yield return FindPatterns.Hit(
                pattern,
                series.Factor,
                week[0].Day,
                week[^1].Day.AddDays(1),
                daysNearLimit,
                pattern["days"],
                (decimal)daysNearLimit / window,
                $"{window}天中有{daysNearLimit}天的最大小时值落在限值{FindPatterns.Format(limit)}以下{FindPatterns.Percent(1m - pattern["day_low"])}之内"
            );
        }
    }

    // The digits as sent. Chi-square of ten classes, nine degrees of freedom.
    private static IEnumerable<PatternHit> FindUnevenDigits(FactorSeries series, Pattern pattern)
    {
        var values = series.Hours.Where(hour => hour.Measured is not null).ToList();
        if (values.Count < pattern.Count("values") || series.LastDecimal <= 0)
            yield break;
        // Instruments round in their own ways. Where the rule version asks for it, digits count only if they were evenly distributed earlier and no longer are.
        // A repeated value is counted once.
        if (pattern.Numbers.TryGetValue("earlier_values", out var earlier))
        {
            values = [.. values.Where((hour, at) => at == 0 || hour.Measured != values[at - 1].Measured)];
            var split = values.Count - pattern.Count("values");
            if (split < earlier || DigitChiSquare(values[(split - (int)earlier)..split], series.LastDecimal) > pattern["earlier_chi_square"])
                yield break;
            values = values[split..];
        }
        // Values that move by few last decimals have few last digits by nature.
        if (
            pattern.Numbers.TryGetValue("steps", out var steps)
            && values.Max(hour => hour.Measured) - values.Min(hour => hour.Measured) < steps * series.LastDecimal
        )
            yield break;
        var chi = DigitChiSquare(values, series.LastDecimal);
        if (chi > pattern["chi_square"])
            yield return new(
                pattern.Code,
                series.Factor,
                values[0].Start,
                values[^1].Start.AddHours(1),
                chi,
                pattern["chi_square"],
                Math.Min(1m, chi / (2m * pattern["chi_square"])),
                $"{values.Count}个小时值的末位数字分布不均匀（卡方{FindPatterns.Format(chi, 1)}）"
            );
    }

    private static decimal DigitChiSquare(List<SeriesHour> values, decimal step)
    {
        var digits = new int[10];
        foreach (var hour in values)
            digits[(int)(Math.Abs(Math.Round(hour.Measured!.Value / step)) % 10m)]++;
        var expected = values.Count / 10m;
        return digits.Sum(count => (count - expected) * (count - expected) / expected);
    }
}
