namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Clues that grid workers reported from their rounds.</summary>
internal sealed class CountPatrolFindings(MattersDb db) : IPatrolFindings
{
    public async Task<IReadOnlyDictionary<string, int>> CountSince(DateTimeOffset since, IReadOnlyCollection<string> grids, CancellationToken ct) =>
        await db
            .Clues.EvenWithheld()
            .Where(c => c.GridId != null && grids.Contains(c.GridId) && c.RegisteredAt >= since)
            .GroupBy(c => c.GridId!)
            .Select(g => new { g.Key, Count = g.Count() })
            .ToDictionaryAsync(g => g.Key, g => g.Count, ct);
}
