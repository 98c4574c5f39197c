using System.ComponentModel.DataAnnotations;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>Settings of judging (section <c>Judgement</c>).</summary>
internal sealed class JudgementOptions
{
    /// <summary>How long after its end a day is closed: the last hours come a little late.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "23:59:59")]
    public TimeSpan CloseDayAfter { get; set; } = TimeSpan.FromMinutes(90);

    /// <summary>Verdicts of periods older than this raise no order: they are recorded, and shown.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "365.00:00:00")]
    public TimeSpan OrderWithin { get; set; } = TimeSpan.FromDays(2);
}

/// <summary>日终判定: when a natural day is over, judges the day mean of every outlet, also of those that sent nothing.</summary>
[Job("日终判定")]
internal sealed class CloseDays(
    MonitoringDb db,
    JudgeDays judge,
    WriteVerdicts write,
    JudgingLock judgingLock,
    IOptions<JudgementOptions> options,
    TimeProvider clock
) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        await using var heldLock = await judgingLock.Take(db, ct);
        var lastDay = BeijingTime.DayOf(clock.GetUtcNow() - options.Value.CloseDayAfter).AddDays(-1);
        var closedState = await db.States.AsNoTracking().FirstOrDefaultAsync(state => state.Key == JudgementState.ClosedDay, ct);
        var firstDay =
            closedState is not null ? DateOnly.FromDayNumber((int)closedState.Value).AddDays(1)
            : await new JudgedRows(db).FindFirstSlot(LimitPeriod.Hour, ct) is { } slot ? DateOnly.FromDateTime(JudgedRow.StartOf(LimitPeriod.Hour, slot))
            : lastDay.AddDays(1);
        if (closedState is null && firstDay > lastDay)
        {
            await write.Write([], "日终判定", [(JudgementState.ClosedDay, lastDay.DayNumber)], ct);
            return;
        }
        for (var day = firstDay; day <= lastDay; day = day.AddDays(1))
        {
            await foreach (var judged in judge.JudgeAllOutlets(day, ct))
                await write.Write(judged, "日终判定", [], ct);
            await write.Write([], "日终判定", [(JudgementState.ClosedDay, day.DayNumber)], ct);
        }
    }
}
