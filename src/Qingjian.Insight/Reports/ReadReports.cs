namespace Qingjian.Insight.Reports;

/// <summary>报告: the list, one report with its figures, and its DOCX.</summary>
internal static class ReadReports
{
    /// <param name="Kind">daily, weekly or monthly.</param>
    internal sealed record Filter(EnumParameter<ReportKind>? Kind = null);

    internal sealed record Row(
        string Id,
        ReportKind Kind,
        string KindWord,
        string Number,
        string Title,
        string Division,
        DateOnly FromDay,
        DateOnly ToDay,
        ReportState State,
        string StateWord,
        string MadeByName,
        DateTimeOffset MadeAt,
        string? ApprovedByName,
        DateTimeOffset? ApprovedAt,
        DateTimeOffset? SentAt
    );

    internal sealed record StepView(DateTimeOffset At, string Who, string Post, string Title, string? Reason);

    internal sealed record ReportView(
        Row Head,
        long Version,
        string Agency,
        IReadOnlyList<ReportSection> Sections,
        SupervisionFigures Figures,
        CountedFigures Counted,
        IReadOnlyList<StepView> Steps,
        string? DocxSha256,
        IReadOnlyList<string> Acts,
        IReadOnlyList<NextAction> Next,
        EntityProgress Progress
    );

    private static readonly ListDefinition<Report, Row> Definition = new("分析报告", Permission.ReadReports, ("report.export", "list", "reports"), QueryReports)
    {
        Topic = "reports",
        ToRows = ToRow,
        SearchNumbers = [r => r.Number],
        SearchTexts = [r => r.Title],
        DivisionOf = r => r.Division,
        Tabs = new Tabs<Report, ReportState>(r => r.State),
        Sort = "-madeAt",
        ["title"] = new("报告", 47),
        ["number"] = new("编号", 27),
        ["kind"] = new("类别", row => row.KindWord, 13),
        ["state"] = new("状态"),
        ["fromDay"] = new("起"),
        ["toDay"] = new("止"),
        ["madeByName"] = new("编制人", 14),
        ["madeAt"] = new("编制时间"),
        ["approvedByName"] = new("审批人", 14) { EmptyText = "未审批" },
        ["approvedAt"] = new("审批时间") { Hidden = true },
        ["sentAt"] = new("发送时间") { EmptyText = "未发送" },
    };

    public static void Map(RouteGroupBuilder reports)
    {
        Definition.Map<Filter>(reports);
        reports.MapGet("/{id}", Read).Requires(Permission.ReadReports).WithSummary("监控报告详情");
        reports.MapGet("/{id}/docx", DownloadDocx).Requires(Permission.ReadReports).WithSummary("下载监控报告（Word）");
    }

    private static async Task<Outcome<ReportView>> Read(
        [ById<InsightDb>] Report r,
        InsightDb db,
        ISupervisionFigures figures,
        Workflow<Report> workflow,
        CancellationToken ct
    )
    {
        var steps = await db
            .Steps.AsNoTracking()
            .Where(step => step.ObjectId == r.Id)
            .OrderBy(step => step.Position)
            .Select(step => new StepView(step.At, step.PersonName, step.Post, step.Title, step.Reason))
            .ToListAsync(ct);
        var next = await workflow.NextActions(r, ct);
        return new ReportView(
            ToRow(r),
            r.Version,
            r.Agency,
            r.Sections,
            r.Figures,
            figures.ExplainCounts(r.Figures, r.Division, r.FromDay, r.ToDay),
            steps,
            r.DocxSha256,
            [.. next.Where(each => each.Blocked is null).Select(each => each.Act)],
            next,
            await workflow.ReadProgress(r, ct)
        );
    }

    private static async Task<Outcome<FileContentHttpResult>> DownloadDocx([ById<InsightDb>] Report report, InsightDb db, CancellationToken ct)
    {
        var kept = await db.ReportFiles.AsNoTracking().FirstOrDefaultAsync(f => f.ReportId == report.Id, ct);
        if (kept is not null && Convert.ToHexStringLower(SHA256.HashData(kept.Docx)) != report.DocxSha256)
            throw new InvalidDataException($"The archived bytes of report {report.Id} do not have the digest that was logged.");
        return TypedResults.File(
            kept?.Docx ?? ReportPaper.Write(report, db.Now, draft: true),
            "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
            $"{report.GetDisplayTitle()}{(kept is null ? "（草稿）" : "")}.docx"
        );
    }

    private static IQueryable<Report> QueryReports(InsightDb db, ListQuery query, Filter filter)
    {
        var rows = db.Reports.AsNoTracking().WhereEquals(r => r.Kind, filter.Kind);
        if (query.From is { } from)
            rows = rows.Where(r => r.ToDay >= from);
        return query.To is { } to ? rows.Where(r => r.FromDay <= to) : rows;
    }

    private static Row ToRow(Report r) =>
        new(
            r.Id,
            r.Kind,
            Report.GetKindName(r.Kind),
            r.Number,
            r.GetDisplayTitle(),
            r.Division,
            r.FromDay,
            r.ToDay,
            r.State,
            r.State.InChinese(),
            r.MadeByName,
            r.MadeAt,
            r.ApprovedByName,
            r.ApprovedAt,
            r.SentAt
        );
}
