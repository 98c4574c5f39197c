using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>数据缺失: finds loggers that report but left recent hours without a value. A silent logger is handled by <see cref="WatchLinks"/>.</summary>
[Job("数据缺失监视")]
internal sealed class WatchMissing(MonitoringDb db, Rulebook book, IStations stations, StoredReadings readings, ListeningSince listening, TimeProvider clock)
    : IRecurringJob
{
    // An hour may come until the hour after it is over.
    private static readonly TimeSpan LateGrace = TimeSpan.FromHours(1);

    public async Task Run(CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var today = BeijingTime.DayOf(now);
        if (book.SupervisionOn(today) is not { MissingHours: { } min, MissingWithinHours: var within })
            return;
        var wall = BeijingTime.ClockOf(now - LateGrace);
        var until = BeijingTime.InstantOf(wall.Date.AddHours(wall.Hour));
        var from = until.AddHours(-within);
        // Data missed while the program was down may still be sent again: nobody is warned about them.
        if (now - listening.At < LateGrace + LateGrace)
            return;
        var silentMonitors = await db.Silences.Where(silence => silence.EndedAt == null).Select(silence => silence.MonitorId).ToHashSetAsync(ct);
        var openWarnings = await db
            .Orders.AsNoTracking()
            .Where(o => o.Trigger == "data_missing" && o.State == OrderState.Reminded)
            .ToDictionaryAsync(o => (o.OutletId, o.Day), o => o, ct);
        var warnedOutlets = openWarnings.Keys.Select(key => key.OutletId).ToHashSet();
        var outages = await PlatformOutages.Read(db, ct);
        var dueHours = Enumerable.Range(0, within).Select(at => from.AddHours(at)).Where(at => outages.FindOutageOfHour(at) is null).ToList();
        var reportingStations = stations.All.Where(station => station.State == MonitorState.Active && !silentMonitors.Contains(station.MonitorId)).ToList();
        var ahead = readings.CreateReadAhead(reportingStations.Select(station => new ReadingSpan(station.Mn, PeriodKind.Hour, from, until)));
        foreach (var station in reportingStations)
        {
            if (station.Bindings.FirstOrDefault(binding => binding.Record && binding.IsValidOn(today)) is not { } binding)
                continue;
            var hours = ahead.Read(new(station.Mn, PeriodKind.Hour, from, until));
            // Nothing at all in that time is a logger that is not connected yet.
            if (hours.Count == 0 || (station.Idle && !SignsOfProduction.AppearIn(hours)))
                continue;
            var first = hours.Min(hour => hour.Time);
            var receivedHours = hours.Select(hour => hour.Time).ToHashSet();
            var missing = dueHours.FindAll(at => at > first && !receivedHours.Contains(at));
            if (missing.Count >= min && !openWarnings.ContainsKey((binding.OutletId, BeijingTime.DayOf(missing[0]))))
                await Publish(
                    station.Mn,
                    new SupervisionEvent(
                        $"missing-{station.Mn}-{missing[0]:yyyyMMddHH}",
                        "data_missing",
                        binding.OutletId,
                        "",
                        "小时数据",
                        missing[0],
                        missing[^1].AddHours(1),
                        $"{BeijingTime.ClockOf(missing[0]):yyyy年M月d日H时}起{within}小时内，数采仪{station.Mn}缺少{missing.Count}个小时数据。请检查数据采集和传输，及时补传；属于停运或维护的请标记。",
                        missing.Count >= 3 * min ? "yellow" : "blue",
                        "memory"
                    )
                    {
                        Value = missing.Count,
                        Unit = "个",
                    },
                    ct
                );
            else if (missing.Count < min && warnedOutlets.Contains(binding.OutletId))
                await Publish(
                    station.Mn,
                    new SupervisionEventEnded("data_missing", binding.OutletId, "", now, $"缺失的小时数据已补齐到{missing.Count}个以内"),
                    ct
                );
        }
    }

    private Task Publish(string mn, object message, CancellationToken ct) =>
        db.Commit(new AuditRecord("supervision.missing", "monitor", mn, message is SupervisionEvent ? "小时数据缺失" : "小时数据补齐").Publish(message), ct);
}
