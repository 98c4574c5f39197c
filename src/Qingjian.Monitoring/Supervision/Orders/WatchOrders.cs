using Qingjian.Judgement;
using Qingjian.Monitoring.Ingestion.Outages;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Enforces the time limits of orders: late answers and checks are escalated, and early warnings are closed when their time is over.</summary>
[Job("督办单逾期升级")]
internal sealed class WatchOrders(MonitoringDb db, Rulebook book, Workflow<SupervisionOrder> workflow, ReadOutages outages) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var now = db.Now;
        if (book.SupervisionOn(BeijingTime.DayOf(now)) is not { } rule)
            return;

        // An enterprise cannot answer while the platform is down, so that time does not count against it.
        var platformOutages = (await outages.LoadExcusedHours(ct)).Ours;
        EscalateOrder.Late? FindEscalation(SupervisionOrder order) =>
            EscalateOrder.FindDueEscalation(order, now - platformOutages.MeasureOverlap(order.IssuedAt, now), rule);
        var unanswered = await ListDueIds(
            db.Orders.Where(o => OrderStateMachine.WaitingStates.Contains(o.State) && o.DueAt < now && !o.UnansweredTold).OrderBy(o => o.DueAt),
            order => FindEscalation(order) is not null,
            ct
        );
        await workflow.RunOnEach<EscalateOrder, EscalateOrder.Late>(unanswered, FindEscalation, ct);

        var highest = rule.Levels.Max(each => each.Level);
        var answered = await ListDueIds(
            db.Orders.Where(o => o.State == OrderState.Answered && o.CheckDueAt < now && o.Level < highest).OrderBy(o => o.CheckDueAt),
            order => UrgeCheck.FindDueUrge(order, now, rule) is not null,
            ct
        );
        await workflow.RunOnEach<UrgeCheck, UrgeCheck.Late>(answered, order => UrgeCheck.FindDueUrge(order, now, rule), ct);

        var until = now.AddHours(-rule.WarningClosesAfterHours);
        var warnings = await db.Orders.Where(o => o.State == OrderState.Reminded && o.IssuedAt < until).Select(o => o.Id).ToListAsync(ct);
        await workflow.RunOnEach<CloseOrder, CloseOrder.Result>(warnings, _ => new("预警期满", $"预警满{rule.WarningClosesAfterHours}小时，自动办结"), ct);
    }

    // Most late orders are between two levels and need no action, so they are read together instead of one by one.
    private static ValueTask<List<string>> ListDueIds(IQueryable<SupervisionOrder> late, Func<SupervisionOrder, bool> due, CancellationToken ct) =>
        late.AsNoTracking().AsAsyncEnumerable().Where(due).Select(order => order.Id).ToListAsync(ct);
}
