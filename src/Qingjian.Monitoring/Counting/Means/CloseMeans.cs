using Qingjian.Judgement;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Counting.Means;

/// <summary>均值日结: works out the means of each day that is over, and again of exactly those outlets and days that late or changed data, marks or reviews touch.
/// Earlier results are kept.</summary>
[Job("均值日结")]
internal sealed class CloseMeans(
    MonitoringDb db,
    MeasureMeans measure,
    JudgeDays judge,
    DamagedHours damaged,
    ISources sources,
    TouchedDays touched,
    Rulebook book,
    LiveSignals live,
    TimeProvider clock
) : IRecurringJob
{
    private const string Name = "means";
    private const int CloseHour = 2,
        OutletsAtOnce = 20;

    public async Task Run(CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var last = BeijingTime.DayOf(now.AddHours(-CloseHour)).AddDays(-1);
        var changes = await touched.FindTouched(Name, last, ct, includeMinutes: true);
        foreach (var (day, outlets) in changes.Days.OrderBy(each => each.Key))
            await Count(day, outlets, "补传、更正、标记或审核", ct);
        for (var day = changes.Closed.AddDays(1); day <= last; day = day.AddDays(1))
            await Count(day, only: null, "日结", ct);
        await touched.SaveProgress(Name, changes with { Closed = last > changes.Closed ? last : changes.Closed }, now, ct);
    }

    private async Task Count(DateOnly day, IReadOnlyCollection<string>? only, string why, CancellationToken ct)
    {
        var duties = (only is null ? await sources.MonitoredDuties(day, ct) : await sources.DutiesOf(only, day, ct))
            .Values.OrderBy(duty => duty.Outlet.Id, StringComparer.Ordinal)
            .ToList();
        foreach (var dutyBatch in duties.Chunk(OutletsAtOnce))
        {
            var ids = dutyBatch.Select(duty => duty.Outlet.Id).ToList();
            var decisionsOf = await judge.LoadDecisions(ids, day, ct);
            var storedMeans = (
                await db.DayMeans.Where(row => ids.Contains(row.OutletId) && row.Day == day && row.SupersededAt == null).ToListAsync(ct)
            ).ToLookup(row => row.OutletId);
            var changed = 0;
            foreach (var duty in dutyBatch)
            {
                if (damaged.ReadOrNull(() => measure.CalculateMeans(duty, decisionsOf(duty.Outlet.Id))) is not { } factorMeans)
                    continue;
                var rows = factorMeans
                    .Select(means => (Means: means, Row: Row(duty, means, why)))
                    .Where(each => each.Row.Value is not null || each.Row.Sent is not null || each.Means.Hours.Any(hour => hour.Mean is not null))
                    .ToDictionary(each => each.Row.Factor, each => each.Row);
                // A stored mean is superseded when its values disappear, as when an import is undone.
                foreach (var before in storedMeans[duty.Outlet.Id])
                    if (rows.TryGetValue(before.Factor, out var row) && before.SameAs(row))
                        rows.Remove(before.Factor);
                    else if (row is not null || factorMeans.Count == 0 || factorMeans.Any(means => means.Factor.Code == before.Factor))
                        (before.SupersededAt, changed) = (db.Now, changed + (row is null ? 1 : 0));
                db.DayMeans.AddRange(rows.Values);
                changed += rows.Count;
            }
            if (changed > 0)
            {
                await db.Commit(
                    new AuditRecord("mean.count", "mean", NewId.Make(), $"均值计算（{why}）：{day:yyyy-MM-dd}，{dutyBatch.Length}个排放口，{changed}条"),
                    ct
                );
                live.Raise("readings");
            }
            db.ChangeTracker.Clear();
        }
    }

    private DayMean Row(OutletDuties duty, FactorMeans means, string why) =>
        new()
        {
            Id = NewId.Make(),
            Day = duty.Day,
            OutletId = duty.Outlet.Id,
            EnterpriseId = duty.Outlet.EnterpriseId,
            Division = duty.Outlet.Division,
            Factor = means.Factor.Code,
            Hours = HourMean.Format(means.Hours),
            Value = means.Day?.Value,
            Converted = means.Day?.Converted,
            Count = means.Day?.Count ?? 0,
            Needed = means.Day?.Needed ?? 0,
            MadeHours = means.MadeHours,
            Sent = means.Sent,
            Differs = means.DayDiffers,
            DifferingHours = means.Hours.Count(hour => hour.Differs),
            Rule = book.MeansOn(duty.Outlet.Medium, duty.Day)!.Rule.Digest,
            CountedAt = db.Now,
            Why = why,
        };
}
