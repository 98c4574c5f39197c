namespace Qingjian.Registry.Sources;

/// <summary>Names for what enterprises state.</summary>
internal sealed class EnterpriseNames(RegistryDb db) : IEnterpriseNames
{
    // Caches results by text, because the global search repeats the query for each of its lists.
    private readonly Dictionary<string, List<string>> renamedIdsByText = [];

    public Task<string?> FindName(string enterpriseId, CancellationToken ct) =>
        db.Enterprises.Where(e => e.Id == enterpriseId).Select(e => (string?)e.Name).FirstOrDefaultAsync(ct);

    public async Task<IReadOnlyList<string>> FindRenamedTo(string text, CancellationToken ct)
    {
        if (!db.Caller.May(Permission.ReadSources))
            return [];
        if (renamedIdsByText.TryGetValue(text, out var cachedIds))
            return cachedIds;
        var pattern = Listing.Contains(text.ToLowerInvariant());
        var found = db.Enterprises.Where(e => e.AlsoFoundBy != "" && !EF.Functions.Like(e.AlsoFoundBy, pattern, "\\"));
        return renamedIdsByText[text] = await found.WhereContains(new ListQuery(text), e => e.Name).Select(e => e.Id).ToListAsync(ct);
    }
}
