using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Platform.Documents.Papers.Templates;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>The blank 送达回证 that officers take along with a paper; there is one until the service is proved.</summary>
internal sealed class ReadBlankReceipt(MattersDb db, SubProcedureStore procedures, ISpotPenaltyCases standIns, LooseSheet sheets)
{
    /// <param name="Sheet">Null for a paper that needs none.</param>
    internal sealed record Answer(ReadPaper.PaperSheet? Sheet);

    public static void Map(RouteGroupBuilder papers)
    {
        papers
            .MapGet("/{id}/receipt", (string id, ReadBlankReceipt read, CancellationToken ct) => read.ReadText(id, ct))
            .Requires(Permission.ReadCases)
            .WithSummary("文书的空白送达回证");
        papers
            .MapGet("/{id}/receipt/docx", (string id, ReadBlankReceipt read, CancellationToken ct) => read.DownloadDocx(id, ct))
            .Requires(Permission.ReadCases)
            .Produces<string>(StatusCodes.Status200OK, ReadPaper.DocxType)
            .WithSummary("下载空白送达回证（Word）");
        papers
            .MapGet("/{id}/receipt/pdf", (string id, ReadBlankReceipt read, CancellationToken ct) => read.DownloadPdf(id, ct))
            .Requires(Permission.ReadCases)
            .Produces<string>(StatusCodes.Status200OK, LooseSheet.PdfType)
            .WithSummary("下载空白送达回证（PDF）");
    }

    /// <summary>The DOCX of a paper's blank receipt; null if it needs none.</summary>
    public async Task<byte[]?> PrintDocx(string id, CancellationToken ct) =>
        await LoadBlankReceipt(id, ct) is { } sheet ? (await sheets.Print(sheet, ct)).Docx : null;

    private async Task<Outcome<Answer>> ReadText(string id, CancellationToken ct) =>
        await db.Set<Paper>().AnyAsync(paper => paper.Id == id, ct)
            ? new Answer(await LoadBlankReceipt(id, ct) is { } sheet ? ReadPaper.PaperSheet.Of((await sheets.Print(sheet, ct)).Content) : null)
            : Refusal.NotFound;

    private async Task<Outcome<FileContentHttpResult>> DownloadDocx(string id, CancellationToken ct) => await sheets.Docx(await LoadBlankReceipt(id, ct), ct);

    private async Task<Outcome<FileContentHttpResult>> DownloadPdf(string id, CancellationToken ct) => await sheets.Pdf(await LoadBlankReceipt(id, ct), ct);

    private async Task<CodedSheet?> LoadBlankReceipt(string id, CancellationToken ct)
    {
        var paper = await db.Set<Paper>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct);
        if (paper is not { ForParty: true, CancelledReason: null } || (paper.Service is not null && !paper.LacksProof()))
            return null;
        var caseId = (await procedures.Find(new(paper.OwnerType, paper.OwnerId), ct))?.CaseId ?? paper.OwnerId;
        var caseFile = await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == caseId, ct) ?? await standIns.Find(caseId, ct);
        if (caseFile is null)
            return null;
        var blank = await RecordTemplates.ChooseTemplate(db, ServiceProof.BuildBlankForm(caseFile, paper), caseFile.Agency, finalAt: null, ct);
        return new(blank, $"{LooseSheet.ReceiptKind}-{paper.ContentSha256[..PublicSite.DigitsShown]}");
    }
}
