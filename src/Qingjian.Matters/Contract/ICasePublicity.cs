namespace Qingjian.Matters.Contract;

/// <summary>What notices, credit repair and credit reports ask of a case beside <see cref="IDecisions"/>. Scoped to the caller.</summary>
public interface ICasePublicity
{
    /// <summary>Records why a case's decision is lawfully not public, so that the case can be closed without publication; null when it is to be published after
    /// all. Idempotent.</summary>
    Task NoteUnpublished(string caseId, string? why, CancellationToken ct);

    /// <summary>Starts and ends the deadlines for publishing and withdrawing one decision, so that they appear with the other deadlines of its case.
    /// Idempotent.</summary>
    Task NoteDue(string caseId, PublicityDue due, CancellationToken ct);

    /// <summary>How far the party has done what the decision asks, today; null when the case is unknown, foreign or undecided.</summary>
    Task<Performance?> FindPerformance(string caseId, CancellationToken ct);

    /// <summary>The identity number of a party that is a natural person; else null. Personal: whoever hands it out logs that.</summary>
    Task<string?> FindIdentityNumber(string caseId, CancellationToken ct);

    /// <summary>What a case has to announce or to serve now; null when it is unknown or foreign.</summary>
    Task<CaseInPublic?> FindAnnounceable(string caseId, CancellationToken ct);
}

/// <summary>What the publication office still has to do about a decision (办法30 arts 65, 66).</summary>
/// <param name="PaperId">The decision as a paper.</param>
/// <param name="PublishFrom">Beijing day from which the time to publish runs; null when none does.</param>
/// <param name="WithdrawFrom">Beijing day from which the time to withdraw runs; null when none does.</param>
/// <param name="On">Beijing day on which a deadline that no longer runs is ended.</param>
/// <param name="Result">How it ends, in Chinese.</param>
public sealed record PublicityDue(string PaperId, DateOnly? PublishFrom, DateOnly? WithdrawFrom, DateOnly On, string Result);

/// <summary>What the file says of the carrying out of a decision.</summary>
/// <param name="Served">The party has received it.</param>
/// <param name="Owed">Fine and late fee not yet paid, yuan.</param>
/// <param name="Corrected">Whether the re-inspection found the order to rectify carried out; null where there was no order.</param>
/// <param name="Open">What else has to happen in the case first, in Chinese.</param>
public sealed record Performance(bool Served, Money Owed, bool? Corrected, IReadOnlyList<string> Open);

/// <summary>What may be said of a running case in a public notice.</summary>
/// <param name="Division">Division of the case.</param>
/// <param name="Title">案由.</param>
/// <param name="PartyName">Name of the party.</param>
/// <param name="Agency">Name of the agency.</param>
/// <param name="Address">Its address.</param>
/// <param name="Phone">Its public telephone.</param>
/// <param name="Hearing">The hearing that was set and is not recorded yet.</param>
/// <param name="Unserved">Papers for the party that are neither served nor cancelled, oldest first.</param>
public sealed record CaseInPublic(
    string Division,
    string Title,
    string PartyName,
    string Agency,
    string Address,
    string Phone,
    ComingHearing? Hearing,
    IReadOnlyList<UnservedPaper> Unserved
)
{
    /// <summary>How a notice addresses the party: 你, 你单位.</summary>
    public string You { get; init; } = "你（单位）";
}

/// <summary>A hearing that was set.</summary>
/// <param name="PaperId">Its notice to the party; another day has another notice.</param>
/// <param name="At">When.</param>
/// <param name="Place">Where.</param>
public sealed record ComingHearing(string PaperId, DateTimeOffset At, string Place);

/// <summary>A paper that waits for its service.</summary>
/// <param name="PaperId">The paper.</param>
/// <param name="Name">Title and number, e.g. 《行政处罚决定书》（演环罚〔2026〕1号）.</param>
/// <param name="Gist">Whole sentences on the outcome and the party's rights, without facts; empty where the title says enough.</param>
/// <param name="AnnouncedOn">Beijing day of its public notice in the case; a paper without one is not offered.</param>
public sealed record UnservedPaper(string PaperId, string Name, string Gist, DateOnly AnnouncedOn);
