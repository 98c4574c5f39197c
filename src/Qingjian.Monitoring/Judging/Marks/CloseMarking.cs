using Qingjian.Judgement;
using Qingjian.Monitoring.Judging.Exceedance;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>标记时限届满: when the time limit for marking a day is over (12:00 of the next), its days are judged once more, now with what was not marked and what was
/// marked late.</summary>
[Job("标记时限届满后重新判定")]
internal sealed class CloseMarking(MonitoringDb db, Rulebook book, JudgeDays judge, WriteVerdicts write, JudgingLock judgingLock, TimeProvider clock)
    : IRecurringJob
{
    /// <summary>Last day whose limit is over, as a day number.</summary>
    public const string MarkedDay = "marked-day";

    private const int MaxDaysPerRun = 7;

    public async Task Run(CancellationToken ct)
    {
        await using var heldLock = await judgingLock.Take(db, ct);
        var states = await db
            .States.AsNoTracking()
            .Where(state => state.Key == MarkedDay || state.Key == JudgementState.ClosedDay)
            .ToDictionaryAsync(state => state.Key, state => DateOnly.FromDayNumber((int)state.Value), ct);
        var now = BeijingTime.ClockOf(clock.GetUtcNow());
        var last = DateOnly.FromDateTime(now).AddDays(-1);
        while (book.CataloguesOn(last).Any(catalogue => now <= catalogue.DueFor(last)))
            last = last.AddDays(-1);
        // A day has to be over and judged before it is judged with its marks.
        if (!states.TryGetValue(JudgementState.ClosedDay, out var lastClosedDay))
            return;
        if (last > lastClosedDay)
            last = lastClosedDay;
        var first = states.TryGetValue(MarkedDay, out var done) ? done.AddDays(1) : last;
        if (first < last.AddDays(1 - MaxDaysPerRun))
            first = last.AddDays(1 - MaxDaysPerRun);
        for (var day = first; day <= last; day = day.AddDays(1))
        {
            await foreach (var judged in judge.JudgeAllOutlets(day, ct))
                await write.Write(judged, "标记时限届满", [], ct);
            await write.Write([], "标记时限届满", [(MarkedDay, day.DayNumber)], ct);
        }
    }
}
