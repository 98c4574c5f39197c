using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>A paper with the agency's official seal (电子印章) on it. Queries of it are not filtered: find the <see cref="Paper"/> first.</summary>
public sealed class StampedPaper
{
    /// <summary>Id of the request by which it was stamped.</summary>
    public required string Id { get; init; }
    public required string PaperId { get; init; }
    public required string SealId { get; init; }
    public required string SealName { get; init; }
    public DateTimeOffset StampedAt { get; init; }
    public required string ApprovedByName { get; init; }
    public required string KeeperName { get; init; }

    /// <summary>Both digests are entries of the evidence log, under the entity that owns the paper.</summary>
    public required string PdfSha256 { get; init; }
    public required string OfdSha256 { get; init; }

    /// <summary>Why this use of the seal was annulled; null while it is valid.</summary>
    public string? AnnulledReason { get; set; }
}

/// <summary>The signed files of a <see cref="StampedPaper"/> under its id, or the sample of a seal under the id of the seal.</summary>
public sealed class StampedFiles
{
    public required string Id { get; init; }

    [Encrypted("制发的文书")]
    public required byte[] Pdf { get; init; }

    [Encrypted("制发的文书")]
    public required byte[] Ofd { get; init; }

    internal FileContentHttpResult Download(string name, bool ofd) =>
        ofd ? TypedResults.File(Ofd, "application/ofd", $"{name}.ofd") : TypedResults.File(Pdf, "application/pdf", $"{name}.pdf");
}

/// <summary>Finds stamped papers.</summary>
public static class StampedPapers
{
    /// <summary>The valid stamps of the given papers, by paper id.</summary>
    public static Task<Dictionary<string, StampedPaper>> FindStamped(this ModuleDb db, IReadOnlyCollection<string> paperIds, CancellationToken ct) =>
        db.Set<StampedPaper>()
            .AsNoTracking()
            .Where(each => paperIds.Contains(each.PaperId) && each.AnnulledReason == null)
            .ToDictionaryAsync(each => each.PaperId, ct);

    /// <summary>The PDF and the OFD as they were signed.</summary>
    public static Task<StampedFiles> LoadStampedFiles(this ModuleDb db, StampedPaper stamped, CancellationToken ct) =>
        db.Set<StampedFiles>().AsNoTracking().SingleAsync(each => each.Id == stamped.Id, ct);

    /// <summary>The stamped paper whose PDF or OFD has this SHA-256 (lower-case hexadecimal), in any area and even if it was annulled.</summary>
    public static Task<StampedPaper?> FindStampedByDigest(this ModuleDb db, string sha256, CancellationToken ct) =>
        db.Set<StampedPaper>().AsNoTracking().OrderBy(each => each.Id).FirstOrDefaultAsync(each => each.PdfSha256 == sha256 || each.OfdSha256 == sha256, ct);
}
