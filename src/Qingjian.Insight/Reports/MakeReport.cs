namespace Qingjian.Insight.Reports;

/// <summary>编制: the draft of a report from the figures of a period that has ended.</summary>
internal static class MakeReport
{
    internal sealed record Request(
        [FormField("类别")] ReportKind Kind,
        [FormField("日期", Hint = "已结束的一期中的任意一天。预填的是上一期。")] DateOnly Day,
        [FormField("区域", Optional = true, Hint = "不选表示本岗位的管辖区域。")] string? Division = null
    );

    internal sealed record Changed(string Id, long Version);

    public static void Map(RouteGroupBuilder reports) => reports.MapPost("/", Handle).Requires(Permission.WriteReports).WithSummary("生成监控报告");

    private static async Task<Outcome<Changed>> Handle(
        Request request,
        InsightDb db,
        DraftReport draft,
        IDivisions divisions,
        Workflow<Report> workflow,
        CancellationToken ct
    )
    {
        var division = string.IsNullOrEmpty(request.Division) ? db.Caller.DivisionCode : request.Division;
        if (divisions.Find(division) is null || !DivisionScope.Prefix(division).StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("area-outside", "division", "只能为本岗位管辖范围内的区划编制报告。");
        var (from, to) = ReportPeriod.GetRange(request.Kind, request.Day);
        if (from > db.Today)
            return Refusal.OfField("period-ahead", "day", "该期尚未开始，暂无可报告的数据。");
        if (to >= db.Today)
            return Refusal.OfField("period-running", "day", $"该期尚未结束，请在{BeijingTime.InChinese(to.AddDays(1))}或以后编制，或改选已结束的一期。");
        var existing = await db.Reports.FirstOrDefaultAsync(r => r.Kind == request.Kind && r.Division == division && r.FromDay == from, ct);
        if (existing is { State: ReportState.Approved or ReportState.Sent } && existing.IsPartial())
            return await workflow.Run<RedoReport, EmptyRequest>(existing, new(existing.Version), ct) is { } why
                ? why
                : new Changed(existing.Id, existing.Version);
        if (existing is not null)
            return Refusal.OfField("report-exists", "day", $"该期已有{existing.Number}（{existing.State.InChinese()}），请打开后修改或重新统计。");
        var report = await draft.CreateDraft(request.Kind, division, from, ct);
        db.Reports.Add(report);
        await workflow.Commit(report, workflow.BeginCreate(report, "make", "编制草稿", ct));
        return new Changed(report.Id, report.Version);
    }
}
