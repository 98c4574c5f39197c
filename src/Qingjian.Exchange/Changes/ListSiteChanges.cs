using Qingjian.Ambient.Contract;

namespace Qingjian.Exchange.Changes;

/// <summary>Periods of the reader's sites that came, were corrected, declared void or restored.</summary>
internal static class ListSiteChanges
{
    /// <param name="after">The cursor of the last answer; without it the feed begins with the first value of the house.</param>
    public static async Task<Results<Ok<ChangePage<SiteValuesChanged>>, ProblemHttpResult>> Handle(
        ISiteChanges sites,
        CancellationToken stop,
        long after = 0
    ) => await Cursors.Next(after, await sites.Last(stop), cursor => sites.Between(after, cursor, stop));
}
