using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Makes the PDFs of the papers of the last day, so that whoever seals, prints or binds them need not wait for LibreOffice. If that fails, the
/// person who asks for a PDF is told the reason.</summary>
[Job("预先生成文书的 PDF")]
internal sealed class ConvertNewPapers(PlatformDb db, PdfConverter converter) : IRecurringJob
{
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(2);
    private const int MaxLookedAt = 200,
        MaxConverted = 20;

    // Somebody who asks for a PDF meanwhile waits for one batch.
    private const int BatchSize = 5;

    public async Task Run(CancellationToken ct)
    {
        var newest = await db.Set<Paper>()
            .OrderByDescending(paper => paper.Position)
            .ThenBy(paper => paper.Id)
            .Take(MaxLookedAt)
            .Select(paper => new
            {
                paper.Id,
                paper.IssuedAt,
                paper.DocxSha256,
            })
            .ToListAsync(ct);
        var missing = newest.Where(paper => paper.IssuedAt > db.Now.AddDays(-1) && !converter.IsCached(paper.DocxSha256)).Select(paper => paper.Id);
        foreach (var batch in missing.Take(MaxConverted).Chunk(BatchSize))
            await converter.Convert(await db.Set<PaperFile>().Where(file => batch.Contains(file.PaperId)).Select(file => file.Docx).ToListAsync(ct), ct);
    }
}
