namespace Qingjian.Judgement.Patterns.LongTerm;

/// <summary>Values that fall in the evening and come back in the morning, night after night, as they did not before (P36). Each night is compared with the
/// hours on both its sides, so day-to-day drift of the level cancels out.</summary>
internal static class NightDips
{
    private const int Day = 24,
        MinDipHours = 4,
        SideHours = 5,
        UsualNights = 28,
        LastNights = 5;

    // A dip is at most so many times as deep as its lesser edge, and as its middle.
    private const double MaxDepthRatio = 1.3;

    // An edge is the difference between so many hours on each side: one suits a smooth factor, four a noisy one.
    private static readonly int[] EdgeSpans = [1, 4];

    internal static IEnumerable<PatternHit> FindHits(Baseline baseline, Pattern pattern)
    {
        double[] residuals = [.. baseline.Residuals.Zip(baseline.Habit.Levels, (residual, level) => double.IsNaN(level) ? level : residual)];
        return EdgeSpans.Select(reach => FindClearestDip(baseline, residuals, reach, pattern)).OfType<PatternHit>();
    }

    // Hours are counted from the midnight of their night, so those of the evening are negative.
    private static PatternHit? FindClearestDip(Baseline baseline, double[] residuals, int reach, Pattern pattern)
    {
        var (habit, course, first) = (baseline.Habit, baseline.Habit.Course, pattern.Count("night_from") - Day);
        var (nights, trainingNights, min) = (habit.Today / Day + 1, baseline.Learnt / Day, pattern.Count("days"));
        var means = Robust.MeansBefore(residuals, reach, 1);
        var edges = Enumerable
            .Range(first, pattern.Count("night_until") + 1 - first)
            .Select(hour => MeasureEdges(means, hour, reach, nights, trainingNights))
            .ToList();
        var widths = EstimateWidths(edges, trainingNights);
        var (best, wander, hit) = ((double)pattern["z"], (double)pattern["wander"], (PatternHit?)null);
        for (var count = min; count <= nights - trainingNights; count++)
        {
            var last = edges.Select((edge, n) => ClampedMean(edge, count, trainingNights, widths[n], min)).ToList();
            for (var fall = 0; fall < last.Count; fall++)
            for (var rise = fall + MinDipHours; rise < last.Count; rise++)
            {
                var size = Math.Min((last[rise].Size - last[fall].Size) / 2, MaxDepthRatio * Math.Min(-last[fall].Size, last[rise].Size));
                var width = Math.Sqrt((last[fall].Variance + last[rise].Variance) / 4 + wander * wander) / baseline.Weight;
                if (!(size / width > best))
                    continue;
                var (from, until) = (first + fall, first + rise);
                var depths = MeasureDepths(residuals, from, until, nights, trainingNights)[^count..];
                size = Math.Min(size, MaxDepthRatio * Robust.Quantile(depths, 0.3));
                // The first and the last night must dip too, and the dip must be in this factor rather than a peak in another.
                if (!(size / width > best && depths[0] > 0 && depths[^1] > Robust.Median(depths) / 3))
                    continue;
                if (!(Robust.Median(MeasureDepths(habit.Levels, from, until, nights, trainingNights).AsSpan(^count..)) > size / 3))
                    continue;
                var low = Robust.Median([
                    .. Enumerable.Range(nights - count, count).Select(night => Robust.Median(course.Values, night * Day + from, night * Day + until)),
                ]);
                var expected = habit.ValueOf(habit.ToLevel(low) + size);
                if (!course.Differ(low, expected, pattern["level_change"]))
                    continue;
                best = size / width;
                hit = course.BuildHit(
                    pattern,
                    (nights - count) * Day + from,
                    Math.Max(habit.Today + 1, habit.Today + until),
                    best,
                    pattern["z"],
                    $"{count}夜中多数在{(from + Day) % Day}时前后下降、{(until + Day) % Day}时前后回升，"
                        + $"其间中位水平为{course.Format(low)}，按前后几小时和以往的夜间应在{course.Format(expected)}左右",
                    falls: true
                ) with
                {
                    FellTo = Robust.ToStoredDecimal(low),
                };
            }
        }
        return hit;
    }

    private static double[] MeasureEdges(double[] means, int hour, int reach, int nights, int trainingNights) =>
        SubtractUsual(nights, trainingNights, midnight =>
            midnight + hour is >= 0 and var at && at + reach < means.Length ? means[at + reach] - means[at] : double.NaN
        );

    private static double[] MeasureDepths(double[] levels, int from, int until, int nights, int trainingNights) =>
        SubtractUsual(nights, trainingNights, at =>
            Math.Min(Baseline.Median(levels, at + from - SideHours, at + from), Baseline.Median(levels, at + until, at + until + SideHours))
            - Baseline.Median(levels, at + from, at + until)
        );

    private static double[] SubtractUsual(int nights, int trainingNights, Func<int, double> ofMidnight)
    {
        double[] all = [.. Enumerable.Range(0, nights).Select(night => ofMidnight(night * Day))];
        var usual = Robust.Median(all, trainingNights - UsualNights, trainingNights);
        return Array.ConvertAll(all, each => each - usual);
    }

    // The scatter of one hour is uncertain, so it is pooled with that of all hours. Restless last nights widen it.
    private static double[] EstimateWidths(List<double[]> edges, int trainingNights)
    {
        double[] own = [.. edges.Select(edge => Robust.DistanceQuantile(edge.AsSpan(0, trainingNights), 0.68))];
        var (pooled, lately) = (Robust.Median(own), Robust.PerMad * Robust.DistanceQuantile([.. edges.SelectMany(edge => edge[^LastNights..])], 0.5));
        return Array.ConvertAll(own, width => Math.Max(Math.Sqrt((width * width + pooled * pooled) / 2), 0.8 * lately));
    }

    // No night counts as more than one width from their median. The variance includes that of the usual edge.
    private static (double Size, double Variance) ClampedMean(double[] edge, int count, int trainingNights, double width, int min)
    {
        var known = Array.FindAll(edge[^count..], each => !double.IsNaN(each));
        if (known.Length < min)
            return (double.NaN, double.NaN);
        var (middle, knownTrainingNights) = (Robust.Median(known), Robust.CountKnown(edge.AsSpan(Math.Max(0, trainingNights - UsualNights)..trainingNights)));
        return (known.Average(each => Math.Clamp(each, middle - width, middle + width)), width * width * (1.0 / known.Length + 1.5 / knownTrainingNights));
    }
}
