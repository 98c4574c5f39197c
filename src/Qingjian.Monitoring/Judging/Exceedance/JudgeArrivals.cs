using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Registry.Contract;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>Judges hours as their values arrive, and again when a value changes or comes late. A day that was already closed is then judged anew, and so are
/// later days whose result depends on it. The position in the list of changes is stored with the verdicts, so no change is missed or processed twice.</summary>
internal sealed class JudgeArrivals(
    IServiceScopeFactory scopes,
    IReadings readings,
    IStations stations,
    JudgingLock judgingLock,
    OwnLanes own,
    TimeProvider clock,
    ILogger<JudgeArrivals> log
) : FollowArrivals(JudgementState.Cursor, TimeSpan.FromMilliseconds(200), judgingLock, scopes, readings, stations, own, clock, log)
{
    private const int ChangesPerBatch = 4_000;

    /// <summary>A minute value is skipped when a later value of the same logger and hour is waiting, so a backfilled hour is judged once and not seven
    /// times.</summary>
    internal override IReadOnlyList<ReadingChange> SelectBatch(IReadOnlyList<ReadingChange> waiting)
    {
        var lastPositions = new Dictionary<(string, long), long>();
        foreach (var change in waiting.Where(change => change.Kind is PeriodKind.Hour or PeriodKind.Minute))
            lastPositions[HourOf(change)] = change.Position;
        return [.. waiting.Where(change => change.Kind != PeriodKind.Minute || lastPositions[HourOf(change)] == change.Position).Take(ChangesPerBatch)];

        static (string, long) HourOf(ReadingChange change) => (change.Mn, change.Time.UtcTicks / TimeSpan.TicksPerHour);
    }

    protected override async Task Work(Arrivals arrivals, IServiceProvider services, CancellationToken ct)
    {
        var changes = arrivals.Changes;
        var lastClosedDay = arrivals.States.TryGetValue(JudgementState.ClosedDay, out var day) ? DateOnly.FromDayNumber((int)day) : DateOnly.MinValue;
        var touched = ListTouchedHours(changes, lastClosedDay);
        await services.GetRequiredService<NoticeFlags>().InspectFlags(touched.Where(each => arrivals.Lanes.ContainsKey(each.OutletId)), ct);
        var wanted = await services.GetRequiredService<LaterDays>().AddLaterDays(touched, changes, lastClosedDay, ct);
        List<UnjudgedDay> unjudged = [];
        var judged = await services.GetRequiredService<JudgeDays>().Judge(wanted.FindAll(each => arrivals.Lanes.ContainsKey(each.OutletId)), unjudged, ct);
        // Noted before the position moves on, so that none is forgotten.
        if (arrivals.Unbound.Count > 0)
            await services.GetRequiredService<NoteUnjudged>().WriteUnbound(arrivals.Unbound, ct);
        var noted = unjudged.Count == 0 ? [] : await services.GetRequiredService<NoteUnjudged>().Write(unjudged, ct);
        await services
            .GetRequiredService<WriteVerdicts>()
            .Write(judged, changes.Any(change => change.Late || change.Revised.Count > 0) ? "数据到达或补传" : "数据到达", arrivals.Positions, ct);
        if (noted.Count > 0)
            await services.GetRequiredService<JudgeWaiting>().OnArrival(noted, ct);
    }

    /// <summary>Which hours of which outlets the changes touch. A minute value counts only where it may alter an hour: one with the hour.</summary>
    internal List<JudgeDays.DayToJudge> ListTouchedHours(IReadOnlyList<ReadingChange> changes, DateOnly lastClosedDay)
    {
        var hours = new Dictionary<(string Outlet, DateOnly Day), HashSet<int>>();
        foreach (var change in changes)
        {
            // A minute of an hour whose mean is not here yet is counted when that comes.
            if (change.Kind is not (PeriodKind.Hour or PeriodKind.Minute or PeriodKind.FiveMinute) || Stations.Find(change.Mn) is not { } station)
                continue;
            var at = BeijingTime.ClockOf(change.Time);
            var day = DateOnly.FromDateTime(at);
            if (change.Kind == PeriodKind.Minute && Clock.GetUtcNow() < BeijingTime.InstantOf(at.Date.AddHours(at.Hour + 1)))
                continue;
            // A furnace temperature alters no hour; of a day that is closed it may alter the count of low slots.
            if (change.Kind == PeriodKind.FiveMinute && day > lastClosedDay)
                continue;
            foreach (var binding in station.Bindings.Where(binding => binding.IsValidOn(day)))
            {
                if (!hours.TryGetValue((binding.OutletId, day), out var list))
                    hours[(binding.OutletId, day)] = list = [];
                if (change.Kind != PeriodKind.FiveMinute)
                    list.Add(at.Hour);
            }
        }
        return
        [
            .. hours.Select(each => new JudgeDays.DayToJudge(each.Key.Outlet, each.Key.Day, each.Value, each.Key.Day <= lastClosedDay) { ByMinutes = true }),
        ];
    }
}
