using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Overview;

/// <summary>A figure with its share in each division, so that a screen can step through the counties without another request.</summary>
/// <param name="Title">What is counted.</param>
/// <param name="Unit">E.g. 件.</param>
/// <param name="Definition">What is counted and what is not, in Chinese.</param>
/// <param name="Path">Console address of the rows; with <c>division</c> added, of those in one part.</param>
/// <param name="Parts">The number of rows by division code; a division without rows is left out.</param>
public sealed record Tally(string Title, string Unit, string Definition, string Path, IReadOnlyDictionary<string, int> Parts)
    : Figure(Title, Parts.Values.Sum(), Unit, Definition, Path)
{
    /// <summary>Counts rows by their division in one query.</summary>
    public static async Task<IReadOnlyDictionary<string, int>> Count<T>(IQueryable<T> rows, CancellationToken ct)
        where T : class, IDivisionScoped =>
        await rows.GroupBy(row => row.Division)
            .Select(group => new { group.Key, Count = group.Count() })
            .ToDictionaryAsync(group => group.Key, group => group.Count, ct);
}
