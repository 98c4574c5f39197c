using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Sources;

/// <summary>Gives the list and the map the condition from open supervision orders: an ongoing exceedance ranks above an order that is overdue or merely
/// open.</summary>
internal sealed class OrderConditions(MonitoringDb db, TimeProvider clock) : ISourceConditions
{
    private static readonly SourceCondition Exceeding = new("超标", "bad", 90),
        Overdue = new("督办逾期", "bad", 80),
        Open = new("督办中", "near", 50);

    public async Task<IReadOnlyDictionary<string, SourceCondition>> LoadConditions(IReadOnlyCollection<string> enterpriseIds, CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var wanted = enterpriseIds.ToHashSet();
        var open = await db
            .Orders.AsNoTracking()
            .Where(o => o.State == OrderState.Issued || o.State == OrderState.Answered || o.State == OrderState.SentBack)
            .Select(o => new
            {
                o.EnterpriseId,
                o.State,
                o.Trigger,
                o.Ongoing,
                o.ToAt,
                o.DueAt,
            })
            .ToListAsync(ct);
        var worst = new Dictionary<string, SourceCondition>();
        foreach (var order in open)
        {
            if (order.EnterpriseId is not { } id || !wanted.Contains(id))
                continue;
            var condition =
                order.Trigger == "hour_exceeded" && SupervisionOrder.IsGoingOn(order.Trigger, order.Ongoing, order.ToAt, now) ? Exceeding
                : order.State != OrderState.Answered && order.DueAt < now ? Overdue
                : Open;
            if (!worst.TryGetValue(id, out var before) || condition.Weight > before.Weight)
                worst[id] = condition;
        }
        return worst;
    }
}
