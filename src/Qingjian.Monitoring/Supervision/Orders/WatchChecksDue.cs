using Qingjian.Judgement;
using Qingjian.Judgement.Instruments;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Quality;
using Medium = Qingjian.Vocabulary.Medium;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>校准、校验逾期: publishes an event for an instrument whose next check was due and has not been entered, and its end when the check is made up. A record
/// that an officer has still to accept counts as made here, although it has no effect on the data until then.</summary>
[Job("校准、校验逾期提醒")]
internal sealed class WatchChecksDue(MonitoringDb db, Rulebook book, PublishEvents tell) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(30);
    private const int HistoryDays = 400;

    public async Task Run(CancellationToken ct)
    {
        var (now, since) = (BeijingTime.ClockOf(db.Now), db.Now.AddDays(-HistoryDays));
        var today = DateOnly.FromDateTime(now);
        if (book.TriggersOn(today) is not { } triggers || book.SupervisionOn(today) is not { } supervision)
            return;
        var triggerWords = triggers.Missed.Values.Select(pull => pull.Trigger).Where(word => supervision.FindTrigger(word) is not null).ToList();
        if (triggerWords.Count == 0)
            return;
        var checks = await db.Set<QualityCheck>().AsNoTracking().Where(check => check.State != QualityState.Refused && check.MadeOn > since).ToListAsync(ct);
        var overdueFactors = new HashSet<(string Outlet, string Factor)>();
        foreach (var outlet in checks.GroupBy(check => (check.OutletId, Medium: LayOutOfControl.MediumOf(check.Factor))))
        {
            if (book.InstrumentsOn(outlet.Key.Medium, today) is not { } rule)
                continue;
            foreach (var missed in MissedChecks.Find(outlet.Select(check => check.Check), now, rule))
                if (triggers.FindForMissedCheck(missed.Kind) is { } triggerRule)
                {
                    overdueFactors.Add((outlet.Key.OutletId, missed.Factor));
                    await tell.PublishOnce(
                        BuildEvent(outlet.Key.OutletId, outlet.First(check => check.Factor == missed.Factor).FactorName, missed, triggerRule, rule),
                        ct
                    );
                }
        }
        var open = await db
            .Orders.AsNoTracking()
            .Where(order => triggerWords.Contains(order.Trigger) && order.Ongoing)
            .Select(order => new
            {
                order.Trigger,
                order.OutletId,
                order.Factor,
            })
            .ToListAsync(ct);
        foreach (var order in open.Distinct().Where(order => !overdueFactors.Contains((order.OutletId, order.Factor))))
            await tell.PublishEnd(order.Trigger, order.OutletId, order.Factor, "已登记新的校准、校验记录", ct);
    }

    private SupervisionEvent BuildEvent(string outletId, string factorName, MissedCheck missed, FindingTrigger triggerRule, InstrumentRule rule)
    {
        var word = DescribeKind(missed.Kind, rule.Medium);
        var sentence = string.Create(
            CultureInfo.InvariantCulture,
            $"{factorName}{word}应当每{missed.Days}天至少1次，上次为{missed.Last:yyyy年M月d日HH:mm}，至{missed.Due:M月d日HH:mm}没有登记新的记录。逾期期间的数据按失控处理，不作为有效数据；请立即{word}并登记质控记录。"
        );
        return new(
            $"due-{outletId}-{missed.Factor}-{missed.Kind}-{missed.Due:yyyyMMddHHmm}",
            triggerRule.Trigger,
            outletId,
            missed.Factor,
            factorName,
            BeijingTime.InstantOf(missed.Due),
            db.Now,
            sentence,
            triggerRule.Colour,
            rule.Rule.Trust.Word()
        )
        {
            Limit = missed.Days.ToString(CultureInfo.InvariantCulture),
            LimitName = rule.Rule.Document,
            Unit = "天",
        };
    }

    private static string DescribeKind(InstrumentCheckKind kind, Medium medium) =>
        (kind, medium) switch
        {
            (InstrumentCheckKind.Calibration, Medium.Water) => "标样核查",
            (InstrumentCheckKind.Verification, Medium.Water) => "实际水样比对",
            (InstrumentCheckKind.Calibration, _) => "校准",
            _ => "校验",
        };
}
