namespace Qingjian.Registry.Labels;

/// <summary>Lists every word that sources can be filtered by: tags set by hand, the most used first, and, for bureau staff, labels.</summary>
internal static class ListTags
{
    public static async Task<Ok<List<string>>> Handle(RegistryDb db, CancellationToken ct)
    {
        var tagSets = db.Enterprises.Where(e => e.MergedInto == null).GroupBy(e => e.Tags).Select(tagSet => new { Tags = tagSet.Key, Count = tagSet.Count() });
        var tags = (await tagSets.Shared(ct))
            .SelectMany(tagSet => tagSet.Tags.Select(tag => (Tag: tag, tagSet.Count)))
            .Append((Listings.KeyUnits.Tag, Count: 1))
            .GroupBy(each => each.Tag, each => each.Count)
            .OrderByDescending(tag => tag.Sum())
            .ThenBy(tag => tag.Key, StringComparer.Ordinal)
            .Select(tag => tag.Key);
        var labels = db.Caller.EnterpriseId is null ? await db.Labels.OrderBy(l => l.Name).Select(l => l.Name).ToListAsync(ct) : [];
        return TypedResults.Ok(tags.Concat(labels).Distinct().ToList());
    }
}
