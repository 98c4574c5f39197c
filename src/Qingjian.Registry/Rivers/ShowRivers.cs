namespace Qingjian.Registry.Rivers;

/// <summary>水系: the reaches for the map, and those upstream of a place.</summary>
internal static class ShowRivers
{
    internal sealed record Reach(string Code, string Water, IReadOnlyList<double[]> Line);

    /// <param name="Upstream">The parts of the reaches that lie upstream of the requested ring.</param>
    /// <param name="Credits">Who made the data, each once.</param>
    /// <param name="WhyNone">Why nothing lies upstream of the ring, where no water is near it.</param>
    internal sealed record Rivers(
        IReadOnlyList<Reach> Reaches,
        IReadOnlyList<IReadOnlyList<double[]>> Upstream,
        IReadOnlyList<string> Credits,
        string? WhyNone
    );

    /// <param name="within">A ring of the map, see <see cref="Places.Reach"/>; null for no place.</param>
    public static async Task<Ok<Rivers>> Handle(string? within, RegistryDb db, CancellationToken ct)
    {
        var rows = await db.RiverReaches.AsNoTracking().OrderBy(row => row.Code).ToListAsync(ct);
        IReadOnlyDictionary<string, RiverNetwork.Stretch>? above = null;
        Refusal? why = null;
        if (Places.Reach.Read(within) is { } reach)
            Upstream.FindStretches(reach, new(rows)).Try(out above, out why);
        return TypedResults.Ok(
            new Rivers(
                rows.ConvertAll(row => new Reach(row.Code, row.Water, row.Line)),
                [.. (above?.Values ?? []).Select(stretch => stretch.Line.Select(corner => new[] { corner.Longitude, corner.Latitude }).ToList())],
                [.. rows.Select(row => row.Credit).Where(credit => credit.Length > 0).Distinct()],
                why?.Message
            )
        );
    }
}
