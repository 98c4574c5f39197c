using Qingjian.Platform.Documents.Papers.Writing;

namespace Qingjian.Insight.Yearly;

/// <summary>A yearly report as DOCX: its tables, then its text.</summary>
internal static class YearlyPaper
{
    private const int MaxColumns = 8;

    public static byte[] Write(YearlyReport report)
    {
        var day = report.PublishedOn ?? BeijingTime.DayOf(report.CountedAt);
        var title = $"{report.Year}年度行政执法统计年报";
        return PaperWriter.Write(
            new("REPORT", report.Agency, title, report.PublishedOn is null ? "（草稿）" : "", [.. BuildBlocks(report), new SignOff(report.Agency, day)]),
            PaperLook.Report,
            BeijingTime.StartOf(day)
        );
    }

    /// <summary>Returns the report's DOCX. For a published report this is the file that was approved.</summary>
    public static async Task<FileContentHttpResult> Download(YearlyReport report, InsightDb db, CancellationToken ct) =>
        TypedResults.File(
            await db.ReportFiles.Where(file => file.ReportId == report.Id).Select(file => file.Docx).SingleOrDefaultAsync(ct) ?? Write(report),
            "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
            $"{report.Title()}.docx"
        );

    /// <summary>The remarks that apply to this report alone.</summary>
    public static string FormatRemarks(YearlyReport report) =>
        $"统计期间为{report.Year}年全年。被撤销或者确认无效的处罚决定{(report.WithRevoked ? "也计入" : "不计入")}。"
        + (report.TypedNote is { } note ? $"部分数字另有增减：{note.TrimEnd('。')}。" : "")
        + (report.FirstPublishedOn is { } first ? $"本年报是对{BeijingTime.InChinese(first)}公开的年报的更正。" : "");

    private static IEnumerable<Block> BuildBlocks(YearlyReport report)
    {
        yield return new Paragraph("第一部分　行政执法数据表", ParagraphKind.Heading);
        foreach (var (number, table) in report.Tables.Index())
        {
            var columns = (int)Math.Ceiling(table.Figures.Count / Math.Ceiling(table.Figures.Count / (double)MaxColumns));
            foreach (var (at, figures) in table.Figures.Chunk(columns).Index())
            {
                yield return new Paragraph($"表{ChineseNumber.Of(number + 1)}　{table.Title}{(at > 0 ? "（续）" : "")}", ParagraphKind.Caption);
                yield return new DataTable(
                    [.. figures.Select(_ => 10)],
                    [
                        [.. figures.Select(report.FormatHeading)],
                        [.. figures.Select(figure => report.FormatFigure(figure) ?? "未填")],
                    ],
                    0
                );
            }
            yield return new Paragraph($"说明：{table.Note}");
        }
        yield return new Paragraph("第二部分　行政执法总体情况", ParagraphKind.Heading);
        foreach (var line in report.GetFullText().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            yield return new Paragraph(line);
        yield return new Paragraph($"注：{FormatRemarks(report)}");
    }
}
