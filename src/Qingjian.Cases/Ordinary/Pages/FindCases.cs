using Qingjian.Platform.Core.Search;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>Cases in the one search box, by title or number.</summary>
internal sealed class FindCases(MattersDb db, IIndexedIds index) : ISourceSearch
{
    public int Order => 50;
    public bool FindsMatters => true;

    public async Task<IReadOnlyList<SearchHit>> Find(string text, int max, CancellationToken ct)
    {
        if (!db.Caller.May(Permission.ReadCases))
            return [];
        var ids = await index.FindIds<Case>(text, ct);
        var found = await db.Set<Case>()
            .Where(c => ids.Contains(c.Id))
            .WhereContains(new ListQuery(text), c => c.Title, c => c.Number)
            .OrderByDescending(c => c.CreatedAt)
            .Take(max)
            .Select(c => new
            {
                c.Id,
                c.Title,
                c.Number,
                c.State,
            })
            .ToListAsync(ct);
        return [.. found.Select(c => new SearchHit("案件", c.Id, c.Title, $"{c.Number} {c.State.InChinese()}".Trim(), $"/cases/{c.Id}"))];
    }
}
