using Qingjian.Monitoring.Judging.Spans;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>Amounts as they are counted now, for what is judged over a year.</summary>
internal sealed class YearAmounts(MonitoringDb db) : IYearAmounts
{
    public async Task<IReadOnlyList<CountedAmount>> ListSums(DateOnly first, DateOnly last, string? enterpriseId, CancellationToken ct)
    {
        var sums = await QueryCurrent(first, last)
            .Where(row => enterpriseId == null || row.EnterpriseId == enterpriseId)
            .GroupBy(row => new { row.OutletId, row.Factor })
            .Select(group => new
            {
                group.Key.OutletId,
                group.Key.Factor,
                Measured = group.Sum(row => row.Measured),
                Substituted = group.Sum(row => row.Substituted),
            })
            .ToListAsync(ct);
        return sums.ConvertAll(sum => new CountedAmount(sum.OutletId, sum.Factor, last, sum.Measured / DayAmount.Scale, sum.Substituted / DayAmount.Scale));
    }

    public async Task<IReadOnlyList<CountedAmount>> ListDays(string outletId, string factor, DateOnly first, DateOnly last, CancellationToken ct)
    {
        var days = await QueryCurrent(first, last)
            .Where(row => row.OutletId == outletId && row.Factor == factor)
            .OrderBy(row => row.Day)
            .Select(row => new
            {
                row.Day,
                row.Measured,
                row.Substituted,
            })
            .ToListAsync(ct);
        return days.ConvertAll(day => new CountedAmount(outletId, factor, day.Day, day.Measured / DayAmount.Scale, day.Substituted / DayAmount.Scale));
    }

    private IQueryable<DayAmount> QueryCurrent(DateOnly first, DateOnly last) =>
        db.DayAmounts.AsNoTracking().Where(row => row.SupersededAt == null && row.Day >= first && row.Day <= last);
}
