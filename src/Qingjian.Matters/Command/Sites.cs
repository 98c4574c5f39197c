namespace Qingjian.Matters.Command;

/// <summary>A place on the map, in degrees CGCS2000.</summary>
internal sealed record Whereabouts(double Longitude, double Latitude)
{
    public static Whereabouts? Of(double? longitude, double? latitude) => (longitude, latitude) is ({ } lon, { } lat) ? new(lon, lat) : null;
}

/// <summary>Where tasks lie: at their source, or else where their clue was seen.</summary>
internal sealed class Sites(MattersDb db, ISources sources)
{
    /// <returns>A function that gives the site for a source and a clue; null where neither has a position.</returns>
    public async Task<Func<string?, string?, Whereabouts?>> LoadLookup(IEnumerable<(string? EnterpriseId, string? ClueId)> entities, CancellationToken ct)
    {
        var all = entities.ToList();
        var firms = await sources.LoadEnterprises([.. all.Select(each => each.EnterpriseId).OfType<string>().Distinct()], ct);
        var ids = all.Select(each => each.ClueId).OfType<string>().ToList();
        var clueSites = await db
            .Clues.Where(clue => ids.Contains(clue.Id))
            .Select(clue => new
            {
                clue.Id,
                clue.Longitude,
                clue.Latitude,
            })
            .ToDictionaryAsync(clue => clue.Id, clue => Whereabouts.Of(clue.Longitude, clue.Latitude), ct);
        return (enterpriseId, clueId) =>
            (firms.GetValueOrDefault(enterpriseId ?? "") is { } firm ? Whereabouts.Of(firm.Longitude, firm.Latitude) : null)
            ?? clueSites.GetValueOrDefault(clueId ?? "");
    }
}
