using Qingjian.Judgement;
using Qingjian.Judgement.Transmission;
using Qingjian.Monitoring.Ingestion.Outages;

namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>传输有效率日结: counts each day when the time to mark it is over, and counts a closed day anew when late data, a mark or a review touches it. The earlier
/// count is kept.</summary>
[Job("传输有效率日结")]
internal sealed class CloseTransmission(
    MonitoringDb db,
    CountDays count,
    TouchedDays touched,
    OutageRecounts recounts,
    Rulebook book,
    LiveSignals live,
    TimeProvider clock
) : IRecurringJob
{
    private const string Name = "transmission";

    /// <summary>Last closed day, as a day number.</summary>
    public static readonly string ClosedDayKey = TouchedDays.ClosedKey(Name);

    /// <summary>First day on which the program was receiving data.</summary>
    public static readonly string FirstDayKey = TouchedDays.FirstKey(Name);

    public async Task Run(CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var last = LastToClose(now, book);
        var changes = await touched.FindTouched(Name, last, ct);
        foreach (var (day, outlets) in changes.Days.OrderBy(each => each.Key))
            await StoreCounts(await count.CountDay(day, outlets, changes.First, now: null, ct), $"{day:yyyy-MM-dd}", "补传、更正或标记后重新统计", ct);
        await recounts.ProcessDue(RecountSubject.Rates, days => RecountAfterOutage(days, changes.First, ct), ct);
        var closed = changes.Closed;
        for (var day = closed.AddDays(1); day <= last; day = day.AddDays(1))
        {
            await StoreCounts(await count.CountDay(day, only: null, changes.First, now: null, ct), $"{day:yyyy-MM-dd}", "日结", ct);
            closed = day;
        }
        await touched.SaveProgress(Name, changes with { Closed = closed }, now, ct);
    }

    // An outage changes nothing for an outlet whose hours all came in time.
    private async Task RecountAfterOutage(List<DateOnly> days, DateOnly since, CancellationToken ct)
    {
        foreach (var day in days)
        {
            var outlets = await db
                .DayTransmissions.Where(row => row.Day == day && row.SupersededAt == null && ((row.ReceivedThen ?? row.Received) < row.Due || row.TakenOut > 0))
                .Select(row => row.OutletId)
                .ToListAsync(ct);
            if (outlets.Count > 0)
                await StoreCounts(await count.CountDay(day, outlets, since, now: null, ct), $"{day:yyyy-MM-dd}", "按平台中断记录重新统计", ct);
        }
    }

    /// <summary>The last day for which the deadline for data to arrive and be marked has passed.</summary>
    internal static DateOnly LastToClose(DateTimeOffset now, Rulebook book)
    {
        var today = BeijingTime.DayOf(now);
        var yesterday = today.AddDays(-1);
        var hour = book.TransmissionOn(yesterday)?.InTimeHour ?? 2;
        return BeijingTime.ClockOf(now).Hour >= hour ? yesterday : yesterday.AddDays(-1);
    }

    private async Task StoreCounts(List<CountedDay> days, string day, string why, CancellationToken ct)
    {
        if (days.Count == 0)
            return;
        var countedDay = days[0].Day;
        var ids = days.ConvertAll(each => each.Duties.Outlet.Id);
        var storedRows = await db
            .DayTransmissions.Where(row => row.Day == countedDay && row.SupersededAt == null && ids.Contains(row.OutletId))
            .ToDictionaryAsync(row => row.OutletId, ct);
        var changed = 0;
        foreach (var row in days.Select(each => Row(each, why)))
        {
            if (storedRows.TryGetValue(row.OutletId, out var before))
            {
                if (before.SameAs(row))
                    continue;
                before.SupersededAt = db.Now;
            }
            db.DayTransmissions.Add(row);
            changed++;
        }
        if (changed > 0)
        {
            await db.Commit(new AuditRecord("transmission.count", "day", day, $"{day} 传输有效率{why}：{changed}个排放口"), ct);
            live.Raise("transmission");
        }
        db.ChangeTracker.Clear();
    }

    private DayTransmission Row(CountedDay counted, string why)
    {
        var total = counted.Factors.Aggregate(default(TransmissionCount), (sum, each) => sum + each.Completed);
        var inTimeCount = counted.Factors.All(each => each.InTime is not null)
            ? counted.Factors.Aggregate(default(TransmissionCount), (sum, each) => sum + each.InTime!.Value)
            : (TransmissionCount?)null;
        return new DayTransmission
        {
            Id = NewId.Make(),
            Day = counted.Day,
            OutletId = counted.Duties.Outlet.Id,
            EnterpriseId = counted.Duties.Outlet.EnterpriseId,
            Division = counted.Duties.Outlet.Division,
            Mn = counted.Mn,
            Due = (int)total.Due,
            Received = (int)total.Received,
            Valid = (int)total.Valid,
            DueThen = (int?)inTimeCount?.Due,
            ReceivedThen = (int?)inTimeCount?.Received,
            ValidThen = (int?)inTimeCount?.Valid,
            TakenOut = counted.Factors.Sum(each => each.TakenOut),
            Excused = counted.Factors.Sum(each => each.Letters.Count(letter => letter == DueCell.Outage.Letter)),
            Cells = DayTransmission.FormatCells(counted.Factors),
            Rule = counted.Rule.Rule.Digest,
            CountedAt = db.Now,
            Why = why,
        };
    }
}
