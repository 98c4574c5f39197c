using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>核查: what the decisions of an officer on an answer have in common.</summary>
internal static class CheckOrder
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Reason">Opinion of the officer.</param>
    /// <param name="AcceptMarks">Accepting: also accept the marks, so that the hours are judged anew.</param>
    internal sealed record Request(long Version, string Reason, bool AcceptMarks = false) : IRequest, IHasReason;

    /// <summary>Records who checked the order, and stores the outcome with the open answer.</summary>
    /// <returns>The answer that was open; null when there was none.</returns>
    public static async Task<OrderAnswer?> RecordCheck(this MonitoringDb db, SupervisionOrder order, string outcome, UnitOfWork work)
    {
        (order.CheckedAt, order.CheckedBy) = (work.Now, work.Caller.Name);
        if (outcome != "sentBack")
            work.Publish(new OrderDecided(order.Id, order.OutletId, order.Trigger, order.Factor, order.Day, $"{order.Number}已由{work.Caller.Name}处理"));
        var answer = await db
            .Answers.Where(a => a.OrderId == order.Id && a.Outcome == null)
            .OrderByDescending(a => a.Position)
            .ThenByDescending(a => a.At)
            .FirstOrDefaultAsync(work.Cancellation);
        if (answer is not null)
            (answer.Outcome, answer.OutcomeReason, answer.OutcomeAt, answer.OutcomeBy) = (outcome, work.Audit.Reason, work.Now, work.Caller.Name);
        return answer;
    }
}
