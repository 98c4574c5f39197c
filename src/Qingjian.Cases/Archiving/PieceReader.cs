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
    private readonly Dictionary<string, PlacedContent> placed = [];

    /// <summary>The folder and name without an extension. The leading ordinal makes the name unique and avoids the names that Windows reserves.</summary>
    public static string Stem(int ordinal, DossierItem item) =>
        FormattableString
            .Invariant($"{(item.Side ? ArchivePackage.Side : ArchivePackage.Main)}{ordinal:000} {Bindery.Plain(item.Title, LongestTitle)}")
            .TrimEnd('.', ' ');

    /// <summary>An unknown extension is kept and followed by <c>.bin</c>, so that nothing in a package runs when it is clicked.</summary>
    public static string Ending(StoredFile file) =>
        Bindery.Plain(Path.GetExtension(file.Name).ToLowerInvariant(), 10) is var own && FileKinds.Endings.Contains(own)
            ? own
            : FileKinds.EndingOf(file.Type) ?? $"{own}.bin";

    /// <param name="tell">Receives the percentage completed.</param>
    public async Task<Outcome<List<VolumePiece>>> Read(IReadOnlyList<DossierItem> items, Func<int, Task> tell, CancellationToken ct)
    {
        var written = new byte[]?[items.Count];
        foreach (var (at, item) in items.Index())
            written[at] = item.Docx is { } docx ? await docx() : null;
        var plain = Enumerable.Range(0, items.Count).Where(at => written[at] is not null && items[at].Stamped is null).ToList();
        if (!(await converter.Convert([.. plain.Select(at => written[at]!)], done => tell(done * 60 / plain.Count), ct)).Try(out var pdfs, out var why))
            return why;
        var pieces = new List<VolumePiece>();
        foreach (var (at, item) in items.Index())
        {
            var read =
                written[at] is not { } docx ? await Stored(at + 1, item, ct)
                : item.Paper is { } paper && paper.DocxSha256 != Convert.ToHexStringLower(SHA256.HashData(docx)) ? Changed(item)
                : item.Stamped is { } stamp ? await Sealed(at + 1, item, docx, stamp, ct)
                : Unsealed(at + 1, item, docx, pdfs[plain.IndexOf(at)]);
            if (!read.Try(out var piece, out why))
                return why;
            pieces.Add(piece);
            await tell(60 + pieces.Count * 40 / items.Count);
        }
        return pieces;
    }

    private static Refusal Changed(DossierItem item) =>
        Refusal.Of("file-changed", $"《{item.Title}》已丢失，或者与存入时的摘要不符。请系统管理员从备份恢复，然后重新制作。");

    private VolumePiece Unsealed(int ordinal, DossierItem item, byte[] docx, byte[] pdf)
    {
        var (stem, pages) = (Stem(ordinal, item), BoundFile.PagesOf(pdf));
        return new(ordinal, item, [Place($"{stem}（无电子印章）.pdf", pdf), Source(stem, docx)]) { Pages = pages, Opens = pages is not null };
    }

    private async Task<Outcome<VolumePiece>> Sealed(int ordinal, DossierItem item, byte[] docx, StampedPaper stamp, CancellationToken ct)
    {
        var (stem, kept) = (Stem(ordinal, item), await db.FilesOf(stamp, ct));
        var (pdf, ofd) = (Place($"{stem}.pdf", kept.Pdf), Place($"{stem}.ofd", kept.Ofd));
        if (pdf.Sha256 != stamp.PdfSha256 || ofd.Sha256 != stamp.OfdSha256)
            return Changed(item);
        List<SignatureCheck> checks = [SignedFile.Check(kept.Pdf), SignedFile.Check(kept.Ofd)];
        if (checks.Find(check => check.Verdict != SignatureVerdict.Whole) is { } failed)
            return Refusal.Of("seal-broken", $"《{item.Title}》的电子印章没有通过验证：{failed.Message}");
        var trial = checks.Exists(check => check.Signer!.Trial);
        var pages = BoundFile.PagesOf(kept.Pdf);
        return new VolumePiece(ordinal, item, [pdf, ofd, Source(stem, docx)])
        {
            Pages = pages,
            Opens = pages is not null,
            Seal = stamp.SealName,
            TrialSeal = trial,
        };
    }

    private async Task<Outcome<VolumePiece>> Stored(int ordinal, DossierItem item, CancellationToken ct)
    {
        var file = item.File!;
        // What an officer typed about an informant's file may identify the informant, and more people read the catalogue than the 副卷.
        var informed = item.Part == DossierPart.Source;
        if (informed)
            item = item with { Title = "[案源材料]", By = "[不予著录]" };
        if (!await files.IsWhole(file.Sha256, ct))
            return Changed(item);
        var content = new PlacedContent(Stem(ordinal, item) + Ending(file), file.Sha256, file.Size, () => informed ? files.OpenShown(file) : files.Open(file));
        if (informed)
            await using (var shown = content.Open())
                content = content with { Sha256 = Convert.ToHexStringLower(await SHA256.HashDataAsync(shown, ct)) };
        var (opens, pages) = await Open(file, ct);
        return new VolumePiece(ordinal, item, [Place(content)])
        {
            Pages = pages,
            Opens = opens,
            Blanked = content.Sha256 != file.Sha256,
            Strange = file.Type is FileKinds.Unknown or "application/zip",
        };
    }

    private async Task<(bool? Opens, int? Pages)> Open(StoredFile file, CancellationToken ct)
    {
        // A PDF is parsed in memory, so a larger one stays unchecked.
        if (file is { Type: "application/pdf", Size: <= FileKinds.Max })
        {
            await using var content = files.Open(file);
            var bytes = new byte[file.Size];
            await content.ReadExactlyAsync(bytes, ct);
            var pages = BoundFile.PagesOf(bytes);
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

    private PlacedContent Place(string path, byte[] bytes) => Place(VolumePiece.Content(path, bytes));

    private PlacedContent Place(PlacedContent content) => placed.TryAdd(content.Sha256, content) ? content : placed[content.Sha256];
}
