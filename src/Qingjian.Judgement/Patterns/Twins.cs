namespace Qingjian.Judgement.Patterns;

/// <summary>The values of one factor of another plant, hour by hour; NaN where there is none. Small, as a night holds those of all plants at once.</summary>
/// <param name="OutletId">Whose they are.</param>
/// <param name="Factor">HJ 212-2017 code.</param>
/// <param name="First">First hour, Beijing clock.</param>
/// <param name="Values">One for each hour.</param>
public sealed record Curve(string OutletId, string Factor, DateTime First, ReadOnlyMemory<double> Values)
{
    /// <summary>The curves of the judged factors of an outlet.</summary>
    public static IReadOnlyList<Curve> Of(string outletId, IReadOnlyList<FactorSeries> factors) =>
        [.. Course.Of(factors).Where(course => course.IsJudged).Select(course => new Curve(outletId, course.Factor, course.First, course.Values))];

    /// <summary>The value of an hour; NaN outside.</summary>
    public double At(DateTime hour) => (int)(hour - First).TotalHours is var at && at >= 0 && at < Values.Length ? Values.Span[at] : double.NaN;
}

/// <summary>A day of an outlet that is <c>Scale × other + Offset</c>, so many hours later.</summary>
public sealed record Twin(DateTime Day, Curve Other, int Lag, double Correlation, double Scale, double Offset);

/// <summary>The same curve at two plants of one maintenance firm (P28). Plants share weather and working hours, but not each small tick.</summary>
public static class Twins
{
    /// <summary>Code of the pattern.</summary>
    public const string Code = "P28";

    private const int Day = 24;

    /// <summary>For each day and factor the curve that it follows most closely, where there is one.</summary>
    /// <param name="factors">The series of the outlet.</param>
    /// <param name="others">Curves of the firm's other customers, from the day before the first on.</param>
    /// <param name="from">First hour that is looked at.</param>
    /// <param name="pattern">The settings in force.</param>
    public static IReadOnlyList<Twin> FindMatches(IReadOnlyList<FactorSeries> factors, IReadOnlyList<Curve> others, DateTime from, Pattern pattern) =>
        [
            .. from course in Course.Of(factors)
            from day in course.Days(@from)
            let twin = FindClosest(course, day, others.Where(other => other.Factor == course.Factor), pattern)
            where twin is not null
            select twin,
        ];

    /// <summary>Builds the hit that describes a twin.</summary>
    /// <param name="twin">The day.</param>
    /// <param name="firm">Name of the maintenance firm.</param>
    /// <param name="plant">What the other plant is called.</param>
    /// <param name="pattern">The settings in force.</param>
    public static PatternHit Hit(Twin twin, string firm, string plant, Pattern pattern) =>
        FindPatterns.Hit(
            pattern,
            twin.Other.Factor,
            twin.Day,
            twin.Day.AddDays(1),
            Robust.ToStoredDecimal(twin.Correlation),
            pattern["correlation"],
            0.5m + (Robust.ToStoredDecimal(twin.Correlation) - pattern["correlation"]) / (2m * (1m - pattern["correlation"])),
            $"逐小时的起伏与同由{firm}运维的{plant}{(twin.Lag > 0 ? $"{twin.Lag}小时前" : "同时")}的曲线一致（相关系数{FindPatterns.Format(Robust.ToStoredDecimal(twin.Correlation))}），"
                + $"幅度为其{FindPatterns.Format(Math.Round(Robust.ToStoredDecimal(twin.Scale), 2))}倍"
        );

    private static Twin? FindClosest(Course course, DateTime day, IEnumerable<Curve> others, Pattern pattern)
    {
        var own = new Curve("", course.Factor, course.First, course.Values);
        var (ticks, needed, lags) = (HourlyChanges(own, day, Day), (double)pattern["correlation"], pattern.Count("lag_hours"));
        // A day that is like the one before is a timetable, which plants may share.
        if (
            ticks.Where(double.IsFinite).Distinct().Count() < pattern["distinct"]
            || Robust.Correlation(ticks, HourlyChanges(own, day.AddDays(-1), Day)) > needed * needed
        )
            return null;
        Twin? best = null;
        foreach (var other in others)
        {
            var theirs = HourlyChanges(other, day.AddHours(-lags), Day + lags);
            for (var lag = 0; lag <= lags; lag++)
            {
                var close = Robust.Correlation(ticks, theirs.AsSpan(lags - lag, Day - 1));
                if (close >= needed && close > (best?.Correlation ?? 0) && AgreeInRank(ticks, theirs[(lags - lag)..], pattern))
                    best = FitTwin(own, day, other, lag, close);
            }
        }
        return best;
    }

    private static double[] HourlyChanges(Curve curve, DateTime from, int hours)
    {
        var ticks = new double[hours - 1];
        for (var (at, before) = (0, curve.At(from)); at < ticks.Length; at++)
        {
            var now = curve.At(from.AddHours(at + 1));
            (ticks[at], before) = (now - before, now);
        }
        return ticks;
    }

    // One large common jump, as at a power cut, makes any two days correlate; rank correlation is insensitive to it (Spearman 1904).
    private static bool AgreeInRank(double[] one, double[] other, Pattern pattern)
    {
        var both = one.Zip(other).Where(pair => double.IsFinite(pair.First + pair.Second)).ToList();
        double[] Ranks(Func<(double First, double Second), double> side) => [.. both.Select(pair => (double)both.Count(each => side(each) < side(pair)))];
        return both.Count >= pattern["pairs"]
            && Robust.Correlation(Ranks(pair => pair.First), Ranks(pair => pair.Second)) >= (double)pattern["rank_correlation"];
    }

    private static Twin FitTwin(Curve own, DateTime day, Curve other, int lag, double correlation)
    {
        double[] Values(Curve curve, DateTime from) => [.. Enumerable.Range(0, Day).Select(at => curve.At(from.AddHours(at)))];
        var line = Robust.Regress(Values(own, day), [Values(other, day.AddHours(-lag))], Day, rounds: 1).Slopes;
        return new(day, other, lag, correlation, line[0], line[1]);
    }
}
