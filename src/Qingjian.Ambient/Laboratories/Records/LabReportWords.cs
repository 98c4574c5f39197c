namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>The text of 样品检测报告.</summary>
internal static class LabReportWords
{
    // Up to this many notes stay on the page of the seal and take the last result with them. More notes fill a page by themselves.
    private const int MaxNotesWithSeal = 10;

    public static IReadOnlyList<Block> BuildBlocks(LabSample sample, string certificate, LabSignoff signature, LabReport? previousReport, PaperHead head)
    {
        var analyses = sample.ListValidAnalyses();
        List<Block> blocks =
        [
            new Form([
                new([new("检测机构", sample.LaboratoryName + (certificate.Length > 0 ? $"（资质认定证书{certificate}）" : ""))]),
                new([new("样品编号", sample.Number), new("样品类别", sample.Matrix.InChinese())]),
                new([new("样品来源", sample.Origin), new("样品状态", sample.Condition.Length > 0 ? sample.Condition : "未记录")]),
                new([new("采样", $"{sample.TakenBy}，{PaperWords.Of(sample.TakenAt)}")]),
                new([new("接收", $"{sample.ReceivedBy}，{PaperWords.Of(sample.ReceivedAt)}")]),
            ]),
        ];
        if (analyses.Count > 0)
            blocks.AddRange(
                new Paragraph("检测结果", ParagraphKind.Caption),
                new DataTable(
                    [12, 32, 32, 11, 13],
                    [
                        ["项目", "方法", "仪器", "单位", "结果"],
                        .. analyses.Select(ToTableRow),
                    ],
                    4
                )
            );
        var notes = ListNotes(sample, analyses, previousReport).ToList();
        blocks.AddRange(notes.Select((note, at) => new Paragraph(note, ParagraphKind.Note) { Ends = at >= notes.Count - MaxNotesWithSeal }));
        var analysts = analyses.Count > 0 ? string.Join("、", analyses.Select(each => each.Analyst.Name).Distinct()) : "无";
        return [.. blocks, new Paragraph($"分析：{analysts}　　审核：{sample.Review?.Name}　　签发：{signature.Name}", ParagraphKind.Note), head.Sign];
    }

    private static string[] ToTableRow(LabAnalysis analysis) =>
        [
            analysis.Item,
            analysis.Method,
            $"{analysis.Instrument.Name}（{analysis.Instrument.Number}）",
            analysis.Unit.Length > 0 ? analysis.Unit : "无量纲",
            analysis.FormatResult(),
        ];

    private static string DescribeDay(IGrouping<DateOnly, LabAnalysis> day) =>
        $"{PaperWords.Of(day.Key)}（{string.Join("、", day.Select(each => each.Item))}）";

    private static IEnumerable<string> ListNotes(LabSample sample, List<LabAnalysis> analyses, LabReport? previousReport)
    {
        if (previousReport is not null)
            yield return Passages.WithFullStop($"本报告代替{previousReport.Number}。更正原因：{sample.Correction}")
                + (analyses.Count == 0 ? "原报告的结果全部撤销。" : "");
        if (sample.DescribeMissingItems() is { } items)
            yield return Passages.WithFullStop($"待测项目中的{items}没有列出结果：{sample.Omission}");
        if (analyses.Count > 0)
            yield return $"分析日期：{string.Join("；", analyses.GroupBy(each => BeijingTime.DayOf(each.Analyst.At)).Select(DescribeDay))}。";
        foreach (var each in analyses.Where(each => each.Overheld))
            yield return $"{each.Item}的分析时间超过了保存期（{each.HoldingHours}小时），结果仅供参考。";
        foreach (var each in analyses.Where(each => each.Controls.Count > 0))
            yield return $"{each.Item}的质控：{string.Join("；", each.Controls.Select(control => $"{control.Name}（{control.Working}）"))}。";
        if (analyses.Exists(each => each.Result < each.DetectionLimit))
            yield return "数值后的L表示低于该检出限。";
        yield return "本报告只对接收的样品负责。";
    }
}
