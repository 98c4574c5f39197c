namespace Qingjian.Ambient.Contract;

/// <summary>When a site has sent something: for reading its values from <see cref="ISites"/> page by page. Scoped to the caller of the present scope.</summary>
public interface ISiteTimes
{
    /// <summary>The oldest or the newest few starts of periods from one instant until before another, in that order.</summary>
    Task<IReadOnlyList<DateTimeOffset>> Take(
        string siteId,
        SitePeriod period,
        DateTimeOffset from,
        DateTimeOffset until,
        int max,
        bool newestFirst,
        CancellationToken ct
    );
}
