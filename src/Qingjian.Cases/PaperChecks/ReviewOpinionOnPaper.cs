using Qingjian.Judgement.Proofreading;
using Qingjian.Platform.Documents.Papers.Writing;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.PaperChecks;

/// <summary>评查意见: the confirmed findings as a Word document, to be signed by hand.</summary>
internal static class ReviewOpinionOnPaper
{
    private const string Title = "文书评查意见";

    public static async Task<Outcome<FileContentHttpResult>> Handle(string id, MattersDb db, IAgencies agencies, CancellationToken ct)
    {
        if (await PaperCheck.VisibleToCaller(db).AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } check)
            return Refusal.NotFound;
        if (check is not { Reading: { } reading, Report: { } report })
            return Refusal.Of("paper-unread", check.Unread!);
        if (check.Unreviewed > 0)
            return Refusal.Of("paper-findings-open", $"还有{check.Unreviewed}处问题未确认或排除。请逐条处理后再生成评查意见。");
        var agency = await agencies.FindForDivision(db.Caller.DivisionCode, ct);
        var paper = new PaperContent("PAPER-CHECK", agency?.Name ?? "", Title, Number: null, [.. Blocks(check, reading, report)]);
        return TypedResults.File(
            PaperWriter.Write(paper, PaperLook.Official, db.Now),
            ReadPaper.DocxType,
            SentName.Sanitise($"{Title} {check.Number ?? check.Party}".TrimEnd().Replace('/', '_') + ".docx")
        );
    }

    private static IEnumerable<Block> Blocks(PaperCheck check, PaperReading reading, PaperReport report)
    {
        yield return Flush($"评查文书：{reading.Agency}{reading.Kind.InChinese()}{(reading.Number is null ? "" : $"（{reading.Number}）")}");
        yield return Flush($"当事人：{reading.Party ?? "文中未读到"}");
        yield return Flush($"落款日期：{(reading.SignedOn is { } day ? PaperWords.Of(day) : "文中未读到")}");
        var reviewed = check.Reviews.Select(review => (Review: review, Finding: report.Findings[review.Finding - 1])).ToList();
        yield return Body(
            reviewed.Count(each => each.Review.Confirmed) is > 0 and var count
                ? $"经对照法律、法规核对文书的文字，确认以下{count}处问题。本意见只涉及文书的文字，不代替对案卷的审查。"
                : "在已核对的范围内没有确认的问题。本意见只涉及文书的文字，不表示处罚合法，也不代替对案卷的审查。"
        );
        var (part, number) = (0, 0);
        foreach (
            var group in reviewed
                .OrderBy(each => !each.Review.Confirmed)
                .GroupBy(each => each.Review.Confirmed ? each.Finding.Grade.InChinese() : "经核对已排除的提示")
        )
        {
            yield return BuildHeading($"{ChineseNumber.Of(++part)}、{group.Key}");
            foreach (var (review, finding) in group)
            {
                var note = review.Note is null ? "" : $"{review.ByName}说明：{WithFullStop(review.Note)}";
                yield return Body($"{++number}．{finding.Title}。{(review.Confirmed ? finding.Says : "")}{note}");
                if (review.Confirmed && finding.Days.Count > 0)
                    yield return Body($"期间计算：{string.Join('；', finding.Days.Select(FormatCountedDay))}。");
                foreach (var quote in review.Confirmed ? finding.Quotes : [])
                    yield return Body(FormatQuote(quote));
            }
        }
        yield return BuildHeading($"{ChineseNumber.Of(++part)}、未能核对的事项");
        foreach (var point in report.Unchecked.DistinctBy(point => point.What))
            yield return Body($"{point.What}：{WithFullStop(point.Why.Split("，请")[0].Split('；')[0])}");
        if (check.Reviews.Count > 0)
            yield return Ending($"逐条核对：{string.Join('、', check.Reviews.Select(review => review.ByName).Distinct())}");
        yield return new SignatureLines(["评查人（签名）："]);
    }

    public static string FormatQuote(QuotedArticle quote) => quote.Words is null ? $"依据：{quote.Article}。" : $"{quote.Article}规定：“{quote.Words}”";

    private static string FormatCountedDay(DayInCount day) =>
        $"{day.Day.Month}月{day.Day.Day}日{string.Join('，', new[] { day.Count is { } count ? $"第{count}个工作日" : "", day.Note }.Where(words => words.Length > 0))}";
}
