namespace Qingjian.Ambient.Contract;

/// <summary>The periods of sites in the order in which their values came or were changed. Scoped to the caller of the present scope.</summary>
public interface ISiteChanges
{
    /// <summary>Position of the newest change of the house; no lower one comes after it.</summary>
    Task<long> Last(CancellationToken ct);

    /// <summary>The changes behind one position and up to another, each with what its period holds now.</summary>
    Task<IReadOnlyList<SiteValuesChanged>> Between(long after, long last, CancellationToken ct);
}

/// <summary>A period of a site that came or was changed.</summary>
/// <param name="SiteId">The site.</param>
/// <param name="Period">Which values.</param>
/// <param name="Time">Start of the period, Beijing time.</param>
/// <param name="Values">All that is valid now, by code of the factor. What is missing does not count, even if it did before.</param>
public sealed record SiteValuesChanged(string SiteId, SitePeriod Period, DateTimeOffset Time, IReadOnlyDictionary<string, decimal> Values);
