using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>A paper for reading: its frozen text for the page, the DOCX as issued, and a PDF made of that DOCX.</summary>
public static class ReadPaper
{
    /// <summary>Media type of a DOCX.</summary>
    public const string DocxType = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    public sealed record PaperText(
        string Id,
        string Code,
        string Title,
        string? Number,
        string Agency,
        IReadOnlyList<PaperLine> Lines,
        DateOnly PrintedOn,
        string IssuedByName,
        string ContentSha256,
        string DocxSha256,
        Service? Service,
        string? CancelledReason,
        string OwnerType,
        string OwnerId,
        PaperLink? Corrects,
        IReadOnlyList<PaperLink> CorrectedBy,
        string? CheckAddress
    )
    {
        /// <summary>Whether it goes to the party.</summary>
        public bool ForParty { get; init; }

        /// <summary>Name of the official seal on the paper's PDF and OFD; null if it is not stamped.</summary>
        public string? StampedWith { get; init; }

        /// <summary>The lines of the agency's template in the place of agency, title and number; null for the built-in layout.</summary>
        public IReadOnlyList<string>? Head { get; init; }

        /// <summary>What that template prints in the head and foot of the pages.</summary>
        public IReadOnlyList<string>? Margins { get; init; }
    }

    /// <summary>One line or form row as the print view shows it.</summary>
    /// <param name="Kind">text, heading, flush, note, caption, form, sign, line or photo.</param>
    /// <param name="Text">Text, or null for a form row.</param>
    /// <param name="Fields">Label and value pairs of a form row.</param>
    public sealed record PaperLine(string Kind, string? Text, IReadOnlyList<Field>? Fields)
    {
        /// <summary>The stored picture of a photo.</summary>
        public string? FileId { get; init; }

        /// <summary>For a table row: its cells, which the text joins.</summary>
        public IReadOnlyList<string>? Cells { get; init; }
    }

    /// <summary>A paper that was not issued, or not yet, to be read as it would be printed.</summary>
    /// <param name="Title">Title as printed.</param>
    /// <param name="Number">Its number; null where it has none or takes it when it is issued.</param>
    /// <param name="Agency">Agency in its head.</param>
    /// <param name="Lines">The text.</param>
    public sealed record PaperSheet(string Title, string? Number, string Agency, IReadOnlyList<PaperLine> Lines)
    {
        /// <summary>As <see cref="PaperText.Head"/>.</summary>
        public IReadOnlyList<string>? Head { get; init; }

        /// <summary>As <see cref="PaperText.Margins"/>.</summary>
        public IReadOnlyList<string>? Margins { get; init; }

        /// <summary>The lines of a content, as the page of an issued paper shows them.</summary>
        public static PaperSheet Of(PaperContent content)
        {
            ArgumentNullException.ThrowIfNull(content);
            return new(content.Title, content.Number, content.Agency, [.. content.Blocks.SelectMany(ReadPaper.ToLines)])
            {
                Head = content.Head,
                Margins = content.Margins,
            };
        }
    }

    /// <summary>Permission to open the papers of the caller's area.</summary>
    internal const Permission Reads = Permission.ReadCases;

    internal static void Map(RouteGroupBuilder papers)
    {
        papers.MapGet("/{id}", ReadText).Requires(Reads).WithSummary("阅读文书");
        papers.MapGet("/{id}/docx", DownloadDocx).Requires(Reads).WithSummary("下载文书（Word）");
        papers.MapGet("/{id}/pdf", DownloadPdf).Requires(Reads).WithSummary("下载文书（PDF）");
        papers.MapGet("/{id}/ofd", DownloadOfd).Requires(Reads).WithSummary("下载盖章的文书（OFD）");
    }

    private static async Task<Outcome<PaperText>> ReadText(string id, PlatformDb db, PublicSite site, CancellationToken ct) =>
        await Find(db, id, ct) is { } paper ? await View(db, site, paper, forParty: false, ct) : Refusal.NotFound;

    private static async Task<Outcome<FileContentHttpResult>> DownloadDocx(string id, PlatformDb db, CancellationToken ct) =>
        await Find(db, id, ct) is { } paper ? await LoadDocx(db, paper, ct) : Refusal.NotFound;

    private static async Task<Outcome<FileContentHttpResult>> DownloadPdf(string id, PlatformDb db, PdfConverter converter, CancellationToken ct) =>
        await Find(db, id, ct) is { } paper ? await LoadPdf(db, paper, converter, ct) : Refusal.NotFound;

    private static async Task<Outcome<FileContentHttpResult>> DownloadOfd(string id, PlatformDb db, CancellationToken ct) =>
        await Find(db, id, ct) is { } paper ? await LoadStampedOfd(db, paper, ct) : Refusal.NotFound;

    private static Task<Paper?> Find(PlatformDb db, string id, CancellationToken ct) =>
        db.Set<Paper>().AsNoTracking().SingleOrDefaultAsync(p => p.Id == id, ct);

    /// <summary>The DOCX as issued.</summary>
    public static async Task<FileContentHttpResult> LoadDocx(ModuleDb db, Paper paper, CancellationToken ct)
    {
        var file = await db.Set<PaperFile>().AsNoTracking().SingleAsync(f => f.PaperId == paper.Id, ct);
        return TypedResults.File(file.Docx, DocxType, $"{FileNameOf(paper)}.docx");
    }

