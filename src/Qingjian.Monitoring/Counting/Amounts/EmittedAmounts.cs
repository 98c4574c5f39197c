using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>Adds up day amounts for other modules.</summary>
internal sealed class EmittedAmounts(AmountRows amounts) : IEmittedAmounts
{
    public async Task<IReadOnlyList<EmittedSum>> ByEnterprise(EmittedSlice slice, CancellationToken ct)
    {
        var sums = await Of(slice)
            .GroupBy(row => new { row.EnterpriseId, row.Division })
            .Select(same => new { same.Key, Total = same.Sum(row => row.Measured + row.Substituted) })
            .ToListAsync(ct);
        return sums.ConvertAll(sum => new EmittedSum(sum.Key.EnterpriseId ?? "", sum.Key.Division, AmountRows.Kilograms(sum.Total)));
    }

    public async Task<IReadOnlyList<EmittedDay>> ByDay(EmittedSlice slice, IReadOnlyCollection<string>? enterpriseIds, CancellationToken ct)
    {
        var rows = enterpriseIds is null ? Of(slice) : Of(slice).Where(row => enterpriseIds.Contains(row.EnterpriseId!));
        var sums = await rows.GroupBy(row => row.Day)
            .OrderBy(same => same.Key)
            .Select(same => new
            {
                same.Key,
                Total = same.Sum(row => row.Measured + row.Substituted),
                Substituted = same.Sum(row => row.Substituted),
                Outlets = same.Count(),
            })
            .ToListAsync(ct);
        return sums.ConvertAll(sum => new EmittedDay(sum.Key, AmountRows.Kilograms(sum.Total), AmountRows.Kilograms(sum.Substituted), sum.Outlets));
    }

    public async Task<IReadOnlyList<OutletSum>> ByOutlet(IReadOnlyCollection<string> enterpriseIds, DateOnly first, DateOnly last, CancellationToken ct)
    {
        var sums = await amounts
            .Days(first, last, null)
            .Where(row => enterpriseIds.Contains(row.EnterpriseId!))
            .GroupBy(row => new { row.OutletId, row.Factor })
            .Select(same => new
            {
                same.Key,
                Measured = same.Sum(row => row.Measured),
                Substituted = same.Sum(row => row.Substituted),
                Valid = same.Sum(row => row.Valid),
                Stopped = same.Sum(row => row.Stopped),
            })
            .ToListAsync(ct);
        return sums.ConvertAll(sum => new OutletSum(
            sum.Key.OutletId,
            sum.Key.Factor,
            AmountRows.Kilograms(sum.Measured),
            AmountRows.Kilograms(sum.Substituted),
            sum.Valid,
            sum.Stopped
        ));
    }

    // Days with no known hour are left out, so that they do not appear as days without emissions.
    private IQueryable<DayAmount> Of(EmittedSlice slice) =>
        amounts.Days(slice.From, slice.To, slice.Division).Where(row => row.Factor == slice.Factor && row.Valid + row.Stopped + row.SubstitutedHours > 0);
}
