using Qingjian.Platform.Documents.Papers.Writing;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>A sheet that is printed for signing but not issued; only its scan goes on record. A null sheet gives a 404.</summary>
internal sealed class LooseSheet(MattersDb db, PdfConverter converter)
{
    public const string PdfType = "application/pdf";

    public Outcome<FileContentHttpResult> Docx(PaperContent? sheet) =>
        sheet is null ? Refusal.NotFound : TypedResults.File(WriteDocx(sheet), ReadPaper.DocxType, $"{sheet.Title}.docx");

    public async Task<Outcome<FileContentHttpResult>> Pdf(PaperContent? sheet, CancellationToken ct)
    {
        if (sheet is null)
            return Refusal.NotFound;
        return (await converter.Convert(WriteDocx(sheet), Digest(sheet), ct)).Try(out var pdf, out var why)
            ? TypedResults.File(pdf, PdfType, $"{sheet.Title}.pdf")
            : why.WithStatus(StatusCodes.Status503ServiceUnavailable);
    }

    /// <summary>The SHA-256 of the sheet's content.</summary>
    public static string Digest(PaperContent sheet) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(sheet.ToJson())));

    private byte[] WriteDocx(PaperContent sheet) => PaperWriter.Write(sheet, PaperLook.Official, db.Now);
}
