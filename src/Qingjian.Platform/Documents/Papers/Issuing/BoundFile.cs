using PdfSharp.Pdf;
using PdfSharp.Pdf.IO;
using Qingjian.Platform.Documents.Papers.Writing;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>One document to be bound.</summary>
/// <param name="Title">What it is; its bookmark.</param>
/// <param name="Docx">A paper; null for a stored file.</param>
/// <param name="File">A stored PDF or photo; anything else cannot be bound.</param>
public sealed record BoundSheet(string Title, byte[]? Docx, StoredFile? File)
{
    /// <summary>Whether the DOCX is written anew for each request, as that of a record is, and not stored, as that of an issued paper is.</summary>
    public bool IsGenerated { get; init; }

    /// <summary>The PDF of a paper that bears the official seal, which is bound in place of the DOCX.</summary>
    public byte[]? StampedPdf { get; init; }

    /// <summary>The scans of the paper as it was signed by hand. They are bound in place of the DOCX, or behind the stamped PDF.</summary>
    public IReadOnlyList<StoredFile> SignedScans { get; init; } = [];
}

/// <summary>Binds documents into one PDF: a catalogue in front, behind it the pages with running numbers, and a bookmark for each document.</summary>
public sealed class BoundFile(PdfConverter converter, FileStore files)
{
    /// <summary>The most bytes of stored files in one PDF, which is built in memory.</summary>
    public const long MaxBytes = 500L << 20;

    /// <summary>The PDF, or why there is none.</summary>
    /// <param name="sheets">The documents in order.</param>
    /// <param name="catalogue">Builds the catalogue as DOCX from the first page number of each document, which is null for a document that cannot be
    /// bound.</param>
    /// <param name="ct">Cancels.</param>
    public Task<Outcome<byte[]>> Bind(IReadOnlyList<BoundSheet> sheets, Func<IReadOnlyList<int?>, byte[]> catalogue, CancellationToken ct) =>
        Bind(sheets, catalogue, _ => Task.CompletedTask, ct);

