using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>The figures of quality for the page, and the same as one table.</summary>
internal static class ReadFigures
{
    private sealed record Line(string Part, string Name, string Measure, decimal? Value, string Unit);

    private static readonly SheetColumns<Line> Columns = new()
    {
        ["part"] = new("统计", line => line.Part),
        ["name"] = new("项目", line => line.Name, 44),
        ["measure"] = new("指标", line => line.Measure),
        ["value"] = new("数值", line => line.Value, 12),
        ["unit"] = new("单位", line => line.Unit, 8),
    };

    public static void Map(RouteGroupBuilder quality)
    {
        quality.MapGet("/", Handle).Requires(Permission.ReadCases).WithSummary("案件质量指标");
        quality.MapGet("/export", Export).Requires(Permission.ReadCases);
    }

    private static async Task<Ok<QualityFigures.View>> Handle([AsParameters] AreaAndDays asked, QualityFigures figures, CancellationToken ct) =>
        TypedResults.Ok(await figures.LoadView(asked, ct));

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] AreaAndDays asked,
        [AsParameters] SheetRequest sheet,
        QualityFigures figures,
        MattersDb db,
        CancellationToken ct
    ) =>
        await sheet.Answer(
            "案件质量统计",
            asked.ToListQuery().Scope + await db.DescribeEarlyDays(asked.From, ct),
            Columns,
            ToSheetLines(await figures.LoadView(asked, ct)),
            new AuditRecord("case.export", "case", "list", "导出案件质量统计"),
            ct
        );

    private static IEnumerable<Line> ToSheetLines(QualityFigures.View view) =>
        [
            .. view.Filing.SelectMany<QualityFigures.FilingRow, Line>(row =>
                [
                    new("立案及时", row.Name, "及时率", row.Percent, "%"),
                    new("立案及时", row.Name, row.InTime.Title, row.InTime.Value, "件"),
                    new("立案及时", row.Name, row.Late.Title, row.Late.Value, "件"),
                ]
            ),
            .. view.Steps.SelectMany<QualityFigures.StepRow, Line>(row =>
                [
                    new("各环节用时", row.Cases.Title, "案件", row.Cases.Value, "件"),
                    new("各环节用时", row.Cases.Title, "中位数", row.Median, "日"),
                    new("各环节用时", row.Cases.Title, "九成案件在此天数以内", row.P90, "日"),
                ]
            ),
            .. view.Articles.Select(row => new Line("法条使用", row.Decisions.Title, "处罚决定", row.Decisions.Value, "件")),
            .. view.Unused.Select(row => new Line("未使用的法条", row.Article, "处罚决定", 0, "件")),
            .. view.Deviations.Select(band => new Line("裁量偏离", band.Title, "罚款决定", band.Value, "件")),
            .. view.Weighing.Select(row => new Line("裁量偏离", row.Name, "平均偏离", row.MeanPercent, "%")),
            .. view.Undone.Select(ground => new Line("被纠正的决定", ground.Title, "决定", ground.Value, "件")),
        ];
}
