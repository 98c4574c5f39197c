using Qingjian.Judgement;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Supervision.Rejudging;

/// <summary>Finds the outlets whose limits for past days are no longer those by which they were judged, and has these days judged again. It compares
/// instead of listening, so it sees every way in: the form, an import, an uploaded standard and a new release.</summary>
[Job("限值变更后重新判定")]
internal sealed class FollowLimits(MonitoringDb db, Rulebook book, ISources sources, RejudgeByLimits rejudge, IOptions<ReadingOptions> options) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(2);

    private const int OutletsAtOnce = 1000,
        DaysInOneRun = 3000;

    public async Task Run(CancellationToken ct)
    {
        var rows = new JudgedRows(db);
        var (hour, day) = (await rows.FindFirstSlot(LimitPeriod.Hour, ct), await rows.FindFirstSlot(LimitPeriod.Day, ct));
        if (new[] { DayOf(LimitPeriod.Hour, hour), DayOf(LimitPeriod.Day, day) }.Min() is not { } first)
            return;
        // Without its minute values an hour could come out differently for that reason alone.
        var firstKeptDay = BeijingTime.DayOf(db.Now - options.Value.KeepMinutes).AddDays(1);
        var days = Enumerable
            .Range(0, Math.Max(0, db.Today.DayNumber - first.DayNumber + 1))
            .Select(first.AddDays)
            .Where(each => each >= firstKeptDay)
            .ToList();
        var daysJudged = 0;
        foreach (var (outletId, judgedLimits, spans) in (await FindChangedOutlets(rows, ct)).OrderBy(each => each.Known is null))
        {
            daysJudged += await rejudge.RejudgeDays(
                outletId,
                judgedLimits is null ? days : days.FindAll(each => judgedLimits.DiffersOn(each, spans)),
                judgedLimits is not null,
                ct
            );
            db.Entry(new JudgedLimits { Id = outletId, Spans = spans }).State = judgedLimits is null ? EntityState.Added : EntityState.Modified;
            await db.Commit(new AuditRecord("verdict.limits", "outlet", outletId, "核对已有判定所用的限值"), ct);
            db.ChangeTracker.Clear();
            if (daysJudged >= DaysInOneRun)
                return;
        }
    }

    private async Task<List<(string OutletId, JudgedLimits? Known, List<LimitSpan> Spans)>> FindChangedOutlets(JudgedRows rows, CancellationToken ct)
    {
        List<(string, JudgedLimits?, List<LimitSpan>)> changed = [];
        var daysOfStandards = JudgedLimits.ListStandardDays(book);
        foreach (var ids in (await rows.ListOutlets(ct)).Chunk(OutletsAtOnce))
        {
            var judgedLimits = await db.Set<JudgedLimits>().AsNoTracking().Where(each => ids.Contains(each.Id)).ToDictionaryAsync(each => each.Id, ct);
            changed.AddRange(
                from outlet in await sources.DutiesOverTime(ids, ct)
                where !outlet.Value[0].Outlet.Closed
                let spans = JudgedLimits.BuildSpans(outlet.Value, book, daysOfStandards)
                let before = judgedLimits.GetValueOrDefault(outlet.Key)
                where before?.Spans.SequenceEqual(spans) != true
                select (outlet.Key, before, spans)
            );
        }
        return changed;
    }

    private static DateOnly? DayOf(LimitPeriod period, int? slot) => slot is { } at ? DateOnly.FromDateTime(JudgedRow.StartOf(period, at)) : null;
}
