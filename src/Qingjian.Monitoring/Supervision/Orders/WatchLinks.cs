using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Registry.Contract;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>断线监视: publishes an event, once for each silence, for a logger that has sent nothing for the time set by the supervision rules. The time of a
/// platform outage does not count.</summary>
[Job("断线监视")]
internal sealed class WatchLinks(
    MonitoringDb db,
    Rulebook book,
    IStations stations,
    ISources sources,
    LinkBoard links,
    IReadings readings,
    DamagedHours damaged,
    ListeningSince listening,
    PublishEvents tell,
    TimeProvider clock
) : IRecurringJob
{
    private const string AbnormalTrigger = "link_abnormal";
    private static readonly TimeSpan LookBack = TimeSpan.FromDays(7);

    public async Task Run(CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var today = BeijingTime.DayOf(now);
        if (book.SupervisionOn(today) is not { } rule)
            return;
        var warnedOutlets = (
            await db
                .Orders.AsNoTracking()
                .Where(order => order.Trigger == AbnormalTrigger && order.Ongoing && order.Factor == "")
                .Select(order => order.OutletId)
                .ToListAsync(ct)
        ).ToHashSet();
        var openSilences = await db.Silences.AsNoTracking().Where(silence => silence.EndedAt == null).ToDictionaryAsync(silence => silence.MonitorId, ct);
        var outages = await PlatformOutages.Read(db, ct);
        foreach (var station in stations.All)
        {
            var last = FindLastHeard(station, now);
            var link = LinkSilence.Assess(last, now, station.RtdInterval, rule);
            var linkWithoutOutages = LinkSilence.Assess(outages.ShiftByOutages(last, now), now, station.RtdInterval, rule);
            // A link that is silent only through the platform's fault is neither warned of nor reported as restored.
            if (linkWithoutOutages.State == Judgement.Supervision.LinkState.Silent || link.State != Judgement.Supervision.LinkState.Silent)
                await Warn(station, last, linkWithoutOutages, rule, warnedOutlets, now, ct);
            if (openSilences.TryGetValue(station.MonitorId, out var silence))
            {
                var backAt = last > silence.Since && link.State != Judgement.Supervision.LinkState.Silent ? last : FindTakeoverTime(station, silence, now);
                if (backAt is null)
                    continue;
                db.Attach(silence).Entity.EndedAt = backAt;
                await db.Commit(
                    new AuditRecord("link.back", "monitor", station.MonitorId, $"{station.Name} 恢复通讯").Publish(
                        new LinkBack(silence.Id, silence.OutletId, silence.Since, backAt.Value)
                    ),
                    ct
                );
                // Each commit scans all the entities that the context tracks, and a cut line silences thousands of loggers.
                db.ChangeTracker.Clear();
            }
            else if (
                station.State == MonitorState.Active
                && linkWithoutOutages.OrderDue
                && now - listening.At >= rule.SilenceOrderAfter
                && station.Bindings.FirstOrDefault(binding => binding.Record && binding.IsValidOn(today)) is { } binding
                && (!station.Idle || await HasResumed(station, last!.Value, now, ct))
            )
            {
                var found = new Silence
                {
                    Id = NewId.Make(),
                    MonitorId = station.MonitorId,
                    Mn = station.Mn,
                    EnterpriseId = station.EnterpriseId,
                    Division = station.Division,
                    OutletId = binding.OutletId,
                    Since = last!.Value,
                };
                db.Silences.Add(found);
                await db.Commit(
                    new AuditRecord("link.silent", "monitor", station.MonitorId, $"{station.Name} 断线超过{rule.SilenceOrderAfter.TotalMinutes:0}分钟").Publish(
                        new LinkSilent(found.Id, found.MonitorId, found.Mn, found.OutletId, station.EnterpriseId, found.Division, found.Since)
                    ),
                    ct
                );
                db.ChangeTracker.Clear();
            }
        }
    }

    // A logger that was replaced never reports again. Its silence ended when the first hour of the outlet's present logger arrived.
    private DateTimeOffset? FindTakeoverTime(Station silent, Silence silence, DateTimeOffset now)
    {
        if (IsOfRecord(silent))
            return null;
        var arrivals =
            from next in stations.ListForOutlet(silence.OutletId).Where(IsOfRecord)
            from hour in damaged.ReadOrNull(() => readings.Take(next.Mn, PeriodKind.Hour, silence.Since, now, 1, newestFirst: false)) ?? []
            from factor in hour.Factors
            select (DateTimeOffset?)factor.ReceivedAt;
        return arrivals.Min();

        bool IsOfRecord(Station logger) =>
            logger.Bindings.Any(binding => binding.OutletId == silence.OutletId && binding.Record && binding.IsValidOn(BeijingTime.DayOf(now)));
    }

    // Whether the last hour shows production, although the enterprise's file already said 停产 or 关闭 on the day before.
    private async Task<bool> HasResumed(Station station, DateTimeOffset last, DateTimeOffset now, CancellationToken ct) =>
        now - last < LookBack
        && readings.FindLatest(station.Mn, PeriodKind.Hour, last.AddDays(-1), last) is { } hour
        && SignsOfProduction.AppearIn([hour])
        && (await sources.ListIdleOn([station.EnterpriseId], BeijingTime.DayOf(hour.Time).AddDays(-1), ct)).Count > 0;

    // Warns the plant before an order is due, and ends the warning when the logger reports again.
    private async Task Warn(
        Station station,
        DateTimeOffset? last,
        LinkSilence link,
        SupervisionRule rule,
        HashSet<string> warnedOutlets,
        DateTimeOffset now,
        CancellationToken ct
    )
    {
        if (station.Bindings.FirstOrDefault(binding => binding.Record && binding.IsValidOn(BeijingTime.DayOf(now))) is not { } binding)
            return;
        if (
            link.State == Judgement.Supervision.LinkState.Silent
            && !link.OrderDue
            && !warnedOutlets.Contains(binding.OutletId)
            && station is { State: MonitorState.Active, Idle: false }
            && now - listening.At >= rule.SilenceMinimum
        )
            await tell.PublishOnce(
                new SupervisionEvent(
                    $"link-{station.Mn}-{last:yyyyMMddHHmmss}",
                    AbnormalTrigger,
                    binding.OutletId,
                    "",
                    "数据传输",
                    last!.Value,
                    now,
                    $"数采仪{station.Mn}自{BeijingTime.ClockOf(last.Value):yyyy年M月d日HH:mm}起未上传数据，请检查供电、通讯和数采仪；"
                        + $"如{rule.SilenceOrderAfter.TotalMinutes:0}分钟仍未恢复，将下发督办单。",
                    "blue",
                    rule.Rule.Trust.Word()
                ),
                ct
            );
        else if (link.State is Judgement.Supervision.LinkState.Online or Judgement.Supervision.LinkState.Late && warnedOutlets.Contains(binding.OutletId))
            await tell.PublishEnd(AbnormalTrigger, binding.OutletId, "", $"数采仪{station.Mn}已恢复通讯", ct);
    }

    // After a restart the link board is empty, so the newest reading shows when the logger last reported.
    private DateTimeOffset? FindLastHeard(Station station, DateTimeOffset now) =>
        links.Find(station.Mn)?.LastPacketAt
        ?? readings.FindLatest(station.Mn, PeriodKind.Realtime, now - LookBack, now.AddHours(1))?.Factors.Max(factor => factor.ReceivedAt)
        ?? readings.FindLatest(station.Mn, PeriodKind.Hour, now - LookBack, now.AddHours(1))?.Factors.Max(factor => factor.ReceivedAt);
}
