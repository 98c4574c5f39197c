using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Unjudged;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Importing;

/// <summary>Judges the hours and days of imported files in the same way as those of packets, and withdraws the verdicts on undone imports. It works in rounds
/// of a few hundred outlet-days, between which the values of loggers get their turn.</summary>
[Job("判定导入的监测数据")]
internal sealed class JudgeImports(
    MonitoringDb db,
    GatewayDb gateway,
    ImportedReadings imported,
    JudgeDays judge,
    WriteVerdicts write,
    NoteUnjudged note,
    GatherHours gather,
    DamagedHours damaged,
    JudgingLock judgingLock,
    IOptions<JudgementOptions> options,
    LiveSignals live
) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(3);

    private const int DaysAtOnce = 200;

    // By then the daily counts have closed the day before.
    private static readonly TimeSpan AfterMidnight = TimeSpan.FromHours(3);

    public async Task Run(CancellationToken ct)
    {
        while (await RunRound(ct))
            live.Raise("imports");
    }

    private async Task<bool> RunRound(CancellationToken ct)
    {
        var now = gateway.Now;
        var due = gateway.ImportedSpans.Where(span => span.DueAt <= now);
        if (await due.MinAsync(span => span.NextDay, ct) is not { } first)
            return false;
        var spans = await due.Where(span => span.NextDay == first).OrderBy(span => span.OutletId).ThenBy(span => span.Rank).Take(DaysAtOnce).ToListAsync(ct);
        if (spans.Count == 0)
            return true;
        var until = first.AddDays(DaysAtOnce / spans.Count);
        var (from, to, outlets) = (BeijingTime.StartOf(first), BeijingTime.StartOf(until), spans.Select(span => span.OutletId).Distinct().ToList());
        var spanOf = spans.ToDictionary(span => (span.OutletId, span.Rank));
        var periods = await gateway
            .ImportedRows.Where(row =>
                outlets.Contains(row.OutletId) && (row.Kind == PeriodKind.Hour || row.Kind == PeriodKind.Day) && row.Time >= from && row.Time < to
            )
            .Select(row => new
            {
                row.OutletId,
                row.Rank,
                row.Kind,
                row.Time,
            })
            .ToListAsync(ct);
        // Outlets that were never judged have no verdicts to withdraw.
        var judgedOutlets = await gateway
            .ImportedSpans.Where(span => outlets.Contains(span.OutletId) && span.Judged && span.LastDay >= first && span.FirstDay < until)
            .Select(span => span.OutletId)
            .ToHashSetAsync(ct);
        var days = periods
            .Where(row => spanOf.ContainsKey((row.OutletId, row.Rank)) && judgedOutlets.Contains(row.OutletId))
            .GroupBy(row => (row.OutletId, Day: BeijingTime.DayOf(row.Time)))
            .Select(day => new JudgeDays.DayToJudge(
                day.Key.OutletId,
                day.Key.Day,
                day.Where(row => row.Kind == PeriodKind.Hour).Select(row => BeijingTime.ClockOf(row.Time).Hour).ToHashSet(),
                IsOver(day.Key.OutletId, day.Key.Day, now)
            ))
            .ToList();
        await Judge(days, spans.Exists(span => span.Undone) ? await imported.LoadJudged(outlets, from, to, ct) : null, ct);
        foreach (var span in spans)
            await AdvanceSpan(span, until, now, judgedOutlets.Contains(span.OutletId), ct);
        await gateway.Commit(
            new AuditRecord("import.judge", "import", spans[0].ImportId, $"判定导入的监测数据：{first:yyyy-MM-dd}起，{outlets.Count}个排放口"),
            ct
        );
        gateway.ChangeTracker.Clear();
        return true;
    }

    // The last hours of a logger come a little late.
    private bool IsOver(string outletId, DateOnly day, DateTimeOffset now) =>
        day < BeijingTime.DayOf(now - (gather.ListStations(outletId, day).Count > 0 ? options.Value.CloseDayAfter : TimeSpan.Zero));

    /// <param name="remainingReadings">Where an import was taken back, the imported values that still stand; else null.</param>
    private async Task Judge(List<JudgeDays.DayToJudge> days, ILookup<string, Contract.Reading>? remainingReadings, CancellationToken ct)
    {
        if (days.Count == 0)
            return;
        await using var heldLock = await judgingLock.Take(db, ct);
        var unjudged = new List<UnjudgedDay>();
        var newVerdicts = await judge.Judge(days, unjudged, ct);
        var gone = remainingReadings is null ? [] : await FindWithoutValues(days, remainingReadings, ct);
        var places = gone.Select(row => (row.OutletId, row.Period, row.Slot)).ToHashSet();
        var emptyDays = remainingReadings is null ? [] : days.Where(day => IsEmpty(day, remainingReadings)).Select(day => (day.OutletId, day.Day)).ToHashSet();
        newVerdicts.RemoveAll(each =>
            places.Contains((each.Row.OutletId, each.Row.Period, each.Row.Slot))
            || emptyDays.Contains((each.Row.OutletId, DateOnly.FromDateTime(each.Row.Start)))
        );
        await write.Write(newVerdicts, remainingReadings is null ? "导入数据后判定" : "撤销导入后重新判定", [], ct);
        await write.Withdraw(gone, "导入已撤销", ct);
        await note.Write(unjudged, ct);
    }

    // Stored verdicts of which no factor has a value any more, from a file or from a logger.
    private async Task<List<JudgedRow>> FindWithoutValues(
        List<JudgeDays.DayToJudge> days,
        ILookup<string, Contract.Reading> remainingReadings,
        CancellationToken ct
    )
    {
        var (rows, gone) = (new JudgedRows(db), new List<JudgedRow>());
        foreach (var day in days)
        {
            var midnight = day.Day.ToDateTime(TimeOnly.MinValue);
            var (first, daySlot) = (JudgedRow.SlotOf(LimitPeriod.Hour, midnight), JudgedRow.SlotOf(LimitPeriod.Day, midnight));
            var standing = remainingReadings[day.OutletId]
                .Where(each => each.Kind == PeriodKind.Hour && BeijingTime.DayOf(each.Time) == day.Day)
                .ToDictionary(each => BeijingTime.ClockOf(each.Time));
            foreach (
                var row in (await rows.Read(LimitPeriod.Hour, [day.OutletId], first, first + 23, ct)).Values.Where(row => day.Hours.Contains(row.Start.Hour))
            )
                if (
                    damaged.ReadOrNull(() => gather.ListSentCodes(day.OutletId, day.Day, row.Start.Hour, row.Start.Hour + 1)) is { } sent
                    && row.Factors.All(each => !sent.Contains(each.Factor) && standing.GetValueOrDefault(row.Start)?.Find(each.Factor) is null)
                )
                    gone.Add(row);
            if (IsEmpty(day, remainingReadings))
                gone.AddRange((await rows.Read(LimitPeriod.Day, [day.OutletId], daySlot, daySlot, ct)).Values);
        }
        return gone;
    }

    private bool IsEmpty(JudgeDays.DayToJudge day, ILookup<string, Contract.Reading> remainingReadings) =>
        remainingReadings[day.OutletId].All(each => BeijingTime.DayOf(each.Time) != day.Day)
        && damaged.ReadOrNull(() => gather.ListSentCodes(day.OutletId, day.Day, 0, 24)) is { Count: 0 };

    private async Task AdvanceSpan(ImportedSpan span, DateOnly until, DateTimeOffset now, bool judged, CancellationToken ct)
    {
        if (until <= span.LastDay)
        {
            span.NextDay = until;
            return;
        }
        // Nothing else closes the day of an outlet without a logger, so the last one is looked at again when it is over.
        var recheckAt = BeijingTime.StartOf(span.LastDay.AddDays(1)) + AfterMidnight;
        (span.NextDay, span.DueAt) = now < recheckAt && !span.Undone ? (span.LastDay, recheckAt) : ((DateOnly?)null, (DateTimeOffset?)null);
        span.JudgedAt = judged || span.Judged ? gateway.Now : span.JudgedAt;
        if (!span.Undone)
            return;
        var (from, to) = (BeijingTime.StartOf(span.FirstDay), BeijingTime.StartOf(span.LastDay.AddDays(1)));
        foreach (var kind in new[] { PeriodKind.Minute, PeriodKind.Hour, PeriodKind.Day })
            await gateway
                .ImportedRows.Where(row => row.OutletId == span.OutletId && row.Kind == kind && row.Time >= from && row.Time < to && row.Rank == span.Rank)
                .ExecuteDeleteAsync(ct);
    }
}
