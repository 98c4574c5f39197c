namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>撤销: the order should not have been, or has lost its ground.</summary>
internal sealed class WithdrawOrder(MonitoringDb db) : ActOn<SupervisionOrder, CheckOrder.Request>
{
    public override async Task<Refusal?> Do(SupervisionOrder thing, CheckOrder.Request ask, Work work)
    {
        await db.Settle(thing, "withdrawn", work);
        (thing.ClosedAt, thing.CloseNote) = (work.Now, work.Act.Reason);
        work.Say("撤销督办单");
        return null;
    }
}
