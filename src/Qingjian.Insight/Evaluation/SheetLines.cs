namespace Qingjian.Insight.Evaluation;

/// <summary>An evaluation as one table, with one number per line.</summary>
internal static class SheetLines
{
    private sealed record Line(string Part, string Name, string Measure, decimal? Value, string Unit, decimal? Compared = null, string Note = "");

    private static readonly SheetColumns<Line> Columns = new()
    {
        ["part"] = new("部分", line => line.Part, 24),
        ["name"] = new("项目", line => line.Name, 32),
        ["measure"] = new("指标", line => line.Measure, 22),
        ["value"] = new("数值", line => line.Value, 14),
        ["unit"] = new("单位", line => line.Unit, 8),
        ["compared"] = new("上期或参照", line => line.Compared, 14),
        ["note"] = new("说明", line => line.Note, 70),
    };

    public static string FormatDays(Extent extent) => $"{BeijingTime.InChinese(extent.From)}至{BeijingTime.InChinese(extent.To)}";

    public static Task<FileStreamHttpResult> Export(EvaluationSheet sheet, string title, string id, SheetRequest request, CancellationToken ct) =>
        request.Answer(
            title,
            $"{sheet.Area}{(sheet.Extent.Segment is { Length: > 0 } label ? $"（{label}）" : "")}，{FormatDays(sheet.Extent)}，上期为{FormatDays(sheet.Before)}，统计于{PaperWords.Of(sheet.AsOf)}"
                + (sheet.Incomplete is { } note ? $"。{note}" : ""),
            Columns,
            ToLines(sheet),
            new AuditRecord("evaluation.export", "evaluation", id, $"导出{title}"),
            ct
        );

    private static IEnumerable<Line> ToLines(EvaluationSheet sheet) =>
        [
            .. from gauge in sheet.Gauges
            select new Line(
                "主要指标",
                gauge.Group,
                gauge.Head.Title,
                gauge.Now.Value,
                gauge.Head.Unit,
                gauge.Before.Value,
                gauge.AppendCoverage($"{gauge.Head.Definition}：{gauge.Working}")
            ),
            .. from level in sheet.Sources
            from share in level.Shares
            from line in new Line[]
            {
                new($"案件来源（{level.Name}）", share.Name, "立案数", share.Cases.Value, "件"),
                new(
                    $"案件来源（{level.Name}）",
                    share.Name,
                    "占比",
                    share.Percent,
                    "%",
                    share.Reference,
                    sheet.Reference is "" ? "" : $"参照{sheet.Reference}"
                ),
            }
            select line,
            .. from table in sheet.Breakdowns
            from line in table.Lines
            from each in table.Columns.Zip(line.Cells)
            select new Line(table.Title, line.Name, each.First.Title, each.Second.Value, each.First.Unit, Compared: null, line.Warning ?? line.About ?? ""),
        ];
}
