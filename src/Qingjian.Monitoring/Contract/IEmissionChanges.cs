namespace Qingjian.Monitoring.Contract;

/// <summary>What the stacks of enterprises emitted in a stretch of time, against the days before it. Scoped to the caller.</summary>
public interface IEmissionChanges
{
    /// <summary>One line for each enterprise and factor that has hours on both sides; substituted amounts take no part.</summary>
    /// <param name="enterpriseIds">The enterprises.</param>
    /// <param name="factors">HJ 212 codes.</param>
    /// <param name="baseline">First day of the baseline, which ends where the stretch begins.</param>
    /// <param name="from">Beginning of the stretch.</param>
    /// <param name="until">Exclusive. Only whole hours count.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyList<EmissionChange>> ListChanges(
        IReadOnlyCollection<string> enterpriseIds,
        IReadOnlyCollection<string> factors,
        DateOnly baseline,
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken ct
    );
}

/// <param name="Usual">The kg that would have been emitted in the known hours of the stretch at the mean of the baseline.</param>
/// <param name="Emitted">The kg actually emitted in those hours.</param>
public sealed record EmissionChange(string EnterpriseId, string Factor, decimal Usual, decimal Emitted);
