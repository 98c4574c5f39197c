using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Times;

/// <summary>Reads only the key columns of the values.</summary>
internal sealed class SiteTimes(AmbientDb db) : ISiteTimes
{
    public async Task<IReadOnlyList<DateTimeOffset>> ListTimes(
        string siteId,
        SitePeriod period,
        DateTimeOffset from,
        DateTimeOffset until,
        int max,
        bool newestFirst,
        CancellationToken ct
    )
    {
        var rows = db.Values.Where(row => row.SiteId == siteId && row.Period == period && row.At >= from && row.At < until);
        return await (newestFirst ? rows.OrderByDescending(row => row.At) : rows.OrderBy(row => row.At)).Select(row => row.At).Take(max).ToListAsync(ct);
    }
}
