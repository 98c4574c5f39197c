using Qingjian.Judgement;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Unjudged;

/// <summary>补判: judges the hours that came before their factor, limit or outlet was known, the latest days first. Like all that is judged late they raise
/// an order only within <see cref="JudgementOptions.OrderWithin"/>.</summary>
[Job("补判未判定的数据")]
internal sealed class JudgeWaiting(
    MonitoringDb db,
    FindUnjudged find,
    WaitingRound round,
    NoteUnjudged note,
    TakeFactors take,
    NoticeFlags flags,
    JudgeDays judge,
    WriteVerdicts write,
    JudgingLock judgingLock,
    ISources sources,
    IStations stations,
    Rulebook book,
    LiveSignals live
) : IRecurringJob
{
    /// <summary>How often it looks.</summary>
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(20);

    // Batch sizes. Arriving values wait for at most one batch.
    private const int OutletsAtOnce = 20,
        DaysAtOnce = 31,
        DaysOnArrival = 3;

    public async Task Run(CancellationToken ct)
    {
        var ids = round.PickNext(await db.Set<UnjudgedFactor>().Select(row => row.SubjectId).Distinct().ToListAsync(ct));
        var subjects = await find.ListSubjects(ids, ct);
        if (FindBoundLoggers(subjects) is { Count: > 0 } bound)
        {
            await using var heldLock = await judgingLock.Take(db, ct);
            await HandToOutlets(bound, ct);
            subjects = await find.ListSubjects(ids, ct);
        }
        foreach (var batch in ListReadyIds(await RegisterFactors(subjects, ids, ct)).Chunk(OutletsAtOnce))
        {
            await using var heldLock = await judgingLock.Take(db, ct);
            await Judge(batch, DaysAtOnce, ct);
        }
    }

    /// <summary>Runs under the lock held for the values that arrived: an outlet that lacked only its factors is judged at once.</summary>
    public async Task OnArrival(IReadOnlyCollection<string> outlets, CancellationToken ct)
    {
        foreach (var batch in ListReadyIds(await RegisterFactors(await find.ListSubjects(outlets, ct), outlets, ct)).Chunk(OutletsAtOnce))
            await Judge(batch, DaysOnArrival, ct);
    }

    private async Task<List<UnjudgedSubject>> RegisterFactors(List<UnjudgedSubject> subjects, IReadOnlyCollection<string>? ids, CancellationToken ct) =>
        await take.Register(subjects, confirmed: false, ct) > 0 ? await find.ListSubjects(ids, ct) : subjects;

    private static IEnumerable<string> ListReadyIds(List<UnjudgedSubject> subjects) =>
        subjects.Where(one => one.Factors.Any(each => each.Reason == UnjudgedReason.Waiting)).Select(one => one.Id);

    // Judges the days of each row backwards from its last day, until a day on which the factor still has no limit.
    private async Task Judge(string[] outlets, int maxDays, CancellationToken ct)
    {
        var lastClosedDay = await db.States.AsNoTracking().FirstOrDefaultAsync(state => state.Key == JudgementState.ClosedDay, ct) is { } known
            ? DateOnly.FromDayNumber((int)known.Value)
            : DateOnly.MinValue;
        var duties = new Dictionary<DateOnly, IReadOnlyDictionary<string, OutletDuties>>();
        var days = new HashSet<(string Outlet, DateOnly Day)>();
        var newLastDays = new Dictionary<(string, string), DateOnly>();
        foreach (var row in await QueryRows(outlets).AsNoTracking().ToListAsync(ct))
        {
            var day = row.LastDay;
            for (; day >= row.FirstDay && day > row.LastDay.AddDays(-maxDays); day = day.AddDays(-1))
            {
                if (!duties.TryGetValue(day, out var dayDuties))
                    duties[day] = dayDuties = await sources.DutiesOf(outlets, day, ct);
                if (!dayDuties.TryGetValue(row.SubjectId, out var duty) || OutletLaw.Of(book, duty)?.Judges(row.Code) != true)
                    break;
                days.Add((row.SubjectId, day));
            }
            newLastDays[(row.SubjectId, row.Code)] = day;
        }
        if (days.Count == 0)
            return;
        List<int> hours = [.. Enumerable.Range(0, 24)];
        await flags.InspectFlags(days.Select(each => new JudgeDays.DayToJudge(each.Outlet, each.Day, hours, WholeDay: false)), ct);
        foreach (var day in days.GroupBy(each => each.Day).OrderBy(day => day.Key))
            await write.Write(
                await judge.Judge([.. day.Select(each => new JudgeDays.DayToJudge(each.Outlet, day.Key, hours, day.Key <= lastClosedDay))], ct),
                "登记因子或限值后补判",
                [],
                ct
            );
        foreach (var row in await QueryRows(outlets).ToListAsync(ct))
            Shorten(row, newLastDays.GetValueOrDefault((row.SubjectId, row.Code), row.LastDay));
        await Commit($"补判{days.DistinctBy(each => each.Outlet).Count()}个排放口，共{days.Count}天", ct);
    }

    private List<Station> FindBoundLoggers(List<UnjudgedSubject> subjects)
    {
        var ready = ListReadyIds(subjects).ToHashSet();
        return ready.Count == 0 ? [] : [.. stations.All.Where(station => ready.Contains(station.MonitorId))];
    }

    // The days of a logger that has been bound since become days of its outlet.
    private async Task HandToOutlets(List<Station> loggers, CancellationToken ct)
    {
        foreach (var logger in loggers)
        {
            foreach (var row in await QueryRows([logger.MonitorId]).ToListAsync(ct))
            {
                if (logger.OutletOf(row.Code, row.LastDay) is not { } binding)
                    continue;
                var first = binding.From > row.FirstDay ? binding.From : row.FirstDay;
                note.ExtendDays(await db.Set<UnjudgedFactor>().FindAsync([binding.OutletId, row.Code], ct), binding.OutletId, row.Code, first, row.LastDay);
                var days = $"{JudgementState.BoundLate} {binding.OutletId} {first.DayNumber} {row.LastDay.DayNumber}";
                await db.SavePosition(days, db.Now.ToUnixTimeMilliseconds(), ct);
                Shorten(row, first.AddDays(-1));
            }
            await Commit($"数采仪{logger.Mn}绑定前收到的数据转给排放口", ct);
        }
    }

    private IQueryable<UnjudgedFactor> QueryRows(IReadOnlyCollection<string> subjects) =>
        db.Set<UnjudgedFactor>().Where(row => subjects.Contains(row.SubjectId));

    private void Shorten(UnjudgedFactor row, DateOnly last)
    {
        if (last < row.FirstDay)
            db.Remove(row);
        else if (last < row.LastDay)
            (row.LastDay, row.PastOnly) = (last, row.WaivedBy is not null);
    }

    private async Task Commit(string title, CancellationToken ct)
    {
        await db.RunUnderLock(() => db.Commit(new AuditRecord("verdict.catch-up", "verdict", NewId.Make(), title), ct), ct);
        db.ChangeTracker.Clear();
        live.Raise("verdicts");
    }
}
