using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>The first steps on the way to a case: orders that ask for an answer, and those that got one.</summary>
internal sealed class OrderStages(MonitoringDb db) : IStageSource
{
    public async Task<IReadOnlyList<Stage>> Read(string? division, StageSpan span, CancellationToken ct)
    {
        var (since, from) = (BeijingTime.StartOf(span.Before), BeijingTime.StartOf(span.From));
        var orders = await db
            .Orders.AsNoTracking()
            .InDivision(division)
            .Where(OrderMeasures.ByKey["needed"].Counts)
            .Where(o => o.IssuedAt >= since)
            .Select(o => new { o.IssuedAt, o.FirstAnsweredAt })
            .ToListAsync(ct);
        var periodOrders = orders.FindAll(o => o.IssuedAt >= from);
        var answered = periodOrders.FindAll(o => o.FirstAnsweredAt is not null);
        var now = db.Now;
        var all = db.Orders.AsNoTracking().InDivision(division);
        return
        [
            new(
                10,
                OrderMeasures.BuildFigure("needed", periodOrders.Count, span.ToQueryString(division)) with
                {
                    Title = "须反馈督办",
                },
                [
                    WaitingFigure("待反馈", "已下发或已退回、等待企业反馈的督办单", await all.CountAsync(ListOrders.IsWaiting, ct), "state=waiting"),
                    WaitingFigure(
                        "逾期",
                        "反馈期限已过、仍未反馈的督办单",
                        await all.CountAsync(o => OrderStateMachine.WaitingStates.Contains(o.State) && o.DueAt < now, ct),
                        "overdue=true"
                    ),
                ],
                Days: null,
                DaysBefore: null,
                Permission.ReadOrders
            ),
            new(
                20,
                OrderMeasures.BuildFigure("answered", answered.Count, span.ToQueryString(division)) with
                {
                    Title = "企业反馈",
                },
                [WaitingFigure("待核查", "已反馈、尚未核查的督办单", await all.CountAsync(o => o.State == OrderState.Answered, ct), "state=answered")],
                StageSpan.Median(answered.Select(o => o.FirstAnsweredAt!.Value - o.IssuedAt)),
                StageSpan.Median(orders.Where(o => o.IssuedAt < from && o.FirstAnsweredAt is not null).Select(o => o.FirstAnsweredAt!.Value - o.IssuedAt)),
                Permission.ReadOrders
            ),
        ];

        Figure WaitingFigure(string title, string definition, int value, string asked) =>
            new(title, value, "件", definition, $"/orders?{asked}{StageSpan.FormatDivisionQuery('&', division)}");
    }
}
