using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Answers the Matters module's queries about orders, and records the outcome that it feeds back.</summary>
internal sealed class Orders(MonitoringDb db, Workflow<SupervisionOrder> workflow) : IOrders
{
    public async Task<OrderCard?> Find(string orderId, CancellationToken ct) =>
        await db.Orders.AsNoTracking().FirstOrDefaultAsync(o => o.Id == orderId, ct) is { } order ? await BuildCard(order, ct) : null;

    public async Task<Outcome<OrderCard>> CloseOrder(string orderId, string result, string path, bool established, CancellationToken ct)
    {
        if (await db.Orders.FirstOrDefaultAsync(o => o.Id == orderId, ct) is not { } order)
            return Refusal.Of("order-not-found", "未找到该督办单。");
        // A closed order is updated only when the penalty has been overturned, or stands once more.
        if (order.State == OrderState.Closed && order.Established == established)
            return await BuildCard(order, ct);
        return await workflow.Run<CloseOrder, CloseOrder.Result>(order, new(result, $"办结：{result}", path, established), ct) is { } why
            ? why
            : await BuildCard(order, ct);
    }

    private async Task<OrderCard> BuildCard(SupervisionOrder order, CancellationToken ct)
    {
        var ids = order.Standing.Select(each => each.VerdictId).ToList();
        var canonical = await db.Verdicts.AsNoTracking().Where(v => ids.Contains(v.Id)).Select(v => v.Canonical).ToListAsync(ct);
        var digests = canonical.SelectMany(VerdictRecord.ReadRuleDigests).Distinct().ToList();
        return new(order.Id, order.Number, order.State.InChinese(), order.Title, order.Summary, order.IssuedAt, ids, digests);
    }
}
