using Qingjian.Registry.Imports;

namespace Qingjian.Registry.Staffing;

/// <summary>人员名单和分工: the pending rows of the caller's last import of people, and how importing them would affect the staffing of the parts of a case.</summary>
internal static class PeopleSheet
{
    /// <param name="BatchId">Id of the import; null while no row is pending.</param>
    /// <param name="Version">Version of the sheet; 0 while there is none.</param>
    /// <param name="Columns">Titles, in the order of the cells.</param>
    /// <param name="Posts">Names of the posts.</param>
    /// <param name="Units">Short names of the registered units.</param>
    /// <param name="Before">Who covers the parts of a case today.</param>
    /// <param name="After">Who covers the parts once the valid rows are imported.</param>
    /// <param name="Unstaffed">Work other than cases that nobody does after the import.</param>
    /// <param name="Loose">Number of accounts that belong to nobody after the import.</param>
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

    /// <param name="UserName">The name with which the person will sign in; empty where the person gets no account.</param>
    internal sealed record RowView(int Number, string? Sheet, IReadOnlyList<string> Cells, string UserName, IReadOnlyList<PeopleRemark> Remarks);

    /// <summary>Counts of what importing the valid rows would write.</summary>
    /// <param name="Undated">New certificates without a first day, which count from today.</param>
    internal sealed record Sums(int Good, int NewPeople, int Certificates, int Undated, int NewAccounts, int KeptAccounts, int Posts);

    public static async Task<Ok<View>> Show(RegistryDb db, CaseTeams teams, CancellationToken ct) => TypedResults.Ok(await BuildView(db, teams, ct));

    private static async Task<View> BuildView(RegistryDb db, CaseTeams teams, CancellationToken ct)
    {
        var person = db.Caller.PersonId;
        var batch = await db
            .Imports.AsNoTracking()
            .Where(each => each.Kind == PeopleImport.Kind && each.PersonId == person && db.ImportParts.Any(part => part.ImportId == each.Id))
            .OrderByDescending(each => each.At)
            .ThenByDescending(each => each.Id)
            .FirstOrDefaultAsync(ct);
        var pendingRows = batch is null ? [] : await ImportPart.LoadAllRows(db, batch.Id, ct);
        var roll = await teams.LoadRoll(ct);
        var rows = new CheckPeople(roll, teams.WarningDays).Plan(pendingRows);
        var (good, members) = (rows.FindAll(row => row.IsGood), teams.ListMembers(roll, rows));
        var currentCover = teams.AssessUnits(roll, teams.ListMembers(roll, []));
        return new(
            batch?.Id,
            batch?.Version ?? 0,
            batch?.FileName,
            [.. PeopleColumns.BuildColumns([]).Select(column => column.Title)],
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
            currentCover,
            good.Count == 0 ? currentCover : teams.AssessUnits(roll, members),
            [.. (await teams.ListUnstaffedWork(roll, members, ct)).Select(lack => $"{lack.Title}：{lack.Detail}")],
            CaseTeams.CountUnlinkedAccounts(roll, rows)
        );
    }
}
