namespace Qingjian.Ambient.Contract;

/// <summary>The periods of sites, in the order in which their values arrived or changed. Limited to what the current caller may see.</summary>
public interface ISiteChanges
{
    /// <summary>Position of the installation's newest change; no lower position is added after it.</summary>
    Task<long> FindLastPosition(CancellationToken ct);

    /// <summary>Lists the changes after one position and up to another, each with the current values of its period.</summary>
    Task<IReadOnlyList<SiteValuesChanged>> ListChanges(long after, long last, CancellationToken ct);
}

/// <summary>A period of a site whose values arrived or changed.</summary>
/// <param name="SiteId">The site.</param>
/// <param name="Period">Whether these are hourly values or a manual sample.</param>
/// <param name="Time">Start of the period, Beijing time.</param>
/// <param name="Values">All currently valid values, by factor code. A factor that is missing has no valid value, even if it had one before.</param>
public sealed record SiteValuesChanged(string SiteId, SitePeriod Period, DateTimeOffset Time, IReadOnlyDictionary<string, decimal> Values);
