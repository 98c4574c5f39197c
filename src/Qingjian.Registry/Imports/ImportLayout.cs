namespace Qingjian.Registry.Imports;

/// <summary>A layout (表式) as a person of a bureau has read it: what each column stands for, and which are not needed. It holds for sheets with the very
/// same headings.</summary>
internal sealed class ImportLayout : IDivisionScoped
{
    public required string Division { get; init; }
    public required string Kind { get; init; }

    /// <summary>SHA-256 of the headings in their order.</summary>
    public required string Digest { get; init; }
    public required IReadOnlyList<HeadingChoice> Choices { get; set; }
    public required string PersonId { get; set; }
    public DateTimeOffset At { get; set; }

    public static string DigestOf(SheetRow head) =>
        Convert.ToHexStringLower(
            System.Security.Cryptography.SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', head.Cells.Select(Headings.Normalise)).TrimEnd('\n')))
        );

    public static Task<Dictionary<string, IReadOnlyList<HeadingChoice>>> LoadAll(RegistryDb db, string kind, CancellationToken ct) =>
        QueryOwn(db, kind).AsNoTracking().ToDictionaryAsync(layout => layout.Digest, layout => layout.Choices, ct);

    /// <summary>Adds a remembered layout to the pending changes. Units are not remembered, because the next file with the same headings may have
    /// others.</summary>
    public static async Task Remember(RegistryDb db, string kind, SheetLayout sheet, CancellationToken ct)
    {
        List<HeadingChoice> choices = [.. sheet.Headings.Select(heading => new HeadingChoice(heading.At, heading.Column, Skip: heading.How == "skipped"))];
        if (await QueryOwn(db, kind).SingleOrDefaultAsync(layout => layout.Digest == sheet.Digest, ct) is { } known)
            (known.Choices, known.PersonId, known.At) = (choices, db.Caller.PersonId, db.Now);
        else
            db.Add(
                new ImportLayout
                {
                    Division = db.Caller.DivisionCode,
                    Kind = WordMemory.GetOwnKindKey(db, kind),
                    Digest = sheet.Digest,
                    Choices = choices,
                    PersonId = db.Caller.PersonId,
                    At = db.Now,
                }
            );
    }

    private static IQueryable<ImportLayout> QueryOwn(RegistryDb db, string kind)
    {
        var (division, ownKind) = (db.Caller.DivisionCode, WordMemory.GetOwnKindKey(db, kind));
        return db.Set<ImportLayout>().Where(layout => layout.Division == division && layout.Kind == ownKind);
    }
}
