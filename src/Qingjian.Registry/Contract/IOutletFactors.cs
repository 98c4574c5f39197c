namespace Qingjian.Registry.Contract;

/// <summary>Registers the factors that an outlet's loggers send. Each holds from a day on, so that earlier days replay as they were judged.</summary>
public interface IOutletFactors
{
    /// <summary>Adds factors in the units of HJ 212, or lets known factors begin earlier, in one action.</summary>
    /// <param name="sent">Factors by outlet; outlets that the caller may not see are left out.</param>
    /// <param name="confirmed">A person asked for it. Otherwise an outlet whose factors a person has entered gets no further one.</param>
    /// <param name="ct">Cancels.</param>
    /// <returns>Number of outlets that changed.</returns>
    Task<int> RegisterFactors(IReadOnlyCollection<SentFactor> sent, bool confirmed, CancellationToken ct);
}

/// <summary>A factor that came in the packets of an outlet.</summary>
/// <param name="OutletId">Outlet.</param>
/// <param name="Code">HJ 212 code.</param>
/// <param name="From">First Beijing day on which it came.</param>
public sealed record SentFactor(string OutletId, string Code, DateOnly From);
