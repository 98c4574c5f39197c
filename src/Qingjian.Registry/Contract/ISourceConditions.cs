namespace Qingjian.Registry.Contract;

/// <summary>Reports the current condition of a source (超标, 离线, 正常 …). Modules that know a condition register an implementation; the list and the map show the
/// worst.</summary>
public interface ISourceConditions
{
    /// <summary>Conditions by enterprise id; an enterprise about which nothing is known is left out.</summary>
    Task<IReadOnlyDictionary<string, SourceCondition>> LoadConditions(IReadOnlyCollection<string> enterpriseIds, CancellationToken ct);
}

/// <summary>Joins what several <see cref="ISourceConditions"/> say.</summary>
public static class SourceConditions
{
    /// <summary>The worst condition of each enterprise about which anything is known.</summary>
    public static async Task<Dictionary<string, SourceCondition>> FindWorst(
        this IEnumerable<ISourceConditions> providers,
        IReadOnlyCollection<string> ids,
        CancellationToken ct
    )
    {
        var worst = new Dictionary<string, SourceCondition>();
        foreach (var provider in providers)
        foreach (var (id, condition) in await provider.LoadConditions(ids, ct))
            if (!worst.TryGetValue(id, out var before) || condition.Weight > before.Weight)
                worst[id] = condition;
        return worst;
    }
}

/// <summary>The current condition of a source.</summary>
/// <param name="Word">Chinese word shown, e.g. 超标.</param>
/// <param name="Tone">good, near, bad, paused or plain: the colour that goes with the word.</param>
/// <param name="Weight">The greatest wins: 超标 90, 督办逾期 80, 离线 60, 正常 10.</param>
public sealed record SourceCondition(string Word, string Tone, int Weight);
