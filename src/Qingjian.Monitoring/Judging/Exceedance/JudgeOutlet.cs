using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Limits;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>A row of verdicts as judged now.</summary>
/// <param name="Row">Its packed form.</param>
/// <param name="Verdicts">The verdicts themselves, in the order of the row.</param>
/// <param name="Digests">The digest of each verdict, calculated once because every user of the verdict needs it.</param>
/// <param name="Law">The law of the outlet and day.</param>
internal sealed record JudgedNow(JudgedRow Row, IReadOnlyList<Verdict> Verdicts, IReadOnlyList<string> Digests, OutletLaw Law)
{
    /// <summary>Packs the verdicts of an hour or a day.</summary>
    /// <param name="law">The law of the outlet and day.</param>
    /// <param name="period">Hour or day.</param>
    /// <param name="start">Beginning, Beijing clock.</param>
    /// <param name="verdicts">Hours: with their valid minutes (null: unknown). Days: with their valid hours.</param>
    public static JudgedNow Of(OutletLaw law, LimitPeriod period, DateTime start, IReadOnlyList<(Verdict Verdict, int? Count)> verdicts)
    {
        var digests = verdicts.Select(each => each.Verdict.ComputeDigest()).ToList();
        return new(JudgedRow.Of(law.Duties.Outlet.Id, period, start, verdicts, digests), [.. verdicts.Select(each => each.Verdict)], digests, law);
    }
}

/// <summary>Judges the hours and the day of one outlet. Given the same readings, marks and rules it gives the same bytes.</summary>
internal static class JudgeOutlet
{
    /// <summary>Judges each hour that has values, with all its factors in one row.</summary>
    public static IEnumerable<JudgedNow> JudgeHours(OutletLaw law, IReadOnlyDictionary<string, List<HourValue>> hours)
    {
        foreach (var group in ExcludeDayMeans(hours).GroupBy(hour => hour.Start).OrderBy(group => group.Key))
        {
            yield return JudgedNow.Of(
                law,
                LimitPeriod.Hour,
                group.Key,
                [
                    .. group
                        .OrderBy(hour => hour.Pollutant, StringComparer.Ordinal)
                        .Select(hour => (Judge.Hour(law.Duties.Outlet.Id, hour, law.Rules), hour.ValidMinutes)),
                ]
            );
        }
    }

    /// <summary>The result of every hour and of the day, without the explanatory text, for judging years of data again.</summary>
    public static Dictionary<(LimitPeriod Period, DateTime Start, string Factor), Brief> JudgeBriefly(
        OutletLaw law,
        IReadOnlyDictionary<string, List<HourValue>> hours
    )
    {
        var briefs = new Dictionary<(LimitPeriod, DateTime, string), Brief>();
        foreach (var hour in ExcludeDayMeans(hours))
            briefs[(LimitPeriod.Hour, hour.Start, hour.Pollutant)] = Judge.BriefHour(hour, law.Rules);
        foreach (var factor in ListDayFactors(law))
            briefs[(LimitPeriod.Day, law.Duties.Day.ToDateTime(TimeOnly.MinValue), factor)] = Judge.BriefDay(BuildDayValue(law, hours, factor), law.Rules);
        return briefs;
    }

    /// <summary>Judges the day for the factors that have a day limit. Returns null when there is nothing to judge, unless a row of the day is already stored:
    /// then it returns an empty row.</summary>
    /// <param name="law">The law of the outlet and day.</param>
    /// <param name="hours">Hours by factor.</param>
    /// <param name="isStored">A row of the day is stored.</param>
    /// <param name="otherVerdicts">The day's verdicts besides those on its factors: on the outlet's furnace and on its marking.</param>
    public static JudgedNow? JudgeDay(OutletLaw law, IReadOnlyDictionary<string, List<HourValue>> hours, bool isStored, IReadOnlyList<Verdict> otherVerdicts)
    {
        var verdicts = ListDayFactors(law)
            .Select(factor => Judge.Day(law.Duties.Outlet.Id, BuildDayValue(law, hours, factor), law.Rules))
            .Concat(otherVerdicts)
            .ToList();
        if (verdicts.Count == 0 && !isStored)
            return null;
        return JudgedNow.Of(law, LimitPeriod.Day, law.Duties.Day.ToDateTime(TimeOnly.MinValue), [.. verdicts.Select(verdict => (verdict, verdict.ValidHours))]);
    }

    public static IEnumerable<HourValue> ExcludeDayMeans(IReadOnlyDictionary<string, List<HourValue>> hours) =>
        hours.Values.SelectMany(list => list).Where(hour => !hour.IsDayMean);

    public static IEnumerable<string> ListDayFactors(OutletLaw law) =>
        law
            .Factors.Select(factor => factor.Code)
            .Order(StringComparer.Ordinal)
            .Where(factor => law.Rules.Limits.ListFor(factor, LimitPeriod.Day).Any(limit => !limit.ManualOnly));

    public static DayValue BuildDayValue(OutletLaw law, IReadOnlyDictionary<string, List<HourValue>> hours, string factor) =>
        new(factor, law.Duties.Day, hours.GetValueOrDefault(factor) ?? []);
}
