namespace Qingjian.Ambient.Contract;

/// <summary>The times for which a site has values, used to read the values from <see cref="ISites"/> page by page. Limited to what the current caller may
/// see.</summary>
public interface ISiteTimes
{
    /// <summary>Lists the oldest or the newest period starts in a time range whose end is exclusive, oldest or newest first as requested.</summary>
    Task<IReadOnlyList<DateTimeOffset>> ListTimes(
        string siteId,
        SitePeriod period,
        DateTimeOffset from,
        DateTimeOffset until,
        int max,
        bool newestFirst,
        CancellationToken ct
    );
}
