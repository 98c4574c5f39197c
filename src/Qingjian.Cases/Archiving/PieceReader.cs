using Qingjian.Cases.Binding;
using Qingjian.Evidence.Bundles;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Cases.Archiving;

/// <summary>Reads every document of a case file: compares it with its recorded digest, verifies its seal, opens it and counts its pages.</summary>
internal sealed class PieceReader(MattersDb db, FileStore files, PdfConverter converter)
{
    // With folder and extension, a name stays under 255 bytes and leaves most of the 260 characters of a Windows path to whoever unpacks it.
    private const int LongestTitle = 50;

    // Identical content is stored only once in a package.
    private readonly Dictionary<string, PlacedContent> contentByDigest = [];

    /// <summary>The folder and name without an extension. The leading ordinal makes the name unique and avoids the names that Windows reserves.</summary>
    public static string BuildFileStem(int ordinal, DossierItem item) =>
        FormattableString
            .Invariant($"{(item.Side ? ArchivePackage.Side : ArchivePackage.Main)}{ordinal:000} {CaseFileExporter.ToSafeFileName(item.Title, LongestTitle)}")
            .TrimEnd('.', ' ');

    /// <summary>An unknown extension is kept and followed by <c>.bin</c>, so that nothing in a package runs when it is clicked.</summary>
    public static string ChooseExtension(StoredFile file) =>
        CaseFileExporter.ToSafeFileName(Path.GetExtension(file.Name).ToLowerInvariant(), 10) is var own && FileKinds.Endings.Contains(own)
            ? own
            : FileKinds.EndingOf(file.Type) ?? $"{own}.bin";

    /// <param name="reportProgress">Receives the percentage completed.</param>
    public async Task<Outcome<List<VolumePiece>>> Read(IReadOnlyList<DossierItem> items, Func<int, Task> reportProgress, CancellationToken ct)
    {
        var docxFiles = new byte[]?[items.Count];
        foreach (var (at, item) in items.Index())
            docxFiles[at] = item.Docx is { } docx ? await docx() : null;
        var unstampedIndexes = Enumerable
            .Range(0, items.Count)
            .Where(at => docxFiles[at] is not null && items[at] is { Stamped: null, SignedScans: [] })
            .ToList();
        if (
            !(await converter.Convert([.. unstampedIndexes.Select(at => docxFiles[at]!)], done => reportProgress(done * 60 / unstampedIndexes.Count), ct)).Try(
                out var pdfs,
                out var why
            )
        )
            return why;
        var pieces = new List<VolumePiece>();
        foreach (var (at, item) in items.Index())
        {
            var read =
                docxFiles[at] is not { } docx ? await ReadStoredFile(at + 1, item, ct)
                : item.Paper is { } paper && paper.DocxSha256 != Convert.ToHexStringLower(SHA256.HashData(docx)) ? RefuseChangedFile(item)
                : item.Stamped is { } stamp ? await ReadSealed(at + 1, item, docx, stamp, ct)
                : item.SignedScans.Count > 0 ? new VolumePiece(at + 1, item, [Source(BuildFileStem(at + 1, item), docx)]) { Pages = 0, Opens = true }
                : ReadUnsealed(at + 1, item, docx, pdfs[unstampedIndexes.IndexOf(at)]);
            if (!read.Try(out var piece, out why) || !(await AddSignedScans(piece, ct)).Try(out piece, out why))
                return why;
            pieces.Add(piece);
            await reportProgress(60 + pieces.Count * 40 / items.Count);
        }
        return pieces;
    }

    private static Refusal RefuseChangedFile(DossierItem item) =>
        Refusal.Of("file-changed", $"《{item.Title}》已丢失，或与存入时的校验值不符。请系统管理员从备份恢复，然后重新制作。");

    private VolumePiece ReadUnsealed(int ordinal, DossierItem item, byte[] docx, byte[] pdf)
    {
        var (stem, pages) = (BuildFileStem(ordinal, item), BoundFile.CountPages(pdf));
        return new(ordinal, item, [Place($"{stem}（无电子印章）.pdf", pdf), Source(stem, docx)]) { Pages = pages, Opens = pages is not null };
    }

