namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>签收: records the first opening by the enterprise or by a bureau. Doing it again changes nothing.</summary>
internal static class ReceiveOrder
{
    private const int MaxAttempts = 5;

    public static void Map(RouteGroupBuilder orders) => orders.MapPost("/{id}/receive", Handle).Requires(Permission.ReadOrders).WithSummary("企业签收督办单");

    // An order may change while it is being opened. The receipt depends on no particular version, so it is retried on the newer one.
    private static async Task<Refusal?> Handle(string id, MonitoringDb db, Workflow<SupervisionOrder> workflow, CancellationToken ct)
    {
        for (var tried = 1; ; tried++)
            try
            {
                return await Receive(id, db, workflow, ct);
            }
            catch (DbUpdateConcurrencyException) when (tried < MaxAttempts)
            {
                await db.DiscardChanges();
            }
    }

    private static async Task<Refusal?> Receive(string id, MonitoringDb db, Workflow<SupervisionOrder> workflow, CancellationToken ct)
    {
        if (await db.Orders.FirstOrDefaultAsync(o => o.Id == id, ct) is not { } order)
            return Refusal.NotFound;
        var caller = db.Caller;
        var deliveries = await db.Deliveries.Where(delivery => delivery.OrderId == id && delivery.ReceivedAt == null).ToListAsync(ct);
        var ownDeliveries = caller.EnterpriseId is not null
            ? deliveries.Where(delivery => delivery.To == "enterprise").ToList()
            : deliveries.Where(delivery => delivery.OrganisationId is { } organisation && organisation == caller.OrganisationId).ToList();
        if (ownDeliveries.Count == 0)
            return null;
        foreach (var delivery in ownDeliveries)
            (delivery.ReceivedAt, delivery.ReceivedBy) = (db.Now, caller.Name);
        if (caller.EnterpriseId is not null)
            (order.ReceivedAt, order.ReceivedBy) = (db.Now, caller.Name);
        await workflow.Commit(order, workflow.BeginChange(order, "receive", $"{ownDeliveries[0].Name}签收", ct));
        return null;
    }
}
