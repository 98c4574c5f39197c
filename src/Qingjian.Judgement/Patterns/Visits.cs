using Qingjian.Judgement.Patterns.Scoring;

namespace Qingjian.Judgement.Patterns;

/// <summary>A level that changes with a visit: while officers inspect (P25), or after maintenance (P27). The change is compared with the changes between the
/// same hours of earlier days, so that a plant which starts work at nine is not blamed for an inspection at nine.</summary>
public static class Visits
{
    /// <summary>Code of the jump at an inspection.</summary>
    public const string Inspected = "P25";

    private const int Day = 24;

    /// <summary>P25. Records may be entered days later, so the inspections of some days before the first hour count too.</summary>
    /// <param name="factors">The series of the outlet.</param>
    /// <param name="inspections">Arrival and departure of officers, Beijing clock; no departure while the record is open.</param>
    /// <param name="from">First hour that is looked at.</param>
    /// <param name="rule">The settings in force.</param>
    public static IReadOnlyList<PatternHit> AtInspections(
        IReadOnlyList<FactorSeries> factors,
        IReadOnlyList<(DateTime From, DateTime? To)> inspections,
        DateTime from,
        PatternRule rule
    )
    {
        if (rule.Find(Inspected) is not { } pattern || inspections.Count == 0)
            return [];
        return
        [
            .. from course in Course.Of(factors, rule)
            where course.IsJudged
            from visit in inspections
            where visit.From >= @from.AddDays(-pattern.Count("late_days"))
            // The hour of arrival belongs to the visit only if most of that hour does.
            let start = course.At(visit.From.AddMinutes(30))
            let hours = Math.Clamp(visit.To is { } left ? course.At(left.AddMinutes(30)) - start : 0, 2, pattern.Count("hours"))
            let hit = Changed(course, start, start, start + hours, pattern, $"{visit.From:M月d日H时m分}开始现场检查，检查期间")
            where hit is not null
            select Circumstances.Of(hit, course, rule),
        ];
    }

    /// <summary>P27, after hours flagged M and after known work on the devices.</summary>
    public static IReadOnlyList<PatternHit> AfterMaintenance(
        IReadOnlyList<FactorSeries> factors,
        IReadOnlyList<KnownWork> works,
        DateTime from,
        PatternRule rule
    )
    {
        if (rule.Find("P27") is not { } pattern)
            return [];
        var hours = pattern.Count("hours");
        return
        [
            .. from series in factors
            where !Course.IsCondition(series.Factor)
            let visits = Maintained(series, works).Where(visit => visit.To.AddHours(hours + 1) > @from).ToList()
            where visits.Count > 0
            from course in Course.Of([series], rule)
            from visit in visits
            let end = course.At(visit.To.AddTicks(-1)) + 1
            let hit = Changed(course, course.At(visit.From), end, end + hours, pattern, $"{visit.From:M月d日H时}运维之后")
            where hit is not null && hit.To > @from
            select Circumstances.Of(hit, course, rule),
        ];
    }

    /// <summary>The level of the given number of hours before a visit, and the level of the hours compared with them.</summary>
    internal static (double Before, double After) Levels(Course course, int came, int from, int until, int hours) =>
        (Level(course, came - hours, came), Level(course, from, until));

    private static double Level(Course course, int from, int until) =>
        until <= course.Values.Length && Robust.Known(course.Between(from, until)) * 3 >= until - from
            ? Robust.Median(course.Between(from, until))
            : double.NaN;

    // A flag and a mark of the same work are one visit.
    private static List<(DateTime From, DateTime To)> Maintained(FactorSeries series, IReadOnlyList<KnownWork> works)
    {
        var flagged = FindPatterns
            .Runs(series.Hours, 1, hour => hour is { Received: true, Flag: 'M' })
            .Select(run => (From: series.Hours[run.From].Start, To: series.Hours[run.From].Start.AddHours(run.Count)));
        var marked = works.Where(work => work.Factors.Count == 0 || work.Factors.Contains(series.Factor)).Select(work => (work.From, work.To));
        var visits = new List<(DateTime From, DateTime To)>();
        foreach (var visit in flagged.Concat(marked).Order())
            if (visits is [.., var last] && visit.From <= last.To)
                visits[^1] = (last.From, visit.To > last.To ? visit.To : last.To);
            else
                visits.Add(visit);
        return visits;
    }

    private static PatternHit? Changed(Course course, int came, int from, int until, Pattern pattern, string when)
    {
        var hours = pattern.Count("hours");
        var (before, after) = Levels(course, came, from, until, hours);
        if (!course.Differ(before, after, pattern["level_change"]))
            return null;
        var step = course.Resolution();
        double Change((double Before, double After) levels) =>
            (levels.After - levels.Before) * course.PerUnit ?? Math.Log((Math.Max(0, levels.After) + step) / (Math.Max(0, levels.Before) + step));
        double[] others =
        [
            .. Enumerable
                .Range(1, pattern.Count("days"))
                .Select(days => Change(Levels(course, came - days * Day, from - days * Day, until - days * Day, hours))),
        ];
        if (Robust.Known(others) < pattern["least"])
            return null;
        var usual = Robust.Median(others);
        var grain = step * course.PerUnit ?? step / (Math.Max(Math.Abs(before), Math.Abs(after)) + step);
        var z = Math.Abs(Change((before, after)) - usual) / Math.Max(Robust.Within(others, 0.8, usual) / 1.28, Math.Max(grain, 0.02));
        return z >= (double)pattern["z"]
            ? course.Hit(
                pattern,
                came,
                until,
                z,
                pattern["z"],
                $"{when}水平由{course.Show(before)}{(after > before ? "升" : "降")}到{course.Show(after)}；此前{Robust.Known(others)}天的同一时段通常没有这样的变化",
                // Values that rise while officers watch were too low before, so neither side is harmless there.
                pattern.Code == Inspected
                    ? null
                    : after < before
            )
            : null;
    }
}
