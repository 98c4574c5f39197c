namespace Qingjian.Insight.Indicators;

/// <summary>规划指标 for the page, and as an exported table.</summary>
internal static class ReadIndicators
{
    /// <param name="Year">Defaults to the current year.</param>
    /// <param name="Division">Division code: only rows in it.</param>
    /// <param name="Segment">Label of sources.</param>
    internal sealed record Scope(int? Year = null, string? Division = null, string? Segment = null);

    /// <param name="Sha256">Digest of its law file.</param>
    internal sealed record Plan(string Title, string Document, string Sha256, IReadOnlyList<IndicatorReading> Indicators);

    internal sealed record View(int Year, IReadOnlyList<Plan> Plans, DateTimeOffset AsOf);

    private static readonly SheetColumns<(string Plan, IndicatorReading Row)> Columns = new()
    {
        ["plan"] = new("规划", line => line.Plan, 20),
        ["name"] = new("指标", line => line.Row.Name, 44),
        ["binding"] = new("属性", line => line.Row.Binding ? "约束性" : "预期性", 8),
        ["span"] = new("统计时段", line => line.Row.Days, 24),
        ["value"] = new("完成值", line => line.Row.Cell?.Value, 10),
        ["target"] = new("目标", line => line.Row.Target, 10),
        ["forecast"] = new("年底预计", line => line.Row.Forecast, 10),
        ["unit"] = new("单位", line => line.Row.Unit, 6),
        ["standing"] = new("状态", line => line.Row.Standing.InChinese(), 12),
        ["definition"] = new("口径", line => line.Row.Definition, 60),
    };

    public static void MapIndicators(this IEndpointRouteBuilder app)
    {
        var indicators = app.MapGroup("/api/indicators").WithTags("datasets");
        indicators.MapGet("/", Handle).Requires(Permission.ReadReports).WithSummary("规划指标及其完成情况");
        indicators.MapGet("/export", Export).Requires(Permission.ReadReports);
    }

    private static async Task<Outcome<View>> Handle([AsParameters] Scope scope, CountIndicators count, CancellationToken ct) => await count.CountAll(scope, ct);

    private static async Task<Outcome<FileStreamHttpResult>> Export(
        [AsParameters] Scope scope,
        [AsParameters] SheetRequest sheet,
        CountIndicators count,
        CancellationToken ct
    ) =>
        (await count.CountAll(scope, ct)).Try(out var view, out var why)
            ? await sheet.Answer(
                $"{view.Year}年规划指标",
                new ListQuery(Division: scope.Division, Segment: scope.Segment),
                Columns,
                view.Plans.SelectMany(plan => plan.Indicators.Select(row => (plan.Title, row))),
                new AuditRecord("dataset.export", "list", "indicators", $"导出{view.Year}年规划指标"),
                ct
            )
            : why;
}
