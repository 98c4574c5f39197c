using Qingjian.Judgement.Limits;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>An order leads with the sentence and the figures of its gravest verdict that still stands.</summary>
internal static class OrderSummary
{
    /// <summary>Chooses that verdict anew, if the one that the order leads with was withdrawn or replaced.</summary>
    public static async Task UpdateSummary(this MonitoringDb db, SupervisionOrder order, CancellationToken ct)
    {
        if (order.Standing.Any(each => each.Sentence == order.Summary))
            return;
        if (order.Standing.MaxBy(each => each.Multiple ?? 0) is not { } gravest)
        {
            (order.Summary, order.Value, order.Multiple) = ("重新判定后，本单所依据的判定均已变更。", null, null);
            return;
        }
        (order.Summary, order.Value, order.Multiple) = (gravest.Sentence, gravest.Value, gravest.Multiple);
        if (await db.Verdicts.AsNoTracking().SingleOrDefaultAsync(each => each.Id == gravest.VerdictId, ct) is { } verdict)
            (order.Limit, order.LimitName, order.Unit) = (ParseUpperBound(verdict.Limit), verdict.LimitName, verdict.Unit);
    }

    /// <summary>The upper end of a limit as it is written.</summary>
    public static decimal? ParseUpperBound(string? limit) => limit is not null && LimitRange.TryRead(limit, out var range) ? range.High : null;
}
