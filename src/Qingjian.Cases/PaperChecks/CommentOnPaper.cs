using Qingjian.Judgement.Proofreading;
using Qingjian.Platform.Documents.Papers.Writing;

namespace Qingjian.Cases.PaperChecks;

/// <summary>带批注的 Word: the text of a paper with a comment for each finding that nobody has rejected, to be handed back to its writer.</summary>
internal static class CommentOnPaper
{
    public static async Task<Outcome<FileContentHttpResult>> Handle(string id, MattersDb db, CancellationToken ct)
    {
        if (await PaperCheck.VisibleToCaller(db).AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } check)
            return Refusal.NotFound;
        if (check.Report is not { } report)
            return Refusal.Of("paper-unread", check.Unread!);
        var remarks = report
            .Findings.Select((finding, at) => (Finding: finding, Number: at + 1, Review: check.Reviews.FirstOrDefault(each => each.Finding == at + 1)))
            .Where(each => each.Review?.Confirmed != false)
            .Select(each => Remark(each.Finding, each.Number, each.Review))
            .Append(new(0, 0, ["没能核对的事项（不等于没有问题）：", .. report.Unchecked.Select(point => point.What).Distinct()]));
        return TypedResults.File(
            CommentedText.Write(SecondReader.MaskIdentityNumbers(check.Text), [.. remarks], "文书核查"),
            ReadPaper.DocxType,
            SentName.Sanitise($"带批注的文书 {check.Number ?? check.Party}".TrimEnd().Replace('/', '_') + ".docx")
        );
    }

    private static MarginRemark Remark(PaperFinding finding, int number, FindingReview? review)
    {
        var (start, end) = finding.Marks is [var first, ..] ? (first.Start, first.End) : (finding.Gap?.At ?? 0, finding.Gap?.At ?? 0);
        return new(
            start,
            end,
            [
                $"{number}．{finding.Title}（{finding.Grade.InChinese()}）",
                finding.Says,
                .. finding.Quotes.Select(ReviewOpinionOnPaper.FormatQuote),
                review is null ? "尚未经人确认。" : $"{review.ByName}已确认{(review.Note is null ? "。" : $"：{Passages.WithFullStop(review.Note)}")}",
            ]
        );
    }
}
