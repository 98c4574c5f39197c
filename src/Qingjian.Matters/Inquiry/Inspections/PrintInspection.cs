using Qingjian.Platform.Core.Audit;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>The record as a paper: to be read whole before it is signed, and once sealed as DOCX or PDF in the official layout.</summary>
internal static class PrintInspection
{
    private const string MediaType = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    public static void Map(RouteGroupBuilder records)
    {
        records.MapGet("/{id}/docx", Handle).Requires(Permission.ReadClues).WithSummary("下载检查笔录（Word）");
        records
            .MapGet("/{id}/pdf", DownloadPdf)
            .Requires(Permission.ReadClues)
            .Produces<string>(StatusCodes.Status200OK, "application/pdf")
            .WithSummary("下载检查笔录（PDF）");
        records.MapGet("/{id}/text", ShowText).Requires(Permission.ReadClues).WithSummary("检查笔录的正文");
    }

    private static async Task<Outcome<ReadPaper.PaperSheet>> ShowText(string id, MattersDb db, PrintedRecord printed, CancellationToken ct) =>
        await Find(id, db, ct) is { } record ? ReadPaper.PaperSheet.Of(await printed.Read(record, ct)) : Refusal.NotFound;

    private static async Task<Inspection?> Find(string id, MattersDb db, CancellationToken ct)
    {
        var record = await db.Inspections.AsNoTracking().FirstOrDefaultAsync(r => r.Id == id, ct);
        if (record is not null)
            record.Content = record.Content.MaskFor(db.Caller);
        return record;
    }

    private static Task<Outcome<FileContentHttpResult>> Handle(string id, MattersDb db, PrintedRecord printed, AuditTrail auditTrail, CancellationToken ct) =>
        Download(id, db, printed, converter: null, auditTrail, ct);

    private static Task<Outcome<FileContentHttpResult>> DownloadPdf(
        string id,
        MattersDb db,
        PrintedRecord printed,
        PdfConverter converter,
        AuditTrail auditTrail,
        CancellationToken ct
    ) => Download(id, db, printed, converter, auditTrail, ct);

    private static async Task<Outcome<FileContentHttpResult>> Download(
        string id,
        MattersDb db,
        PrintedRecord printed,
        PdfConverter? converter,
        AuditTrail auditTrail,
        CancellationToken ct
    )
    {
        if (await Find(id, db, ct) is not { } record)
            return Refusal.NotFound;
        if (record.State != InspectionState.Sealed)
            return Refusal.Of("record-not-sealed", "笔录封存后才能下载文书。");
        var paper = await printed.RenderDocx(record, ct);
        if (converter is not null && !(await converter.ConvertGenerated(paper, ct)).Try(out paper, out var why))
            return why.WithStatus(StatusCodes.Status503ServiceUnavailable);
        await auditTrail.Record(new AuditRecord("inspection.print", "inspection", id, $"下载笔录文书 {record.Number}"), ct);
        return TypedResults.File(
            paper,
            converter is null ? MediaType : "application/pdf",
            $"{record.Number} 现场检查笔录.{(converter is null ? "docx" : "pdf")}"
        );
    }
}
