namespace Qingjian.Matters.Deadlines;

/// <summary>An entity type with running statutory deadlines.</summary>
internal interface IRunningDeadlines
{
    /// <summary>Recalculates the deadlines with another rulebook, in the pending change of the action that loaded it. The earlier date stays with the deadline
    /// and in the history of its owner. Covers the deadlines of every division: the law and its calendar are the same for all, whoever loads them.</summary>
    /// <returns>The deadlines that moved.</returns>
    Task<IReadOnlyList<MovedDeadline>> Recount(Rulebook book, string because, CancellationToken ct);

    /// <summary>Recalculates at start-up, when only the deadlines that waited for a calendar year need it.</summary>
    Task<IReadOnlyList<MovedDeadline>> RecountWaiting(Rulebook book, string because, CancellationToken ct) => Recount(book, because, ct);
}

/// <summary>A deadline that moved with the law.</summary>
/// <param name="OwnerType">case or clue.</param>
/// <param name="OwnerId">Id of the owner.</param>
/// <param name="Owner">Its number or title.</param>
/// <param name="Name">What must be done.</param>
/// <param name="Was">The previous due day, in words.</param>
/// <param name="Now">The new due day, in words.</param>
internal sealed record MovedDeadline(string OwnerType, string OwnerId, string Owner, string Name, string Was, string Now);
