using Qingjian.Ambient.Contract;

namespace Qingjian.Exchange.Changes;

/// <summary>Periods of the reader's sites that arrived, or were corrected, declared void or restored.</summary>
internal static class ListSiteChanges
{
    /// <param name="Time">Start of the period.</param>
    /// <param name="Values">All that is valid now, by code of the factor. What is missing does not count, even if it did before.</param>
    [StableSchema("SiteChange")]
    internal sealed record Change(string SiteId, SitePeriod Period, DateTimeOffset Time, IReadOnlyDictionary<string, decimal> Values);

    /// <param name="after">The cursor of the last response; without it the feed begins with the installation's first value.</param>
    public static async Task<Outcome<ChangePage<Change>>> Handle(ISiteChanges sites, CancellationToken ct, long after = 0) =>
        await Cursors.ReadNextPage<Change>(after, await sites.FindLastPosition(ct), async cursor =>
            [.. (await sites.ListChanges(after, cursor, ct)).Select(each => new Change(each.SiteId, each.Period, each.Time, each.Values))]
        );
}
