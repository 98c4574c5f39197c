using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Anybody who holds a paper may ask whether it is ours, by its number and the digest in its check code. Nobody else can ask, because the digest
/// cannot be guessed. The answer contains only what is in the head of the paper, no party and no person.</summary>
internal static class CheckPaper
{
    /// <param name="Title">Kind of paper.</param>
    /// <param name="PrintedOn">Date of the paper.</param>
    /// <param name="FileSha256">Digest of the DOCX as issued, or of the sealed record's text.</param>
    /// <param name="LogIndex">Place in the evidence log; null while the entry waits for its checkpoint.</param>
    /// <param name="LoggedAt">When it was entered; null when it was not.</param>
    /// <param name="Cancelled">作废.</param>
    /// <param name="Corrections">Numbers of the papers that correct it.</param>
    internal sealed record Checked(
        string Title,
        string? Number,
        string Agency,
        DateOnly PrintedOn,
        string FileSha256,
        bool IsDocx,
        long? LogIndex,
        DateTimeOffset? LoggedAt,
        bool Cancelled,
        IReadOnlyList<string> Corrections
    );

    public static void Map(RouteGroupBuilder papers) => papers.MapGet("/check", Handle).Open().WithSummary("核验文书的真伪");

    private static async Task<Outcome<Checked>> Handle(
        string digest,
        PlatformDb db,
        IEnumerable<ICheckCodeSource> kinds,
        CancellationToken ct,
        string? number = null
    )
    {
        var digestPrefix = digest.Trim().ToLowerInvariant();
        if (digestPrefix.Length is < PublicSite.DigitsShown or > 64 || !digestPrefix.All(char.IsAsciiHexDigit))
            return Refusal.OfField("digest", "digest", "校验值应为文书核验码中的 32 位（或完整的 64 位）十六进制数（0-9、a-f）。");
        var paperNumber = UserInput.Optional(number);
        // The caller has no post, so papers of every area are searched. Only the paper with this digest matches.
        foreach (var kind in kinds)
            if (await kind.Find(digestPrefix, paperNumber, ct) is { } issued)
                return await BuildResult(db, issued, ct);
        return Refusal
            .Of("paper-unknown", "没有与此文号和摘要相符的文书。请核对是否扫全了核验码；若文书来自他处，它可能被改动过，或者不是本系统制作的。")
            .WithStatus(StatusCodes.Status404NotFound);
    }

    public static async Task<Checked> BuildResult(PlatformDb db, Issued issued, CancellationToken ct)
    {
        var entry = await db.Set<EvidenceRow>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(e => e.Sha256 == issued.FileSha256)
            .OrderBy(e => e.Position)
            .Select(e => new { e.LogIndex, e.At })
            .FirstOrDefaultAsync(ct);
        var corrections = await db.Set<Paper>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(p => p.CorrectsId == issued.Id)
            .OldestFirst()
            .Select(p => p.Number ?? p.Title)
            .ToListAsync(ct);
        return new(
            issued.Title,
            issued.Number,
            issued.Agency,
            issued.PrintedOn,
            issued.FileSha256,
            issued.IsDocx,
            entry?.LogIndex,
            entry?.At,
            issued.Cancelled,
            corrections
        );
    }
}
