using Qingjian.Judgement.Patterns.Scoring;

namespace Qingjian.Judgement.Patterns;

/// <summary>A level that changes with a visit: while officers inspect (P25), or after maintenance (P27). The change is compared with the changes between the
/// same hours of earlier days, so that a plant which starts work at nine is not blamed for an inspection at nine.</summary>
public static class Visits
{
    /// <summary>Code of the jump at an inspection.</summary>
    public const string InspectionCode = "P25";

    private const int Day = 24;

    /// <summary>P25. Records may be entered days later, so the inspections of some days before the first hour count too.</summary>
    /// <param name="factors">The series of the outlet.</param>
    /// <param name="inspections">Arrival and departure of officers, Beijing clock; no departure while the record is open.</param>
    /// <param name="from">First hour that is looked at.</param>
    /// <param name="rule">The settings in force.</param>
    public static IReadOnlyList<PatternHit> FindAtInspections(
        IReadOnlyList<FactorSeries> factors,
        IReadOnlyList<(DateTime From, DateTime? To)> inspections,
        DateTime from,
        PatternRule rule
    )
    {
        if (rule.Find(InspectionCode) is not { } pattern || inspections.Count == 0)
            return [];
        return
        [
            .. from course in Course.Of(factors, rule)
            where course.IsJudged
            from visit in inspections
            where visit.From >= @from.AddDays(-pattern.Count("late_days"))
            // The hour of arrival belongs to the visit only if most of that hour does.
            let start = course.IndexOf(visit.From.AddMinutes(30))
            let hours = Math.Clamp(visit.To is { } left ? course.IndexOf(left.AddMinutes(30)) - start : 0, 2, pattern.Count("hours"))
            let hit = FindLevelChange(course, start, start, start + hours, pattern, $"{visit.From:M月d日H时m分}开始现场检查，检查期间")
            where hit is not null
            select Circumstances.AddTo(hit, course, rule),
        ];
    }

    /// <summary>P27, after hours flagged M and after known work on the devices.</summary>
    public static IReadOnlyList<PatternHit> FindAfterMaintenance(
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
            let visits = ListMaintenanceVisits(series, works).Where(visit => visit.To.AddHours(hours + 1) > @from).ToList()
            where visits.Count > 0
            from course in Course.Of([series], rule)
            from visit in visits
            let end = course.IndexOf(visit.To.AddTicks(-1)) + 1
            let hit = FindLevelChange(course, course.IndexOf(visit.From), end, end + hours, pattern, $"{visit.From:M月d日H时}运维之后")
            where hit is not null && hit.To > @from
            select Circumstances.AddTo(hit, course, rule),
        ];
    }

    /// <summary>The level of the given number of hours before a visit, and the level of the hours compared with them.</summary>
    internal static (double Before, double After) LevelsAround(Course course, int arrival, int from, int until, int hours) =>
        (MedianLevel(course, arrival - hours, arrival), MedianLevel(course, from, until));

    private static double MedianLevel(Course course, int from, int until) =>
        until <= course.Values.Length && Robust.CountKnown(course.Between(from, until)) * 3 >= until - from
            ? Robust.Median(course.Between(from, until))
            : double.NaN;

    // A flag and a mark of the same work are one visit.
    private static List<(DateTime From, DateTime To)> ListMaintenanceVisits(FactorSeries series, IReadOnlyList<KnownWork> works)
    {
        var flagged = FindPatterns
            .FindRuns(series.Hours, 1, hour => hour is { Received: true, Flag: 'M' })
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

    private static PatternHit? FindLevelChange(Course course, int arrival, int from, int until, Pattern pattern, string when)
    {
        var hours = pattern.Count("hours");
        var (before, after) = LevelsAround(course, arrival, from, until, hours);
        if (!course.Differ(before, after, pattern["level_change"]))
            return null;
        var step = course.Resolution();
        double Change((double Before, double After) levels) =>
            (levels.After - levels.Before) * course.PerUnit ?? Math.Log((Math.Max(0, levels.After) + step) / (Math.Max(0, levels.Before) + step));
        double[] earlierChanges =
        [
            .. Enumerable
                .Range(1, pattern.Count("days"))
                .Select(days => Change(LevelsAround(course, arrival - days * Day, from - days * Day, until - days * Day, hours))),
        ];
        if (Robust.CountKnown(earlierChanges) < pattern["least"])
            return null;
        var usual = Robust.Median(earlierChanges);
        var grain = step * course.PerUnit ?? step / (Math.Max(Math.Abs(before), Math.Abs(after)) + step);
        var z = Math.Abs(Change((before, after)) - usual) / Math.Max(Robust.DistanceQuantile(earlierChanges, 0.8, usual) / 1.28, Math.Max(grain, 0.02));
        return z >= (double)pattern["z"]
            ? course.BuildHit(
                pattern,
                arrival,
                until,
                z,
                pattern["z"],
                $"{when}水平由{course.Format(before)}{(after > before ? "升" : "降")}到{course.Format(after)}；此前{Robust.CountKnown(earlierChanges)}天的同一时段通常没有这样的变化",
                // Values that rise while officers watch were too low before, so neither side is harmless there.
                pattern.Code == InspectionCode
                    ? null
                    : after < before
            )
            : null;
    }
}
