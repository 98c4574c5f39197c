using Qingjian.Judgement;
using Qingjian.Judgement.Substitution;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Judging.Exceedance;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>排放量日结: takes the amounts of each day that is over, and of each that late data, marks or reviews touch, and substitutes what is missing in the
/// quarters they belong to. Earlier results are kept.</summary>
[Job("排放量日结")]
internal sealed class CloseAmounts(MonitoringDb db, MeasureAmounts measure, TouchedDays touched, Rulebook book, LiveSignals live, TimeProvider clock)
    : IRecurringJob
{
    private const string Name = "amounts";
    private const int CloseHour = 2,
        OutletsAtOnce = 20;

    public async Task Run(CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var last = BeijingTime.DayOf(now.AddHours(-CloseHour)).AddDays(-1);
        var changes = await touched.FindTouched(Name, last, ct);
        var outlets = new Dictionary<string, List<MeasuredDay>>(StringComparer.Ordinal);
        foreach (var (day, ids) in changes.Days.OrderBy(each => each.Key))
            CollectDays(await measure.MeasureDay(day, ids, ct));
        for (var day = changes.Closed.AddDays(1); day <= last; day = day.AddDays(1))
            CollectDays(await measure.MeasureDay(day, only: null, ct));
        foreach (var outletBatch in outlets.Chunk(OutletsAtOnce))
            await StoreAmounts(outletBatch, changes.Days.Count > 0 ? "补传、更正、标记或日结" : "日结", ct);
        await touched.SaveProgress(Name, changes with { Closed = last > changes.Closed ? last : changes.Closed }, now, ct);
        await RecountFlows(ct);

        void CollectDays(List<MeasuredDay> days)
        {
            foreach (var day in days)
            {
                if (!outlets.TryGetValue(day.Outlet.Id, out var list))
                    outlets[day.Outlet.Id] = list = [];
                list.RemoveAll(each => each.Day == day.Day && each.Factor == day.Factor);
                list.Add(day);
            }
        }
    }

    // A few outlets at a time, because each may have years of days.
    private async Task RecountFlows(CancellationToken ct)
    {
        var pendingKeys = await db.States.Select(state => state.Key).Where(key => key.StartsWith(JudgementState.FlowRecount)).ToListAsync(ct);
        foreach (var keys in pendingKeys.Order(StringComparer.Ordinal).Chunk(OutletsAtOnce))
        {
            var ids = keys.Select(key => key.Split(' ')[1]).ToList();
            var counted = await db
                .DayAmounts.Where(row => ids.Contains(row.OutletId) && row.Factor == MeasureAmounts.GasFlow && row.SupersededAt == null)
                .Select(row => new { row.Day, row.OutletId })
                .ToListAsync(ct);
            List<MeasuredDay> measured = [];
            foreach (var day in counted.GroupBy(row => row.Day, row => row.OutletId))
                measured.AddRange(await measure.MeasureDay(day.Key, [.. day], ct));
            await StoreAmounts([.. measured.GroupBy(day => day.Outlet.Id).Select(days => KeyValuePair.Create(days.Key, days.ToList()))], "按流量基准重算", ct);
            await db.States.Where(state => keys.Contains(state.Key)).ExecuteDeleteAsync(ct);
        }
    }

    private async Task StoreAmounts(KeyValuePair<string, List<MeasuredDay>>[] outlets, string why, CancellationToken ct)
    {
        var changed = 0;
        foreach (var (outlet, days) in outlets)
        {
            var quarter = CaptureRate.QuarterOf(days.Min(day => day.Day).ToDateTime(TimeOnly.MinValue));
            var passedChecks = await PassedChecks.LoadTimes(db, outlet, ct);
            var from = PassedChecks.HistoryFrom(quarter, passedChecks);
            var storedRows = (
                await db.DayAmounts.AsNoTracking().Where(row => row.OutletId == outlet && row.SupersededAt == null && row.Day >= from).ToListAsync(ct)
            ).ToDictionary(row => (row.Factor, row.Day));
            foreach (var row in BuildRows(days, storedRows, quarter, passedChecks, why))
            {
                if (storedRows.TryGetValue((row.Factor, row.Day), out var before))
                {
                    if (before.SameAs(row))
                        continue;
                    db.Attach(before).Entity.SupersededAt = db.Now;
                }
                db.DayAmounts.Add(row);
                changed++;
            }
        }
        if (changed > 0)
        {
            await db.Commit(new AuditRecord("amount.count", "amount", NewId.Make(), $"排放量统计（{why}）：{outlets.Length}个排放口，{changed}条"), ct);
            live.Raise("amounts");
        }
        db.ChangeTracker.Clear();
    }

    /// <summary>Builds rows for the days just measured, and for days in the affected and later quarters whose substitution has changed.</summary>
    private IEnumerable<DayAmount> BuildRows(
        List<MeasuredDay> days,
        Dictionary<(string Factor, DateOnly Day), DayAmount> storedRows,
        DateOnly quarter,
        ILookup<string, DateTime> passedChecks,
        string why
    )
    {
        var outlet = days[0].Outlet;
        var measuredNow = days.ToDictionary(day => (day.Factor, day.Day));
        var hours = storedRows
            .Values.Where(row => !measuredNow.ContainsKey((row.Factor, row.Day)))
            .Select(row => (row.Factor, row.Day, Items: row.ParseHours()))
            .Concat(days.Select(day => (day.Factor, day.Day, Items: day.Hours)))
            .ToLookup(each => each.Factor, each => (each.Day, each.Items));
        var flow = OrderByDay(hours[MeasureAmounts.FlowCodeOf(outlet.Medium)]);
        foreach (var factor in hours.Select(group => group.Key).Order(StringComparer.Ordinal).ToList())
        {
            var all = OrderByDay(hours[factor]);
            var rule = book.SubstitutionOn(outlet.Medium, all[^1].Day);
            IReadOnlyList<StandIn> standIns = rule is null ? [] : Substitute.CalculateStandIns(outlet.Medium, factor, all, flow, rule, passedChecks[factor]);
            var byDay = standIns.ToLookup(each => DateOnly.FromDateTime(each.Start));
            foreach (var (day, items) in all.Where(each => each.Day >= quarter))
            {
                var measured = measuredNow.GetValueOrDefault((factor, day));
                var before = storedRows.GetValueOrDefault((factor, day));
                var replaced = byDay[day].Where(each => each.Amount is not null).ToList();
                var substituted = DayAmount.ToScaled(replaced.Sum(each => each.Amount!.Value));
                if (measured is null && before?.Substituted == substituted && before.SubstitutedHours == replaced.Count)
                    continue;
                yield return new DayAmount
                {
                    Id = NewId.Make(),
                    Day = day,
                    OutletId = outlet.Id,
                    EnterpriseId = outlet.EnterpriseId,
                    Division = outlet.Division,
                    Factor = factor,
                    Hours = HourItem.Format(items),
                    Valid = items.Count(item => item.State == AmountState.Valid),
                    Invalid = items.Count(item => item.State is AmountState.Invalid or AmountState.Calibration or AmountState.OutOfControl),
                    Missing = items.Count(item => item.State == AmountState.Missing),
                    Stopped = items.Count(item => item.State == AmountState.Stopped),
                    Differing = measured?.Differing ?? before?.Differing ?? 0,
                    Measured = DayAmount.ToScaled(items.Sum(item => item.Amount ?? 0m)),
                    Recomputed = measured is null ? before?.Recomputed ?? 0 : DayAmount.ToScaled(measured.Recomputed),
                    Substituted = substituted,
                    SubstitutedHours = replaced.Count,
                    Because = replaced.Count > 0 ? replaced[^1].Because : byDay[day].LastOrDefault()?.Because ?? "",
                    CountedAt = db.Now,
                    Why = why,
                };
            }
        }
    }

    private static List<(DateOnly Day, IReadOnlyList<HourItem> Hours)> OrderByDay(IEnumerable<(DateOnly Day, IReadOnlyList<HourItem> Items)> days) =>
        [.. days.OrderBy(day => day.Day).Select(day => (day.Day, day.Items))];
}
