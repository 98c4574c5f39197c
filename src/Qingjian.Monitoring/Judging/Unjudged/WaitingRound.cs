namespace Qingjian.Monitoring.Judging.Unjudged;

/// <summary>Which outlets and loggers <see cref="JudgeWaiting"/> looks at next. Most wait for a limit that never comes, and each look works out their law
/// anew, so where there are very many they take turns.</summary>
internal sealed class WaitingRound
{
    public const int MaxPerRound = 1000;

    private string lastId = "";

    /// <summary>Picks the waiting subjects for the next round; null means all of them.</summary>
    public List<string>? PickNext(IReadOnlyCollection<string> waiting)
    {
        if (waiting.Count <= MaxPerRound)
            return null;
        var next = waiting.OrderBy(id => string.CompareOrdinal(id, lastId) <= 0).ThenBy(id => id, StringComparer.Ordinal).Take(MaxPerRound).ToList();
        lastId = next[^1];
        return next;
    }
}
