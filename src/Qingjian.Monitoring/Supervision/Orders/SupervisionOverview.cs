using Qingjian.Judgement.Exceedance;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Exceedances that stand and orders that wait.</summary>
internal sealed class SupervisionOverview(MonitoringDb db) : IOverviewSource
{
    public int Order => 15;

    public async Task<IReadOnlyList<OverviewCard>> Read(string area, CancellationToken ct)
    {
        var now = db.Now;
        var verdicts = db.Verdicts.AsNoTracking().Where(v => v.Division.StartsWith(area) && v.SupersededAt == null && v.Outcome == VerdictOutcome.Exceeded);
        var orders = db.Orders.AsNoTracking().Where(o => o.Division.StartsWith(area));
        return
        [
            new(
                "verdicts",
                "督办",
                "超标判定",
                await verdicts.CountAsync(ct),
                "次",
                "判定为超标、至今有效的结论",
                "/verdicts?state=exceeded",
                Permission.ReadVerdicts
            ),
            new(
                "verdicts-review",
                "督办",
                "待审核数据",
                await db.Verdicts.AsNoTracking().CountAsync(v => v.Division.StartsWith(area) && v.SupersededAt == null && v.AwaitsReview, ct),
                "项",
                "须由人员审核决定的判定",
                "/verdicts?state=review",
                Permission.ReviewData
            ),
            OrderCountCard(
                    "orders-issued",
                    "待企业反馈",
                    "已下发或已退回、等待企业反馈的督办单",
                    await orders.CountAsync(ListOrders.IsWaiting, ct),
                    "/orders?state=waiting"
                )
                .NearAboveZero(),
            OrderCountCard(
                    "orders-overdue",
                    "反馈逾期",
                    "反馈期限已过、仍未反馈的督办单",
                    await orders.CountAsync(o => OrderStateMachine.WaitingStates.Contains(o.State) && o.DueAt < now, ct),
                    "/orders?overdue=true"
                )
                .BadAboveZero(),
            new OverviewCard(
                "duty-alarms",
                "督办",
                "未处置报警",
                await db.Alarms.CountAsync(a => a.Division.StartsWith(area) && a.AcknowledgedAt == null, ct),
                "条",
                "值班人员尚未处置的报警",
                "/duty/alarms?state=open",
                Permission.ReadDuty
            ).NearAboveZero(),
            OrderCountCard(
                    "orders-answered",
                    "待核查",
                    "已反馈、尚未核查的督办单",
                    await orders.CountAsync(o => o.State == OrderState.Answered, ct),
                    "/orders?state=answered"
                )
                .NearAboveZero(),
        ];

        static OverviewCard OrderCountCard(string key, string title, string definition, int value, string path) =>
            new(key, "督办", title, value, "件", definition, path, Permission.ReadOrders);
    }
}