    /// <summary>Binds the PDF and reports progress.</summary>
    /// <param name="sheets">The documents in order.</param>
    /// <param name="catalogue">Builds the catalogue from the first page numbers.</param>
    /// <param name="onProgress">Called repeatedly with the number of documents that are ready. Once all are ready, only the catalogue and the binding
    /// remain.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<Outcome<byte[]>> Bind(
        IReadOnlyList<BoundSheet> sheets,
        Func<IReadOnlyList<int?>, byte[]> catalogue,
        Func<int, Task> onProgress,
        CancellationToken ct
    )
    {
        ArgumentNullException.ThrowIfNull(sheets);
        ArgumentNullException.ThrowIfNull(catalogue);
        ArgumentNullException.ThrowIfNull(onProgress);
        if (sheets.SelectMany(ListScans).Sum(scan => scan.Size) > MaxBytes)
            return Refusal.Of("file-too-large", $"案卷中的扫描件和照片合计超过 {MaxBytes >> 20} MB，不能合成一份 PDF。请下载案卷 ZIP。");
        if (!(await LoadParts(sheets, onProgress, ct)).Try(out var parts, out var why))
            return why;

        var pages = 0;
        var firstPages = new List<int?>();
        foreach (var ofSheet in parts)
        {
            firstPages.Add(ofSheet.Count == 0 ? null : pages + 1);
            pages += ofSheet.Sum(part => part.Pdf.PageCount);
        }
        return (await converter.ConvertGenerated(catalogue(firstPages), ct)).Try(out var front, out why) ? Join(Open(front)!, parts, sheets) : why;
    }

    /// <summary>Puts papers one behind the other for the printer, without a catalogue or running numbers.</summary>
    public async Task<Outcome<byte[]>> JoinPapers(IReadOnlyList<BoundSheet> sheets, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(sheets);
        if (!(await LoadParts(sheets, _ => Task.CompletedTask, ct)).Try(out var parts, out var why))
            return why;
        return Array.FindIndex(parts, ofSheet => ofSheet.Count == 0) is >= 0 and var at
            ? Refusal.Of("paper-unreadable", $"《{sheets[at].Title}》无法合并，请打开该文书单独打印。")
            : Join(catalogue: null, parts, sheets);
    }

    /// <summary>The number of pages of a PDF; null for one that is locked or broken.</summary>
    public static int? CountPages(byte[] pdf)
    {
        using var opened = Open(pdf);
        return opened?.PageCount;
    }

    /// <summary>Whether a stored file is of a kind that can be bound.</summary>
    public static bool IsScan(StoredFile file) => file is { Type: "application/pdf" or "image/jpeg" or "image/png" or "image/webp" or "image/heic" };

    /// <summary>Refuses the field of a form if the file in it could not be bound.</summary>
    public async Task<Refusal?> CheckScan(StoredFile file, string field, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(file);
        if (file.Size > FileKinds.MaxBytes || !IsScan(file))
            return Refusal.OfField("not-a-scan", field, $"“{file.Name}”不能装入案卷。请上传 {FileKinds.MaxBytes >> 20} MB 以内的 PDF，或 JPG、PNG 照片。");
        var opens = file.Type == "application/pdf" ? CountPages((await ReadAsPdf(file, ct))!) is not null : files.Examine(file).Fault() is null;
        return opens ? null : Refusal.OfField("scan-unreadable", field, $"“{file.Name}”已损坏或设有密码，无法打开。请重新扫描后上传。");
    }

    /// <summary>The pages of some scans as one PDF, or the refusal of the field that names them.</summary>
    internal async Task<Outcome<byte[]>> JoinScans(IReadOnlyList<StoredFile> scans, string field, CancellationToken ct)
    {
        using var joined = new PdfDocument();
        foreach (var scan in scans)
        {
            if (await CheckScan(scan, field, ct) is { } unfit)
                return unfit;
            if (ToParts(await ReadAsPdf(scan, ct)) is not [var part])
                return Refusal.OfField("scan-unreadable", field, $"“{scan.Name}”无法打开。请重新扫描后上传。");
            foreach (var page in part.Pdf.Pages)
                joined.AddPage(page);
        }
        using var stream = new MemoryStream();
        await joined.SaveAsync(stream, closeStream: false);
        return stream.ToArray();
    }

    private async Task<Outcome<List<BoundPart>[]>> LoadParts(IReadOnlyList<BoundSheet> sheets, Func<int, Task> onProgress, CancellationToken ct)
    {
        var papers = Enumerable.Range(0, sheets.Count).Where(at => sheets[at] is { Docx: not null, StampedPdf: null, SignedScans: [] }).ToList();
        if (!(await converter.ConvertSheets(papers.ConvertAll(at => sheets[at]), onProgress, ct)).Try(out var converted, out var why))
            return why;
        var parts = new List<BoundPart>[sheets.Count];
        foreach (var (at, pdf) in papers.Zip(converted))
            parts[at] = ToParts(pdf);
        var ready = papers.Count;
        foreach (var at in Enumerable.Range(0, sheets.Count).Except(papers))
        {
            parts[at] = ToParts(sheets[at].StampedPdf, isStamped: true);
            foreach (var scan in ListScans(sheets[at]))
                parts[at].AddRange(ToParts(await ReadAsPdf(scan, ct)));
            await onProgress(++ready);
        }
        return parts;
    }

    private static IEnumerable<StoredFile> ListScans(BoundSheet sheet) => (sheet is { Docx: null, File: { } file } ? [file] : sheet.SignedScans).Where(IsScan);

    private sealed record BoundPart(PdfDocument Pdf, bool IsStamped);

    private static List<BoundPart> ToParts(byte[]? pdf, bool isStamped = false) => pdf is not null && Open(pdf) is { } opened ? [new(opened, isStamped)] : [];

    private static byte[] Join(PdfDocument? catalogue, List<BoundPart>[] parts, IReadOnlyList<BoundSheet> sheets)
    {
        using var bound = new PdfDocument();
        var titled = parts.Zip(sheets.Select(sheet => sheet.Title));
        foreach (var (ofSheet, title) in catalogue is null ? titled : titled.Prepend(([new(catalogue, IsStamped: false)], "卷内目录")))
        {
            var first = bound.PageCount;
            foreach (var part in ofSheet)
            foreach (var page in part.Pdf.Pages)
            {
                var added = bound.AddPage(page);
                if (part.IsStamped)
                    SealImprint.Flatten(added);
            }
            if (ofSheet.Count > 0)
                bound.Outlines.Add(title, bound.Pages[first]);
        }
        if (catalogue is not null)
            PageNumbers.Stamp(bound, catalogue.PageCount);
        using var stream = new MemoryStream();
        bound.Save(stream, closeStream: false);
        return stream.ToArray();
    }

    private async Task<byte[]?> ReadAsPdf(StoredFile file, CancellationToken ct)
    {
        await using var content = files.Open(file);
        if (file.Type != "application/pdf")
            return PicturePage.ToPdf(content, file.Type);
        var bytes = new byte[content.Length];
        await content.ReadExactlyAsync(bytes, ct);
        return bytes;
    }

    /// <summary>Null for a PDF that is locked or broken: it stays outside, and the catalogue says so.</summary>
    internal static PdfDocument? Open(byte[] pdf)
    {
        try
        {
            var opened = PdfReader.Open(new MemoryStream(pdf), PdfDocumentOpenMode.Import);
            // Some faults show only when pages are copied, and by then the catalogue is built, so the copy is tried here.
            using var trial = new PdfDocument();
            foreach (var page in opened.Pages)
                trial.AddPage(page);
            PageNumbers.Stamp(trial, 0);
            return opened.PageCount > 0 ? opened : null;
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return null;
        }
    }
}
