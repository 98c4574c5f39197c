using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Passes electricity findings to the supervision rules, which answer treatment that is off during production at once.</summary>
[StoredName("Qingjian.Monitoring.Supervision.OrderFromElectricity", Title = "由用电异常生成督办单")]
internal sealed class OrderFromElectricity(ISources sources, IssueOrder issue) : IHandle<ElectricityBreach>
{
    public async Task HandleEvent(ElectricityBreach message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        // Work during an ordered stop is a verdict, which raises its own order.
        if (message.Kind == "order_not_executed")
            return;
        // Meters belong to the enterprise, orders to an outlet: the stack stands for it where there is one.
        var outlets = await sources.OutletsOf(message.EnterpriseId, ct);
        if ((outlets.FirstOrDefault(each => each is { Closed: false, Medium: Medium.Air }) ?? outlets.FirstOrDefault(each => !each.Closed)) is not { } outlet)
            return;
        await issue.HandleEvent(
            new SupervisionEvent(message.FindingId, "power_abnormal", outlet.Id, "", "用电", message.From, message.To, message.Summary, "yellow", "memory"),
            ct
        );
    }
}
