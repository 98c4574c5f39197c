namespace Qingjian.Monitoring.Contract;

/// <summary>What automatic monitoring says of an enterprise, as the public may see it.</summary>
public interface IPublicFigures
{
    /// <summary>The enterprises that have automatic monitoring, by id, each with its current state.</summary>
    Task<IReadOnlyDictionary<string, string>> LoadStates(CancellationToken ct);

    /// <summary>The newest values, the last thirty days and the year of one enterprise. Not scoped: the caller has chosen one that is public.</summary>
    Task<PublicFigures> LoadFigures(string enterpriseId, CancellationToken ct);

    /// <summary>The enterprises that were over a limit on some Beijing days, both inclusive. What still waits for a review is left out.</summary>
    Task<IReadOnlyList<PublicExceedance>> ListExceedances(DateOnly from, DateOnly until, CancellationToken ct);
}

/// <summary>One enterprise over its limits.</summary>
/// <param name="Days">On which, in their order.</param>
/// <param name="Say">Factor, highest value and limit.</param>
/// <param name="Orders">Supervision orders on those days; withdrawn and sealed ones are left out.</param>
/// <param name="Answered">Of these, answered by the enterprise.</param>
/// <param name="Closed">The number of these orders that have ended. Whether one became a clue is not disclosed.</param>
public sealed record PublicExceedance(string EnterpriseId, IReadOnlyList<DateOnly> Days, string Say, int Orders, int Answered, int Closed);

/// <summary>Figures of one enterprise.</summary>
/// <param name="Outlets">Newest hour of each outlet.</param>
/// <param name="Days">The last thirty Beijing days, oldest first.</param>
/// <param name="Year">Amounts of the year so far that have a permitted quantity.</param>
/// <param name="YearUntil">Last Beijing day that the amounts hold; null without any.</param>
public sealed record PublicFigures(IReadOnlyList<PublicOutlet> Outlets, IReadOnlyList<PublicDay> Days, IReadOnlyList<PublicAmount> Year, DateOnly? YearUntil);

/// <param name="Name">Code and name.</param>
/// <param name="At">Beginning of the hour; null when nothing came in the last 24 hours.</param>
/// <param name="Note">Why there is no value or no later one, or that they are not judged, in Chinese; otherwise null.</param>
public sealed record PublicOutlet(string Name, DateTimeOffset? At, string? Note, IReadOnlyList<PublicValue> Values);

/// <param name="Name">Factor in Chinese.</param>
/// <param name="Value">Hour mean; null when the value does not count, and <paramref name="Word"/> says why.</param>
/// <param name="Lower">Lower bound, for pH and its like.</param>
/// <param name="Limit">Upper limit in the same unit; null where none binds an hour.</param>
/// <param name="Word">Why the value does not count.</param>
public sealed record PublicValue(string Name, decimal? Value, string Unit, decimal? Lower, decimal? Limit, string? Word);

/// <param name="State">over, good, stopped or none.</param>
/// <param name="Say">What was over its limit: factor, highest value and limit. On other days, which factors had no valid data.</param>
public sealed record PublicDay(DateOnly Day, string State, string Say);

/// <param name="Name">Factor in Chinese.</param>
/// <param name="Tonnes">Year so far.</param>
/// <param name="Permit">Permitted in the year, t/a.</param>
public sealed record PublicAmount(string Name, decimal Tonnes, decimal Permit)
{
    /// <summary>Some hours are neither measured nor substituted, so the sum may be too small.</summary>
    public bool Incomplete { get; init; }
}