    /// <summary>The OFD as it was stamped, or why there is none.</summary>
    public static async Task<Outcome<FileContentHttpResult>> LoadStampedOfd(ModuleDb db, Paper paper, CancellationToken ct) =>
        await LoadStampedFile(db, paper, ofd: true, ct)
        ?? Refusal.Of("paper-unstamped", "该文书未加盖电子印章，没有 OFD 文件。").WithStatus(StatusCodes.Status404NotFound);

    /// <summary>The file for an addressee who has a single link to the paper: the stamped PDF, or else the DOCX.</summary>
    public static async Task<Outcome<FileContentHttpResult>> LoadAsSent(ModuleDb db, Paper paper, CancellationToken ct) =>
        await LoadStampedFile(db, paper, ofd: false, ct) ?? await LoadDocx(db, paper, ct);

    private static async Task<Outcome<FileContentHttpResult>?> LoadStampedFile(ModuleDb db, Paper paper, bool ofd, CancellationToken ct)
    {
        if (!(await db.FindStamped([paper.Id], ct)).TryGetValue(paper.Id, out var stamped))
            return null;
        var file = (await db.LoadStampedFiles(stamped, ct)).Download($"{FileNameOf(paper)}（{(paper.CancelledReason is null ? "已盖章" : "已作废")}）", ofd);
        if (Convert.ToHexStringLower(SHA256.HashData(file.FileContents.Span)) != (ofd ? stamped.OfdSha256 : stamped.PdfSha256))
            return Refusal.Of("paper-damaged", "保存的文件与盖章时的校验值不符，不能下载。请系统管理员核验并从备份恢复。");
        return file;
    }

    /// <summary>The PDF as it was stamped, or else one without a seal, or why there is none.</summary>
    public static async Task<Outcome<FileContentHttpResult>> LoadPdf(ModuleDb db, Paper paper, PdfConverter converter, CancellationToken ct)
    {
        if (await LoadStampedFile(db, paper, ofd: false, ct) is { } stamped)
            return stamped;
        var file = await db.Set<PaperFile>().AsNoTracking().SingleAsync(f => f.PaperId == paper.Id, ct);
        return (await converter.Convert(file.Docx, paper.DocxSha256, ct)).Try(out var pdf, out var why)
            ? TypedResults.File(pdf, "application/pdf", $"{FileNameOf(paper)}.pdf")
            : why.WithStatus(StatusCodes.Status503ServiceUnavailable);
    }

    private static string FileNameOf(Paper paper) => paper.Number is { } number ? $"{paper.Title} {number}" : paper.Title;

    /// <summary>Its text; the party is shown only those corrections that were served on it.</summary>
    public static async Task<PaperText> View(ModuleDb db, PublicSite site, Paper paper, bool forParty, CancellationToken ct)
    {
        var content = PaperContent.FromJson(paper.Content);
        var related = await db.Set<Paper>().AsNoTracking().Where(p => p.CorrectsId == paper.Id || p.Id == paper.CorrectsId).OldestFirst().ToListAsync(ct);
        // The party sees a correction once it was served like any other paper.
        var visibleLinks = related
            .Where(p => !forParty || p.Service is not null)
            .Select(p => (p.Id, Link: new PaperLink(p.Id, p.Code, p.Title, p.Number, p.PrintedOn, p.IssuedByName)))
            .ToList();
        return new(
            paper.Id,
            paper.Code,
            paper.Title,
            paper.Number,
            content.Agency,
            [.. content.Blocks.SelectMany(ToLines)],
            paper.PrintedOn,
            paper.IssuedByName,
            paper.ContentSha256,
            paper.DocxSha256,
            paper.Service,
            paper.CancelledReason,
            paper.OwnerType,
            paper.OwnerId,
            visibleLinks.Find(p => p.Id == paper.CorrectsId).Link,
            [.. visibleLinks.Where(p => p.Id != paper.CorrectsId).Select(p => p.Link)],
            site.AddressOnScreen(PublicSite.CheckPath(paper.Number, paper.ContentSha256))
        )
        {
            ForParty = paper.ForParty,
            StampedWith = (await db.FindStamped([paper.Id], ct)).GetValueOrDefault(paper.Id)?.SealName,
            Head = content.Head,
            Margins = content.Margins,
        };
    }

    private static IEnumerable<PaperLine> ToLines(Block block) =>
        block switch
        {
            Paragraph paragraph => paragraph
                .Text.Split('\n')
                .Select(text => new PaperLine(
                    paragraph.Kind switch
                    {
                        _ when paragraph.SignsOff => "sign",
                        ParagraphKind.Heading or ParagraphKind.Subheading => "heading",
                        ParagraphKind.Flush => "flush",
                        ParagraphKind.Note => "note",
                        ParagraphKind.Caption => "caption",
                        _ => "text",
                    },
                    text,
                    Fields: null
                )),
            Form form => form.Rows.Select(row => new PaperLine("form", Text: null, row.Fields)),
            SignOff sign => [new("sign", sign.Agency, Fields: null), new("sign", PaperWords.Of(sign.Date), Fields: null)],
            SignatureLines lines => lines.Lines.Select(text => new PaperLine("line", text, Fields: null)),
            DataTable table => table.Rows.Select(row => new PaperLine("line", string.Join('　', row), Fields: null) { Cells = row }),
            Diagram diagram => [new("note", $"（图：{diagram.Chart.Title}，见文书）", Fields: null)],
            SignedLine signed => [new("line", $"{signed.Before}（已签名）{signed.After}", Fields: null)],
            Photo photo => [new("photo", string.Join('\n', photo.Lines), Fields: null) { FileId = photo.FileId }],
            _ => [],
        };
}
