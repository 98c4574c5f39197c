using Qingjian.Platform.Core.Audit;

namespace Qingjian.Insight.Yearly;

/// <summary>Reads yearly reports: for the bureau with the rows behind each figure, and for the public without them.</summary>
internal static class ReadYearly
{
    internal sealed record Row(
        string Id,
        string Division,
        int Year,
        string Agency,
        DateOnly DueOn,
        bool WithRevoked,
        bool InYuan,
        string? TypedNote,
        string Drafted,
        string Words,
        DateOnly? KnownFrom,
        DateTimeOffset CountedAt,
        DateOnly? PublishedOn,
        string? SentTo,
        DateOnly? SentOn,
        YearlyState State
    );

    /// <param name="Text">Null while it is not known.</param>
    /// <param name="Now">What the rows give today, where that differs from what was counted.</param>
    internal sealed record Cell(string Heading, string? Text, YearFigure Figure, decimal? Now);

    internal sealed record Sheet(string Title, string Note, IReadOnlyList<Cell> Cells);

    internal sealed record ShownCell(string Heading, string? Text);

    internal sealed record ShownSheet(string Title, string Note, IReadOnlyList<ShownCell> Cells);

    internal sealed record Shown(string Id, string Title, DateOnly PublishedOn, IReadOnlyList<ShownSheet> Sheets, string Words, string Remarks);

    public static readonly ListDefinition<YearlyReport, Row> Definition = new(YearlyReport.Word, Permission.ReadReports, one => one.CountedAt)
    {
        ["agency"] = new("机关", 34),
        ["year"] = new("年度", row => $"{row.Year}年", 10),
        ["state"] = new("状态"),
        ["dueOn"] = new("期限") { IsRunning = row => row.State != YearlyState.Published },
        ["publishedOn"] = new("公开日期") { EmptyText = "未公开" },
        ["sentOn"] = new("报送日期") { EmptyText = "未报送" },
    };

    private static readonly Orders<YearlyReport> Order = new("-year") { ["year"] = one => one.Year };

    public static async Task<Outcome<List<Sheet>>> Sheets([ById<InsightDb>] YearlyReport report, CountYear count, CancellationToken ct)
    {
        var now = ((await count.Tables(report, ct)).Try(out var tables, out _) ? tables : [])
            .SelectMany(table => table.Figures)
            .ToDictionary(figure => figure.Key, figure => figure.Counted);
        return report.Tables.Select(table => new Sheet(table.Title, table.Note, [.. table.Figures.Select(CellOf)])).ToList();

        Cell CellOf(YearFigure figure) =>
            new(
                report.Heading(figure),
                report.Printed(figure),
                figure,
                now.GetValueOrDefault(figure.Key) is var today && today != figure.Counted ? today : null
            );
    }

    public static async Task<Outcome<FileContentHttpResult>> Paper([ById<InsightDb>] YearlyReport report, InsightDb db, AuditTrail auditTrail, CancellationToken ct)
    {
        await auditTrail.Record(new AuditRecord("yearly-report.export", YearlyReport.Type, report.Id, $"下载{report.Title()}"), ct);
        return await YearlyPaper.File(report, db, ct);
    }

    public static async Task<Ok<Page<Shown>>> Public([AsParameters] ListQuery query, InsightDb db, CancellationToken ct) =>
        TypedResults.Ok(await Published(db).WhereContains(query, one => one.Agency).InDivision(query.Division).ToPage(query, Order, one => ShownOf(one), ct));

    public static async Task<Outcome<FileContentHttpResult>> PublicPaper(string id, InsightDb db, CancellationToken ct) =>
        await Published(db).SingleOrDefaultAsync(one => one.Id == id, ct) is { } report ? await YearlyPaper.File(report, db, ct) : Refusal.NotFound;

    private static IQueryable<YearlyReport> Published(InsightDb db) =>
        db.Set<YearlyReport>().IgnoreQueryFilters().AsNoTracking().Where(one => one.State == YearlyState.Published);

    private static Shown ShownOf(YearlyReport report) =>
        new(
            report.Id,
            report.Title(),
            report.PublishedOn!.Value,
            [
                .. report.Tables.Select(table => new ShownSheet(
                    table.Title,
                    table.Note,
                    [.. table.Figures.Select(figure => new ShownCell(report.Heading(figure), report.Printed(figure)))]
                )),
            ],
            report.Text(),
            YearlyPaper.Remarks(report)
        );
}
