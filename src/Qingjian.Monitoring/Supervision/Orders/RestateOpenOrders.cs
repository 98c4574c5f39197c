namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Earlier versions left the figures of a withdrawn verdict in its order.</summary>
internal sealed class RestateOpenOrders(MonitoringDb db, Workflow<SupervisionOrder> workflow) : IDataMigration
{
    public async Task<bool> Run(CancellationToken ct)
    {
        var open = await db.Orders.AsNoTracking().Where(order => !OrderStateMachine.DoneStates.Contains(order.State)).ToListAsync(ct);
        foreach (
            var stale in open.Where(order => order is { OfVerdicts: true, Standing.Count: > 0 } && order.Standing.All(each => each.Sentence != order.Summary))
        )
        {
            var order = await db.Orders.SingleAsync(each => each.Id == stale.Id, ct);
            await db.UpdateSummary(order, ct);
            await workflow.Commit(order, workflow.BeginChange(order, "rejudged", "原判定已经变更，本单的数值改按仍然有效的判定", ct));
        }
        return true;
    }
}
