namespace Qingjian.Registry.Imports;

/// <summary>A heading of a bureau's own lists and the column of the template it stands for: chosen once, remembered for the next upload.</summary>
internal sealed class ImportHeading : IDivisionScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Kind { get; init; }
    public required string Heading { get; init; }
    public required string Column { get; set; }
    public required string PersonId { get; set; }
    public DateTimeOffset At { get; set; }
}

/// <summary>What a bureau chose before.</summary>
internal static class HeadingMemory
{
    /// <summary>Headings of a kind of table with their columns, of the caller's own bureau.</summary>
    public static async Task<IReadOnlyDictionary<string, string>> Load(RegistryDb db, string kind, CancellationToken ct)
    {
        var division = GetOwnDivision(db);
        return await db.Headings.AsNoTracking().Where(h => h.Division == division && h.Kind == kind).ToDictionaryAsync(h => h.Heading, h => h.Column, ct);
    }

    /// <summary>Keeps what was chosen; a heading that is now left out is forgotten. Written with the commit of the upload.</summary>
    public static async Task Remember(RegistryDb db, string kind, IReadOnlyList<Heading> headings, CancellationToken ct)
    {
        var division = GetOwnDivision(db);
        var known = await db.Headings.Where(h => h.Division == division && h.Kind == kind).ToDictionaryAsync(h => h.Heading, ct);
        foreach (var heading in headings.DistinctBy(h => h.Title))
        {
            var existing = known.GetValueOrDefault(heading.Title);
            if (heading.Column is null || heading.Column == heading.Title)
            {
                if (existing is not null)
                    db.Headings.Remove(existing);
            }
            else if (existing is null)
                db.Headings.Add(
                    new()
                    {
                        Id = NewId.Make(),
                        Division = division,
                        Kind = kind,
                        Heading = heading.Title,
                        Column = heading.Column,
                        PersonId = db.Caller.PersonId,
                        At = db.Now,
                    }
                );
            else if (existing.Column != heading.Column)
                (existing.Column, existing.PersonId, existing.At) = (heading.Column, db.Caller.PersonId, db.Now);
        }
    }

    private static string GetOwnDivision(RegistryDb db) => db.Caller.DivisionCode;
}
