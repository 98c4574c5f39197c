using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Forecasts.Method;

namespace Qingjian.Ambient.Forecasts;

/// <summary>The hours of sites in some days, each site read once.</summary>
/// <param name="until">Exclusive.</param>
internal sealed class SiteHours(ISites sites, DateOnly first, DateOnly until)
{
    private readonly Dictionary<string, HourTable> read = [];

    /// <summary>Of several sites, their mean.</summary>
    public async Task<HourTable> Of(IReadOnlyList<string> siteIds, CancellationToken stop)
    {
        foreach (var id in siteIds.Except(read.Keys).ToList())
            read[id] = HourTable.Of(await sites.Readings([id], SitePeriod.Hour, BeijingTime.StartOf(first), BeijingTime.StartOf(until), stop), first, until);
        return HourTable.Mean([.. siteIds.Select(id => read[id])]);
    }
}
