namespace Qingjian.Monitoring.Contract;

/// <summary>What people did with the clues of findings outside the morning list. The project that keeps clues implements it.</summary>
public interface IAnomalyClues
{
    /// <summary>The ids of the findings that somebody turned into a clue on the finding's own page after an instant.</summary>
    Task<IReadOnlyList<string>> ListHitsMadeClues(DateTimeOffset since, CancellationToken ct);

    /// <summary>Clues of <see cref="AnomalySuspected"/> that were registered after an instant and withdrawn as a mistake, in all areas.</summary>
    Task<IReadOnlyList<WithdrawnClue>> ListWithdrawn(DateTimeOffset since, CancellationToken ct);

    /// <summary>Clues of findings that were registered after an instant and whose visit has been reported.</summary>
    Task<IReadOnlyList<VisitedClue>> ListVisited(DateTimeOffset since, CancellationToken ct);
}

/// <summary>A clue whose visit is over.</summary>
/// <param name="HitId">The one finding that it was made of; null for a suspicion.</param>
/// <param name="OutletId">Outlet.</param>
/// <param name="From">Beginning of the first window.</param>
/// <param name="To">End of the last.</param>
/// <param name="ReportedAt">When the result of the visit came.</param>
public sealed record VisitedClue(string? HitId, string? OutletId, DateTimeOffset? From, DateTimeOffset? To, DateTimeOffset? ReportedAt);

/// <summary>A withdrawn clue, identified by the outlet and window that it shares with its suspicion.</summary>
/// <param name="OutletId">Outlet.</param>
/// <param name="From">Beginning of the first window.</param>
/// <param name="To">End of the last.</param>
/// <param name="RegisteredAt">When it was registered.</param>
public sealed record WithdrawnClue(string? OutletId, DateTimeOffset? From, DateTimeOffset? To, DateTimeOffset RegisteredAt);
