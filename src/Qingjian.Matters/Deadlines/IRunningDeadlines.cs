namespace Qingjian.Matters.Deadlines;

/// <summary>A kind of thing with deadlines of the law that run.</summary>
internal interface IRunningDeadlines
{
    /// <summary>Works them out again with another book, in the pending change of the act that brought it. The earlier day stays with the deadline and on
    /// the time line of its owner. Deadlines of every division: the law and its calendar are one for all, whoever loads them.</summary>
    /// <returns>Those that moved.</returns>
    Task<IReadOnlyList<MovedDeadline>> Recount(Rulebook book, string because, CancellationToken ct);

    /// <summary>The same at a start, where only those that waited for a year of the calendar need it.</summary>
    Task<IReadOnlyList<MovedDeadline>> RecountWaiting(Rulebook book, string because, CancellationToken ct) => Recount(book, because, ct);
}

/// <summary>A deadline that moved with the law.</summary>
/// <param name="OwnerType">case or clue.</param>
/// <param name="OwnerId">Id of the owner.</param>
/// <param name="Owner">Its number or title.</param>
/// <param name="Name">What must be done.</param>
/// <param name="Was">The day before, in words.</param>
/// <param name="Now">The day after, in words.</param>
internal sealed record MovedDeadline(string OwnerType, string OwnerId, string Owner, string Name, string Was, string Now);
