using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>
/// A penalty on the spot has no case, but from its handing over the law treats it like any served decision. A <see cref="Case"/> that is no row stands in
/// for it, so that review, publication and collection have one set of rules.
/// </summary>
internal interface IStandIns
{
    /// <summary>The stand-in as the pending change leaves the penalty; null where the caller sees no penalty of this id.</summary>
    Task<Case?> Find(string id, CancellationToken ct);

    /// <summary>The stand-ins of the fines that stand against a party and were imposed between two Beijing days, whoever may see them.</summary>
    /// <param name="meant">Whether a party, with the id of its source, is the one.</param>
    Task<IReadOnlyList<Case>> Fined(DateOnly from, DateOnly to, Func<Party, string?, bool> meant, CancellationToken ct);

    /// <summary>Brings what an act did to a stand-in to its penalty, with the next commit.</summary>
    Task Keep(Case standIn, CancellationToken ct);
}
