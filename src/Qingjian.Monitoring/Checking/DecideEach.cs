namespace Qingjian.Monitoring.Checking;

/// <summary>One decision for many findings or matters, which have no state machine. Each has its own commit, and a refusal leaves the others alone.</summary>
internal static class DecideEach
{
    public const int MaxKeys = 200;

    /// <summary>For an entity that is gone, or that the caller may not see.</summary>
    public static readonly Refusal Missing = Refusal.Of("not-found", "该项已经不在列表中，请刷新后查看。");

    internal sealed record RefusedItem(string Key, string Why);

    internal sealed record Answer(int Done, IReadOnlyList<RefusedItem> Refused)
    {
        /// <summary>What the caller still has to do himself, in Chinese; null for nothing.</summary>
        public string? Note { get; init; }
    }

    /// <summary>Where none could be decided, the answer is the refusal of the first.</summary>
    public static async Task<Outcome<Answer>> DecideAll(IReadOnlyList<string>? keys, Func<string, Task<Refusal?>> decide)
    {
        if (keys is not { Count: > 0 and <= MaxKeys } || keys.Any(string.IsNullOrEmpty))
            return Refusal.Of("too-many-things", $"请选择1至{MaxKeys}项；如有更多，请分批办理。");
        var (doneCount, refused) = (0, new List<(string Key, Refusal Why)>());
        foreach (var key in keys.Distinct())
            if (await decide(key) is { } why)
                refused.Add((key, why));
            else
                doneCount++;
        if (doneCount == 0)
            return refused[0].Why == Missing ? Refusal.NotFound : refused[0].Why;
        return new Answer(doneCount, refused.ConvertAll(each => new RefusedItem(each.Key, each.Why.Message)));
    }
}
