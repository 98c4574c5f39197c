namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>催办: the next level urges the bureau whose check, or the enterprise whose answer, is due.</summary>
internal sealed class UrgeOrder : EntityAction<SupervisionOrder, UrgeOrder.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Reason">What is asked.</param>
    internal sealed record Request(long Version, string Reason) : IRequest, IHasReason;

    public override Task<Refusal?> Execute(SupervisionOrder entity, Request request, UnitOfWork work)
    {
        (entity.Urged, entity.UrgedAt) = (entity.Urged + 1, work.Now);
        work.AddHistory($"催办（第{entity.Urged}次）")
            .Inform("order.urged", entity, OrderStateMachine.WaitingStates.Contains(entity.State) ? "enterprise" : "county");
        return Task.FromResult<Refusal?>(null);
    }
}
