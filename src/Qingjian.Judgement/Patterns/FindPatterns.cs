using Qingjian.Judgement.Patterns.LearnedModels;
using Qingjian.Judgement.Patterns.Scoring;

namespace Qingjian.Judgement.Patterns;

/// <summary>Looks for anomaly patterns and faults of data in the hours of one outlet. Same hours, same hits, whatever the order of arrival.</summary>
public static class FindPatterns
{
    /// <summary>All hits of all factors, in order of check and time. A check that the rule in force does not know is not made.</summary>
    /// <param name="factors">The factors of one outlet over the same hours, history included.</param>
    /// <param name="from">Hits that end before this hour are history and are left out.</param>
    /// <param name="rule">The settings in force.</param>
    public static IReadOnlyList<PatternHit> FindHits(IReadOnlyList<FactorSeries> factors, DateTime from, PatternRule rule)
    {
        var stopped = Standstill.FindHours(factors, rule);
        var (courses, witnesses) = (Course.Of(factors, rule, stopped), new Witnesses(factors, stopped, rule));
        var hits = courses.SelectMany(course =>
            Level
                .FindHits(course, from, rule)
                .Concat(Spread.FindHits(course, from, rule))
                .Concat(Calibrations.FindHits(course.Series, rule))
                .Concat(RelatedValues.FindHits(TrimBefore(course.Series, from.Date), rule))
                .Concat(Copies.FindHits(course.Series, from, rule))
                .Concat(Nights.FindHits(course.Series, rule))
                .Concat(DataFaults.FindHits(course.Series, from, rule))
                .Concat(DataStretches.FindHits(course.Series, from, rule))
        );
        return
        [
            .. hits.Concat(JointPatterns.FindHits(factors, from, rule))
                .Concat(RoomTemperature.FindHits(courses, from, rule))
                .Concat(LearnedPatterns.FindHits(courses, from, rule))
                .Where(hit => hit.To > from)
                .Select(hit => Circumstances.AddTo(hit, courses.Find(course => course.Factor == hit.Factor), rule))
                .Select(hit => hit with { Doubt = witnesses.FindDoubt(hit) })
                .OrderBy(hit => hit.Code, StringComparer.Ordinal)
                .ThenBy(hit => hit.Factor, StringComparer.Ordinal)
                .ThenBy(hit => hit.From),
        ];
    }

    /// <summary>Faults of a line or a plant show in every factor at once: where several factors have the same fault over the same hours it is one
    /// hit.</summary>
    public static IReadOnlyList<PatternHit> MergeAcrossFactors(IReadOnlyList<PatternHit> hits) =>
        [
            .. MergeLateDataHits([.. hits.Where(hit => hit.Code == LateDataCode)]),
            .. Copies.MergeAcrossFactors([.. hits.Where(hit => hit.Code == Copies.Code)]),
            .. hits.Where(hit => hit.Code is not (LateDataCode or Copies.Code))
                .GroupBy(hit => (hit.Code, hit.From, hit.To))
                .SelectMany(
                    IEnumerable<PatternHit> (same) =>
                        same.Count() < 3 || same.Key.Code is not ("D04" or "D06" or "D07" or "D08" or "D18" or "D22" or "D23" or "D25" or "P10")
                            ? same
                            : [same.MaxBy(hit => hit.Score)! with { Factor = "", Say = $"{same.MaxBy(hit => hit.Score)!.Say}（{same.Count()}个因子）" }]
                ),
        ];

    private const string LateDataCode = "D02";

    // A restored connection fills many gaps of all factors at once: that is one incident, and the most delayed value shows how bad it was.
    private static List<PatternHit> MergeLateDataHits(List<PatternHit> late)
    {
        if (late.Count < 2)
            return late;
        var (worst, factors) = (late.MaxBy(hit => hit.Statistic)!, late.Select(hit => hit.Factor).Distinct().Count());
        return
        [
            worst with
            {
                Factor = factors > 1 ? "" : worst.Factor,
                From = late.Min(hit => hit.From),
                To = late.Max(hit => hit.To),
                Say = $"{factors}个因子的{late.Select(hit => (hit.From, hit.To)).Distinct().Count()}段缺数事后补传，其中{worst.Say}",
            },
        ];
    }

    /// <summary>Merges touching hits of the same check and factor into one hit with the highest of their scores.</summary>
    public static List<PatternHit> MergeTouching(IEnumerable<PatternHit> hits)
    {
        var joined = new List<PatternHit>();
        foreach (var hit in hits.OrderBy(hit => hit.Code, StringComparer.Ordinal).ThenBy(hit => hit.Factor, StringComparer.Ordinal).ThenBy(hit => hit.From))
            if (joined is [.., var last] && (last.Code, last.Factor) == (hit.Code, hit.Factor) && hit.From <= last.To)
                joined[^1] = (hit.Score >= last.Score ? hit : last) with { From = last.From, To = hit.To > last.To ? hit.To : last.To };
            else
                joined.Add(hit);
        return joined;
    }

    /// <summary>Index of the first hour at or after a moment.</summary>
    internal static int FirstIndexFrom(FactorSeries series, DateTime from)
    {
        var at = series.Hours.Count;
        while (at > 0 && series.Hours[at - 1].Start >= from)
            at--;
        return at;
    }

    /// <summary>The hours from a moment on, for checks that need no more of the history.</summary>
    internal static FactorSeries TrimBefore(FactorSeries series, DateTime from) => series with { Hours = [.. series.Hours.Skip(FirstIndexFrom(series, from))] };

    /// <summary>Stretches of successive hours that fulfil a condition, at least so long.</summary>
    internal static IEnumerable<(int From, int Count)> FindRuns(IReadOnlyList<SeriesHour> hours, int min, Func<SeriesHour, bool> wanted)
    {
        var from = -1;
        for (var at = 0; at <= hours.Count; at++)
        {
            var goesOn = at < hours.Count && wanted(hours[at]) && (from < 0 || hours[at].Start == hours[at - 1].Start.AddHours(1));
            if (goesOn && from < 0)
                from = at;
            if (goesOn || from < 0)
                continue;
            if (at - from >= min)
                yield return (from, at - from);
            // A gap in time may begin the next run at once.
            from = at < hours.Count && wanted(hours[at]) ? at : -1;
        }
    }

    internal static PatternHit Hit(
        Pattern pattern,
        FactorSeries series,
        int from,
        int count,
        decimal statistic,
        decimal threshold,
        decimal score,
        string say
    ) => Hit(pattern, series.Factor, series.Hours[from].Start, series.Hours[from + count - 1].Start.AddHours(1), statistic, threshold, score, say);

    internal static PatternHit Hit(
        Pattern pattern,
        string factor,
        DateTime from,
        DateTime to,
        decimal statistic,
        decimal threshold,
        decimal score,
        string say
    ) => new(pattern.Code, factor, from, to, statistic, threshold, Math.Clamp(score, 0m, 1m), say);

    internal static decimal Median(List<decimal> values)
    {
        values.Sort();
        var middle = values.Count / 2;
        return values.Count % 2 == 1 ? values[middle] : (values[middle - 1] + values[middle]) / 2m;
    }

    internal static string Format(decimal value, int decimals = 4) => VerdictJson.FormatNumber(Math.Round(value, decimals, MidpointRounding.ToEven));

    internal static string Percent(decimal share) => $"{VerdictJson.FormatNumber(Math.Round(share * 100m, 1, MidpointRounding.ToEven))}%";
}
