using Qingjian.Monitoring.Supervision.Cards;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Supervision.Screen;

/// <summary>Alarms and orders of the month, what of them is stuck, and the cards, for the command screen.</summary>
internal static class CountSupervision
{
    internal sealed record Answer(Tally Alarms, Tally Unanswered, Tally Orders, Tally Awaited, Tally Overdue, Tally Cards, Tally Approved);

    public static void Map(RouteGroupBuilder screen) => screen.MapGet("/supervision", Handle).Requires(Permission.ReadDuty).WithSummary("驾驶舱：督办");

    private static async Task<Ok<Answer>> Handle(MonitoringDb db, CancellationToken ct)
    {
        var (now, month) = (db.Now, StageSpan.MonthTo(db.Today));
        var (from, monthQuery, issued) = (BeijingTime.StartOf(month.From), month.ToQueryString(null), OrderMeasures.ByKey["issued"]);
        return TypedResults.Ok(
            new Answer(
                new("报警", "条", "本月的值守报警", $"/duty/alarms?{monthQuery}", await Tally.Count(db.Alarms.Where(a => a.At >= from), ct)),
                new("未处置", "条", "值班人员尚未处置的报警", "/duty/alarms?state=open", await Tally.Count(db.Alarms.Where(a => a.AcknowledgedAt == null), ct)),
                new(
                    "督办单",
                    "件",
                    $"本月{issued.Definition}",
                    $"/orders?measure=issued&{monthQuery}",
                    await Tally.Count(db.Orders.Where(issued.Counts).Where(o => o.IssuedAt >= from), ct)
                ),
                new(
                    "等企业反馈",
                    "件",
                    "已下发或已退回、等待企业反馈的督办单",
                    "/orders?state=waiting",
                    await Tally.Count(db.Orders.Where(ListOrders.IsWaiting), ct)
                ),
                new(
                    "反馈逾期",
                    "件",
                    "反馈期限已过、仍未反馈的督办单",
                    "/orders?overdue=true",
                    await Tally.Count(db.Orders.Where(ListOrders.IsOverdueAt(now)), ct)
                ),
                new("黄红牌", "张", "已公布、尚未解除的黄牌和红牌", "/cards?state=published", await CountCards(CardState.Published)),
                new("待公布", "张", "已审定、尚未公布的黄牌和红牌", "/cards?state=approved", await CountCards(CardState.Approved))
            )
        );

        Task<IReadOnlyDictionary<string, int>> CountCards(CardState state) => Tally.Count(db.Set<Card>().Where(card => card.State == state), ct);
    }
}
