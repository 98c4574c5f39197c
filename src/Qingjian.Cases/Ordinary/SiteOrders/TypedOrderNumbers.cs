using Qingjian.Platform.Documents.Papers.Numbers;

namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>Lists order numbers from phones that the server did not assign, so that no series assigns them again.</summary>
internal sealed class TypedOrderNumbers(MattersDb db) : IEarlierNumbers
{
    public async Task<IReadOnlyList<string>> ListForYear(int year, CancellationToken ct)
    {
        var digits = year.ToString(CultureInfo.InvariantCulture);
        return await db.Set<SiteOrder>()
            .IgnoreQueryFilters()
            .Where(order => order.Number.Contains(digits) && !db.Set<PaperNumber>().Any(given => given.Number == order.Number))
            .Select(order => order.Number)
            .ToListAsync(ct);
    }
}
