using Microsoft.EntityFrameworkCore;
using Qingjian.Judgement;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Schedule;
using Qingjian.Vocabulary;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>The clock of orders: answers and checks that are late climb, early warnings end when their time is over.</summary>
[Job("督办单逾期升级")]
internal sealed class WatchOrders(MonitoringDb db, Rulebook book, Desk<SupervisionOrder> desk) : IRecurring
{
    public async Task Run(CancellationToken stop)
    {
        var now = db.Now;
        if (book.SupervisionOn(BeijingTime.DayOf(now)) is not { } rule)
            return;

        var unanswered = await Ids(db.Orders.Where(o => OrderLife.Waiting.Contains(o.State) && o.DueAt < now && !o.UnansweredTold).OrderBy(o => o.DueAt), stop);
        await desk.Each<EscalateOrder, EscalateOrder.Late>(unanswered, order => EscalateOrder.Due(order, now, rule), stop);

        var answered = await Ids(db.Orders.Where(o => o.State == OrderState.Answered && o.CheckDueAt < now).OrderBy(o => o.CheckDueAt), stop);
        await desk.Each<UrgeCheck, UrgeCheck.Late>(answered, order => UrgeCheck.Due(order, now, rule), stop);

        var until = now.AddHours(-rule.WarningClosesAfterHours);
        var warnings = await Ids(db.Orders.Where(o => o.State == OrderState.Reminded && o.IssuedAt < until), stop);
        await desk.Each<CloseOrder, CloseOrder.Result>(warnings, _ => new("预警期满", $"预警满{rule.WarningClosesAfterHours}小时，自动办结"), stop);
    }

    private static Task<List<string>> Ids(IQueryable<SupervisionOrder> orders, CancellationToken stop) => orders.Select(order => order.Id).ToListAsync(stop);
}
