namespace Qingjian.Cases.Ordinary;

/// <summary>
/// A penalty on the spot has no case, but from its handing over the law treats it like any served decision. A <see cref="Case"/> that is no row stands in
/// for it, so that review, publication and collection have one set of rules.
/// </summary>
internal interface IStandIns
{
    /// <summary>The stand-in as the pending change leaves the penalty; null where the caller sees no penalty of this id.</summary>
    Task<Case?> Find(string id, CancellationToken stop);

    /// <summary>Brings what an act did to a stand-in to its penalty, with the next commit.</summary>
    Task Keep(Case standIn, CancellationToken stop);
}