    private async Task<Outcome<VolumePiece>> ReadSealed(int ordinal, DossierItem item, byte[] docx, StampedPaper stamp, CancellationToken ct)
    {
        var (stem, sealedFiles) = (BuildFileStem(ordinal, item), await db.LoadStampedFiles(stamp, ct));
        var (pdf, ofd) = (Place($"{stem}.pdf", sealedFiles.Pdf), Place($"{stem}.ofd", sealedFiles.Ofd));
        if (pdf.Sha256 != stamp.PdfSha256 || ofd.Sha256 != stamp.OfdSha256)
            return RefuseChangedFile(item);
        List<SignatureCheck> checks = [SignedFile.Check(sealedFiles.Pdf), SignedFile.Check(sealedFiles.Ofd)];
        if (checks.Find(check => check.Verdict != SignatureVerdict.Whole) is { } failed)
            return Refusal.Of("seal-broken", $"《{item.Title}》的电子印章未通过验证：{failed.Message}");
        var trial = checks.Exists(check => check.Signer!.Trial);
        var pages = BoundFile.CountPages(sealedFiles.Pdf);
        return new VolumePiece(ordinal, item, [pdf, ofd, Source(stem, docx)])
        {
            Pages = pages,
            Opens = pages is not null,
            Seal = stamp.SealName,
            TrialSeal = trial,
        };
    }

    // The scans stand before the DOCX, which is the last file of a paper.
    private async Task<Outcome<VolumePiece>> AddSignedScans(VolumePiece piece, CancellationToken ct)
    {
        foreach (var (at, scan) in piece.Item.SignedScans.Index())
        {
            if (!await files.IsIntact(scan.Sha256, ct))
                return RefuseChangedFile(piece.Item);
            var path = BuildFileStem(piece.Ordinal, piece.Item) + CaseFileExporter.NameSignedScan(piece.Item, at);
            var (opens, pages) = await TryOpen(scan, ct);
            piece = piece with
            {
                Files = [.. piece.Files.SkipLast(1), Place(new PlacedContent(path, scan.Sha256, scan.Size, () => files.Open(scan))), piece.Files[^1]],
                Pages = piece.Pages + pages,
                Opens = piece.Opens & opens,
            };
        }
        return piece;
    }

    private async Task<Outcome<VolumePiece>> ReadStoredFile(int ordinal, DossierItem item, CancellationToken ct)
    {
        var file = item.File!;
        // What an officer typed about an informant's file may identify the informant, and more people read the catalogue than the 副卷.
        var isFromInformant = item.Part == DossierPart.Source;
        if (isFromInformant)
            item = item with { Title = "[案源材料]", By = "[不予著录]" };
        if (!await files.IsIntact(file.Sha256, ct))
            return RefuseChangedFile(item);
        var content = new PlacedContent(BuildFileStem(ordinal, item) + ChooseExtension(file), file.Sha256, file.Size, () =>
            isFromInformant ? files.OpenForDisplay(file) : files.Open(file)
        );
        if (isFromInformant)
            await using (var shown = content.Open())
                content = content with { Sha256 = Convert.ToHexStringLower(await SHA256.HashDataAsync(shown, ct)) };
        var (opens, pages) = await TryOpen(file, ct);
        return new VolumePiece(ordinal, item, [Place(content)])
        {
            Pages = pages,
            Opens = opens,
            Blanked = content.Sha256 != file.Sha256,
            Strange = file.Type is FileKinds.Unknown or "application/zip",
        };
    }

    private async Task<(bool? Opens, int? Pages)> TryOpen(StoredFile file, CancellationToken ct)
    {
        // A PDF is parsed in memory, so a larger one stays unchecked.
        if (file is { Type: "application/pdf", Size: <= FileKinds.MaxBytes })
        {
            await using var content = files.Open(file);
            var bytes = new byte[file.Size];
            await content.ReadExactlyAsync(bytes, ct);
            var pages = BoundFile.CountPages(bytes);
            return (pages is not null, pages);
        }
        if (file.Type.Split('/')[0] is not ("image" or "video" or "audio"))
            return (null, null);
        if (!files.Examine(file).Try(out var facts, out _))
            return (false, null);
        return facts == MediaFacts.None ? (null, null) : (true, file.Type.StartsWith("image/", StringComparison.Ordinal) ? 1 : null);
    }

    // The DOCX is what entered the log when the paper was issued.
    private PlacedContent Source(string stem, byte[] docx) => Place($"{stem.Replace("/", "/原稿/", StringComparison.Ordinal)}.docx", docx);

    private PlacedContent Place(string path, byte[] bytes) => Place(VolumePiece.CreateContent(path, bytes));

    private PlacedContent Place(PlacedContent content) => contentByDigest.TryAdd(content.Sha256, content) ? content : contentByDigest[content.Sha256];
}
