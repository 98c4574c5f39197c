using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Mobile;

/// <summary>一并打印: the papers that the caller has to serve as one PDF, each with its blank receipt, and those of one party together.</summary>
internal sealed class PrintPapersToServe(MattersDb db, PapersToServe toServe, ReadBlankReceipt receipts, BoundFile binder)
{
    private const int MaxPapers = 50;

    public async Task<Outcome<FileContentHttpResult>> Handle(CancellationToken ct)
    {
        var own = (await toServe.List(ct)).Value!.Papers.Where(paper => paper.Owner.Mine).ToList();
        if (own.Count is 0 or > MaxPapers)
            return Refusal.Of("papers-to-print", own.Count == 0 ? "您没有待送达的文书。" : $"一次最多打印{MaxPapers}份文书，请先登记已送达的文书。");
        List<BoundSheet> sheets = [];
        foreach (var due in own.GroupBy(paper => paper.Owner.Party).SelectMany(same => same.Reverse()))
        {
            var paper = await db.Set<Paper>().AsNoTracking().SingleAsync(each => each.Id == due.Id, ct);
            if (!(await ReadPaper.LoadAsSent(db, paper, ct)).Try(out var file, out var why))
                return why;
            var (title, content) = ($"{due.Owner.Party} {due.Title}", file.FileContents.ToArray());
            sheets.Add(file.ContentType == ReadPaper.DocxType ? new(title, content, File: null) : new(title, Docx: null, File: null) { StampedPdf = content });
            if (await receipts.PrintDocx(due.Id, ct) is { } receipt)
                sheets.Add(new("送达回证", receipt, File: null));
        }
        return (await binder.JoinPapers(sheets, ct)).Try(out var pdf, out var refusal)
            ? TypedResults.File(pdf, LooseSheet.PdfType, $"待送达文书 {db.Today:yyyy-MM-dd}.pdf")
            : refusal.WithStatus(StatusCodes.Status503ServiceUnavailable);
    }
}
