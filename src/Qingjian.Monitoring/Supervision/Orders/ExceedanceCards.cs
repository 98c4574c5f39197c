using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Limits;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <inheritdoc cref="IExceedances"/>
internal sealed class ExceedanceCards(MonitoringDb db) : IExceedances
{
    public async Task<IReadOnlyList<ExceedanceCard>> ListCards(IReadOnlyCollection<string> verdictIds, CancellationToken ct)
    {
        var found = await db.Verdicts.AsNoTracking().Where(v => verdictIds.Contains(v.Id)).OrderBy(v => v.StartAt).ThenBy(v => v.Id).ToListAsync(ct);
        var (outlets, days) = (found.Select(v => v.OutletId).Distinct().ToList(), found.Select(v => BeijingTime.DayOf(v.StartAt)).Distinct().ToList());
        var orders = await db
            .Orders.AsNoTracking()
            .Where(o => outlets.Contains(o.OutletId) && days.Contains(o.Day) && o.State != OrderState.Withdrawn)
            .ToListAsync(ct);
        var orderOf = orders
            .SelectMany(order => order.Occurrences, (order, each) => (each.VerdictId, order.Number))
            .ToLookup(each => each.VerdictId, each => each.Number);
        var starts = found.Select(v => v.StartAt).Distinct().ToList();
        var standing = (
            await db
                .Verdicts.Where(v =>
                    outlets.Contains(v.OutletId) && starts.Contains(v.StartAt) && v.SupersededAt == null && v.Outcome == VerdictOutcome.Exceeded
                )
                .Select(v => new
                {
                    v.OutletId,
                    v.Factor,
                    v.Period,
                    v.StartAt,
                    v.Value,
                })
                .ToListAsync(ct)
        ).ToLookup(v => (v.OutletId, v.Factor, v.Period, v.StartAt), v => v.Value);
        return found.ConvertAll(v => new ExceedanceCard(
            v.Id,
            v.OutletId,
            v.EnterpriseId!,
            v.Division,
            v.Factor,
            v.Sentence,
            v.StartAt,
            v.StartAt.AddHours(v.Period == LimitPeriod.Day ? 24 : 1),
            v.Value,
            OrderSummary.ParseUpperBound(v.Limit),
            v is { Reason: "exceeded", AwaitsReview: false },
            v.SupersededAt is null,
            standing[(v.OutletId, v.Factor, v.Period, v.StartAt)].FirstOrDefault(),
            orderOf[v.Id].FirstOrDefault(),
            v.FileIds()
        ));
    }
}
