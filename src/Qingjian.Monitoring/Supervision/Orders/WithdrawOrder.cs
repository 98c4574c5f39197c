namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>撤销: the order should not have been, or has lost its ground.</summary>
internal sealed class WithdrawOrder(MonitoringDb db) : EntityAction<SupervisionOrder, CheckOrder.Request>
{
    public override async Task<Refusal?> Execute(SupervisionOrder entity, CheckOrder.Request request, UnitOfWork work)
    {
        await db.RecordCheck(entity, "withdrawn", work);
        (entity.ClosedAt, entity.CloseNote) = (work.Now, work.Audit.Reason);
        work.AddHistory("撤销督办单");
        return null;
    }
}
