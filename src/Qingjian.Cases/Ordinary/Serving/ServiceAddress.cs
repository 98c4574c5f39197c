namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>送达地址确认书 (DOC37): where the party receives papers, and whether it accepts them electronically. The latest signed confirmation applies.</summary>
internal sealed class ServiceAddress : IDivisionScoped
{
    public required string Id { get; init; }
    public required string CaseId { get; init; }
    public required string Division { get; init; }
    public required string Address { get; init; }
    public required string Receiver { get; init; }

    /// <summary>Fax, mailbox or mobile number that the party agreed to; null where it did not agree.</summary>
    public string? Electronic { get; init; }
    public required string PaperId { get; init; }

    /// <summary>The position within its case, counted from 1.</summary>
    public int Ordinal { get; init; }

    /// <summary>Beijing day of the party's signature; null until the signed sheet is on file.</summary>
    public DateOnly? SignedOn { get; set; }

    /// <summary>Finds the latest signed confirmation of a case.</summary>
    public static Task<ServiceAddress?> FindLatestSigned(MattersDb db, string caseId, CancellationToken ct) =>
        db.Set<ServiceAddress>()
            .AsNoTracking()
            .Where(each => each.CaseId == caseId && each.SignedOn != null)
            .OrderByDescending(each => each.Ordinal)
            .FirstOrDefaultAsync(ct);

    /// <summary>Lists the confirmations of a case, the latest first.</summary>
    public static Task<List<ServiceAddress>> ListForCase(CaseWork work) =>
        work.Db.Set<ServiceAddress>().Where(each => each.CaseId == work.Case.Id).OrderByDescending(each => each.Ordinal).ToListAsync(work.Cancellation);
}
