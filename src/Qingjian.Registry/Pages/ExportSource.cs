using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Documents.Papers.Writing;

namespace Qingjian.Registry.Pages;

/// <summary>导出档案: exports the file of a source as an editable document, or as a PDF for printing.</summary>
internal static class ExportSource
{
    private const string DocxMediaType = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    public static void Map(RouteGroupBuilder sources)
    {
        sources
            .MapGet("/{id}/dossier", ExportDocx)
            .Requires(Permission.ReadSources)
            .Produces<string>(StatusCodes.Status200OK, DocxMediaType)
            .WithSummary("下载一企一档");
        sources
            .MapGet("/{id}/dossier/pdf", ExportPdf)
            .Requires(Permission.ReadSources)
            .Produces<string>(StatusCodes.Status200OK, "application/pdf")
            .WithSummary("下载一企一档（PDF）");
    }

    /// <param name="id">Source.</param>
    /// <param name="on">A past Beijing day: the file as it was stored when that day ended.</param>
    private static async Task<Outcome<FileContentHttpResult>> ExportDocx(
        string id,
        DateOnly? on,
        SourceDossier dossier,
        AuditTrail auditTrail,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var (paper, problem) = await dossier.BuildPaper(id, on, ct);
        if (paper is null)
            return problem!;
        await auditTrail.Record(CreateAuditRecord(id, paper), ct);
        return TypedResults.File(PaperWriter.Write(paper, PaperLook.Report, clock.GetUtcNow()), DocxMediaType, $"{paper.Title}.docx");
    }

    /// <param name="id">Source.</param>
    /// <param name="on">A past Beijing day: the file as it was stored when that day ended.</param>
    private static async Task<Outcome<FileContentHttpResult>> ExportPdf(
        string id,
        DateOnly? on,
        SourceDossier dossier,
        PdfConverter converter,
        AuditTrail auditTrail,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var (paper, problem) = await dossier.BuildPaper(id, on, ct);
        if (paper is null)
            return problem!;
        var docx = PaperWriter.Write(paper, PaperLook.Report, clock.GetUtcNow());
        if (!(await converter.Convert(docx, Convert.ToHexStringLower(SHA256.HashData(docx)), ct)).Try(out var pdf, out var why))
            return why.WithStatus(StatusCodes.Status503ServiceUnavailable);
        await auditTrail.Record(CreateAuditRecord(id, paper), ct);
        return TypedResults.File(pdf, "application/pdf", $"{paper.Title}.pdf");
    }

    private static AuditRecord CreateAuditRecord(string id, PaperContent paper) => new("source.dossier", "source", id, $"导出{paper.Title}");
}
