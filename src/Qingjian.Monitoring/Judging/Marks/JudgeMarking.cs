using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Marks;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Monitoring.Judging.Exceedance;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>标记超时: judges whether the gaps of a day were marked and its marks made in time, once the time limit is over. The same data and marks always give the
/// same result.</summary>
internal sealed class JudgeMarking(MonitoringDb db, Rulebook book, GatherHours gather, IReadings readings, ReadOutages outages)
{
    /// <summary>An outlet that has sent nothing for so many days is not connected: no gap of a day is looked for.</summary>
    public const int ConnectedDays = 7;

    /// <summary>Loads the marks of some outlets for a day in one query, and returns a function that judges one outlet.</summary>
    public async Task<Func<OutletLaw, IReadOnlyDictionary<string, List<HourValue>>, IReadOnlyList<Verdict>>> LoadDayJudge(
        IReadOnlyCollection<string> outlets,
        DateOnly day,
        CancellationToken ct
    )
    {
        var (from, to) = (BeijingTime.StartOf(day), BeijingTime.StartOf(day.AddDays(1)));
        var marks = (
            await db
                .Marks.AsNoTracking()
                .Where(mark =>
                    outlets.Contains(mark.OutletId)
                    && (mark.State == MarkState.Standing || mark.State == MarkState.Waiting)
                    && mark.FromAt < to
                    && mark.ToAt > from
                )
                .ToListAsync(ct)
        ).ToLookup(mark => mark.OutletId);
        var excused = await outages.LoadExcusedHours(ct);
        return (law, hours) => JudgeDay(law, hours, marks[law.Duties.Outlet.Id], excused);
    }

    private IReadOnlyList<Verdict> JudgeDay(OutletLaw law, IReadOnlyDictionary<string, List<HourValue>> hours, IEnumerable<Mark> marks, ExcusedHours excused)
    {
        var (outlet, day) = (law.Duties.Outlet.Id, law.Duties.Day);
        if (
            book.MarksOn([.. law.Duties.Standards.Select(standard => standard.StandardNo)], day) is not { } catalogue
            || BeijingTime.ClockOf(db.Now) <= catalogue.DueFor(day)
        )
            return [];
        // Hours missing from an imported export file are not gaps of the plant.
        var gaps = hours.Values.Any(list => list.Exists(hour => hour.File is null)) || IsConnected(outlet, day) ? FindGaps(law, hours, excused) : [];
        var timed = marks.Select(mark => new TimedMark(
            mark.Name,
            BeijingTime.ClockOf(mark.FromAt),
            BeijingTime.ClockOf(mark.ToAt),
            BeijingTime.ClockOf(mark.MadeAt),
            mark.Factors
        ));
        return MarkVerdict.BuildVerdicts(outlet, MarkTimeliness.Evaluate(day, gaps, timed, catalogue), catalogue.Rule);
    }

    private bool IsConnected(string outlet, DateOnly day) =>
        gather
            .ListStations(outlet, day)
            .Any(station =>
                readings.FindLatest(station.Mn, PeriodKind.Hour, BeijingTime.StartOf(day.AddDays(-ConnectedDays)), BeijingTime.StartOf(day.AddDays(1)))
                    is not null
            );

    private static IEnumerable<MarkGap> FindGaps(OutletLaw law, IReadOnlyDictionary<string, List<HourValue>> hours, ExcusedHours excused)
    {
        var midnight = law.Duties.Day.ToDateTime(TimeOnly.MinValue);
        var hoursByFactor = law.Factors.ToDictionary(
            factor => factor.Code,
            factor => (hours.GetValueOrDefault(factor.Code) ?? []).Where(hour => !hour.IsDayMean).ToDictionary(hour => hour.Start)
        );
        for (var hour = midnight; hour < midnight.AddDays(1); hour = hour.AddHours(1))
            if (
                law
                    .Factors.Where(factor => NeedsMark(hoursByFactor[factor.Code].GetValueOrDefault(hour), law.Rules.Validity))
                    .Where(factor => hoursByFactor[factor.Code].ContainsKey(hour) || !excused.IsExcused(law.Duties.Outlet.Id, factor.Code, hour))
                    .Select(factor => factor.Code)
                    .ToList() is
                { Count: > 0 } factors
            )
                yield return new(hour, factors);
    }

    private static bool NeedsMark(HourValue? hour, ValidityRule rule) =>
        hour switch
        {
            null => true,
            { Manual: not null } or { FlagDoubt: not null } => false,
            { Flag: var flag } when MarkTimeliness.SelfMarkingFlags.Contains(flag, StringComparison.Ordinal) => false,
            { Avg: null, ZsAvg: null } => true,
            _ => !rule.ValidFlags.Contains(hour.Flag.ToString()) || (hour.ValidMinutes < rule.HourValidMinutes && !hour.MinutesInDoubt),
        };
}
