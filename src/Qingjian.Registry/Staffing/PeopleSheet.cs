using Qingjian.Registry.Imports;

namespace Qingjian.Registry.Staffing;

/// <summary>人员名单和分工: the rows that wait in the caller's last import of people, and what taking them would mean for the parts of a case.</summary>
internal static class PeopleSheet
{
    /// <param name="BatchId">Of the import; null while no row waits.</param>
    /// <param name="Version">Of the sheet; 0 while there is none.</param>
    /// <param name="Columns">Titles, in the order of the cells.</param>
    /// <param name="Posts">Words of the posts.</param>
    /// <param name="Units">Short names of the registered units.</param>
    /// <param name="Before">Who covers the parts of a case today.</param>
    /// <param name="After">The same once the good rows are taken.</param>
    /// <param name="Unstaffed">Work beside cases that nobody does then.</param>
    /// <param name="Loose">Accounts that belong to nobody then.</param>
    internal sealed record View(
        string? BatchId,
        long Version,
        string? FileName,
        IReadOnlyList<string> Columns,
        IReadOnlyList<string> Posts,
        IReadOnlyList<string> Units,
        IReadOnlyList<PeopleColumns.Share> TeamOfFive,
        IReadOnlyList<RowView> Rows,
        Sums Sums,
        IReadOnlyList<CaseCover.UnitView> Before,
        IReadOnlyList<CaseCover.UnitView> After,
        IReadOnlyList<string> Unstaffed,
        int Loose
    );

    /// <param name="UserName">With which he will sign in; empty where he gets no account.</param>
    internal sealed record RowView(int Number, string? Sheet, IReadOnlyList<string> Cells, string UserName, IReadOnlyList<PeopleRemark> Remarks);

    /// <summary>What taking the good rows would write.</summary>
    /// <param name="Undated">New certificates without a first day, which count from today.</param>
    internal sealed record Sums(int Good, int NewPeople, int Certificates, int Undated, int NewAccounts, int KeptAccounts, int Posts);

    public static async Task<Ok<View>> Show(RegistryDb db, CaseTeams teams, CancellationToken ct) => TypedResults.Ok(await Look(db, teams, ct));

    private static async Task<View> Look(RegistryDb db, CaseTeams teams, CancellationToken ct)
    {
        var person = db.Caller.PersonId;
        var batch = await db
            .Imports.AsNoTracking()
            .Where(each => each.Kind == PeopleImport.Kind && each.PersonId == person && db.ImportParts.Any(part => part.ImportId == each.Id))
            .OrderByDescending(each => each.At)
            .ThenByDescending(each => each.Id)
            .FirstOrDefaultAsync(ct);
        var waiting = batch is null ? [] : await ImportPart.All(db, batch.Id, ct);
        var roll = await teams.Roll(ct);
        var rows = new CheckPeople(roll, teams.WarningDays).Plan(waiting);
        var (good, members) = (rows.FindAll(row => row.IsGood), teams.Members(roll, rows));
        var before = teams.Cover(roll, teams.Members(roll, []));
        return new(
            batch?.Id,
            batch?.Version ?? 0,
            batch?.FileName,
            [.. PeopleColumns.Of([]).Select(column => column.Title)],
            [.. PostWords.Words, PostWords.NoAccount],
            [.. roll.OwnUnits.Select(unit => unit.ShortName).Distinct()],
            PeopleColumns.TeamOfFive,
            [.. rows.Select(row => new RowView(row.Row.Number, row.Row.Sheet, row.Row.Cells, row.UserName, row.Remarks))],
            new(
                good.Count,
                good.Count(row => row.Stored is null),
                good.Count(row => row.Certificate is not null),
                good.Count(row => row.StoredCertificate is null && row.Certificate?.ValidFrom == roll.Today),
                good.Count(row => row.OpensAccount),
                good.Count(row => row.Account is not null),
                good.Sum(row => row.Roles.Count)
            ),
            before,
            good.Count == 0 ? before : teams.Cover(roll, members),
            [.. (await teams.Unstaffed(roll, members, ct)).Select(lack => $"{lack.Title}：{lack.Detail}")],
            CaseTeams.Loose(roll, rows)
        );
    }
}
