namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>催办: the next level urges the bureau whose check, or the enterprise whose answer, is due.</summary>
internal sealed class UrgeOrder : ActOn<SupervisionOrder, UrgeOrder.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Reason">What is asked.</param>
    internal sealed record Request(long Version, string Reason) : IAsk, IReasoned;

    public override Task<Refusal?> Do(SupervisionOrder thing, Request ask, Work work)
    {
        (thing.Urged, thing.UrgedAt) = (thing.Urged + 1, work.Now);
        work.Say($"催办（第{thing.Urged}次）").Inform("order.urged", thing, OrderLife.Waiting.Contains(thing.State) ? "enterprise" : "county");
        return Task.FromResult<Refusal?>(null);
    }
}
