using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>Asks for clips of exceedances and marks at the outlets whose cameras record. Both are known only afterwards, so the clips come out of the
/// rolling recording. It reads the tables instead of handling events, which costs the other outlets nothing and also serves marks made in advance.</summary>
[Job("为超标和标记留存录像")]
internal sealed class ClipEvents(MonitoringDb db, IClips clips, IStations stations, IReadings readings) : IRecurringJob
{
    private const string PhCode = "w01001";

    // A logger's mark grows while the logger reports the state. Its middle and end are known once it has not grown for so long.
    private static readonly TimeSpan SettleTime = TimeSpan.FromHours(3);

    public async Task Run(CancellationToken ct)
    {
        var outlets = (await clips.ListRecordedOutlets(ct)).ToDictionary(outlet => outlet.Id);
        if (outlets.Count == 0)
            return;
        await ClipExceedances(outlets, ct);
        await ClipMarks(outlets, ct);
    }

    private async Task ClipExceedances(Dictionary<string, RecordedOutlet> outlets, CancellationToken ct)
    {
        var (ids, first) = (outlets.Keys.ToList(), outlets.Values.Min(outlet => outlet.Since).AddDays(-1));
        var verdicts = await db
            .Verdicts.Where(VerdictRecord.IsSingle)
            .Where(v => ids.Contains(v.OutletId) && v.StartAt > first && v.Outcome == VerdictOutcome.Exceeded && v.SupersededAt == null)
            .Select(v => new
            {
                v.OutletId,
                v.Factor,
                v.FactorName,
                v.Period,
                v.StartAt,
                v.Multiple,
            })
            .ToListAsync(ct);
        foreach (var verdict in verdicts.OrderByDescending(v => v.Multiple).DistinctBy(v => (v.OutletId, v.Period, v.StartAt)))
        {
            var (outlet, daily, clock) = (outlets[verdict.OutletId], verdict.Period == LimitPeriod.Day, BeijingTime.ClockOf(verdict.StartAt));
            var (end, key) = (verdict.StartAt.AddHours(daily ? 24 : 1), $"{verdict.Period} {outlet.Id} {verdict.StartAt.ToUnixTimeSeconds()}");
            if (end <= outlet.Since || outlet.EventKeys.Contains(key))
                continue;
            var worst = FindWorstMoment(outlet.Id, verdict.Factor, verdict.StartAt, end, daily);
            var why =
                worst is null ? "没有有效的分钟数据，取时段的中间"
                : verdict.Factor == PhCode ? "取数值偏离最大的时刻"
                : "取数值最高的时刻";
            var reason = $"{clock:M月d日}{(daily ? "" : $"{clock.Hour}时")}{verdict.FactorName}初判超标，{why}";
            await clips.RequestClips(outlet.Id, ClipCause.Exceedance, key, worst ?? verdict.StartAt + (end - verdict.StartAt) / 2, reason, ct);
        }
    }

    /// <summary>The middle of the most extreme valid minute value; for a day without minute values, the middle of the most extreme hour.</summary>
    private DateTimeOffset? FindWorstMoment(string outletId, string factor, DateTimeOffset start, DateTimeOffset end, bool daily)
    {
        return FindWorstOfKind(PeriodKind.Minute) ?? (daily ? FindWorstOfKind(PeriodKind.Hour) : null);

        DateTimeOffset? FindWorstOfKind(PeriodKind kind) =>
            (
                from station in stations.ListForOutlet(outletId)
                where station.OutletOf(factor, BeijingTime.DayOf(start))?.OutletId == outletId
                from reading in readings.Of(station.Mn, kind, start, end)
                let value = reading.Find(factor) is { Suspect: false } sent && SeriesBuilder.IsValid(sent.Flag) ? sent.Converted ?? sent.Value : null
                where value is not null
                // The limits of pH are nearly always 6 and 9.
                orderby factor == PhCode ? Math.Abs(value.Value - 7.5m) : value descending
                let middle = reading.Time + (kind == PeriodKind.Hour ? TimeSpan.FromHours(1) : station.MinInterval) / 2
                select (DateTimeOffset?)(middle < end ? middle : reading.Time)
            ).FirstOrDefault();
    }

    private async Task ClipMarks(Dictionary<string, RecordedOutlet> outlets, CancellationToken ct)
    {
        var (ids, first, now) = (outlets.Keys.ToList(), outlets.Values.Min(outlet => outlet.Since), db.Now);
        var marks = await db
            .Marks.Where(m => ids.Contains(m.OutletId) && m.ToAt >= first && m.FromAt <= now)
            .Select(m => new
            {
                m.OutletId,
                m.Name,
                m.FromAt,
                m.ToAt,
                m.EndedAt,
                m.MadeBy,
            })
            .ToListAsync(ct);
        foreach (var mark in marks)
        foreach (var (at, word) in new[] { (mark.FromAt, "开始"), (mark.FromAt + (mark.ToAt - mark.FromAt) / 2, "中间"), (mark.ToAt, "结束") })
        {
            if (at != mark.FromAt && mark.MadeBy == MarkReportedStates.Maker && now - mark.ToAt < SettleTime)
                continue;
            var (outlet, key) = (outlets[mark.OutletId], $"mark {mark.OutletId} {at.ToUnixTimeSeconds()}");
            if (at >= outlet.Since && at <= (mark.EndedAt ?? now) && !outlet.EventKeys.Contains(key))
                await clips.RequestClips(outlet.Id, ClipCause.Mark, key, at, $"企业标记“{mark.Name}”的{word}时刻", ct);
        }
    }
}
