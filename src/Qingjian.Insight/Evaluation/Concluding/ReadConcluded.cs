using Qingjian.Insight.Evaluation.Improving;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Insight.Evaluation.Concluding;

/// <summary>Reads concluded evaluations: their list, and each one's stored figures, improvements, table and paper.</summary>
internal static class ReadConcluded
{
    internal sealed record Row(
        string Id,
        string Division,
        string Area,
        string Title,
        DateOnly FromDay,
        DateOnly ToDay,
        string Conclusion,
        string ConcludedByName,
        DateTimeOffset ConcludedAt,
        EvaluationState State
    );

    public static readonly ListDefinition<ConcludedEvaluation, Row> Definition = new("评估结论", Permission.ReadReports, e => e.ConcludedAt)
    {
        ["title"] = new("名称", 37),
        ["area"] = new("地区", 20),
        ["fromDay"] = new("开始日期"),
        ["toDay"] = new("结束日期"),
        ["state"] = new("状态"),
        ["concludedByName"] = new("评估人", 14),
        ["concludedAt"] = new("作出结论"),
    };

    public static void Map(RouteGroupBuilder concluded)
    {
        concluded.MapGet("/{id}/sheet", GetSheet).Requires(Permission.ReadReports).WithSummary("评估结论所依据的评估表");
        concluded.MapGet("/{id}/improvements", ListImprovements).Requires(Permission.ReadReports).WithSummary("评估结论的改进事项");
        concluded.MapGet("/{id}/export", Export).Requires(Permission.ReadReports);
        concluded.MapGet("/{id}/paper", DownloadPaper).Requires(Permission.ReadReports).WithSummary("下载评估结论的文书");
    }

    private static async Task<Outcome<EvaluationSheet>> GetSheet(string id, InsightDb db, CancellationToken ct) =>
        await Find(id, db, ct) is var (_, sheet) ? sheet : Refusal.NotFound;

    private static async Task<Outcome<List<ReadImprovements.Row>>> ListImprovements(string id, InsightDb db, CancellationToken ct) =>
        await db.Set<ConcludedEvaluation>().AnyAsync(one => one.Id == id, ct) ? await ReadImprovements.ListForEvaluation(id, db, ct) : Refusal.NotFound;

    private static async Task<Outcome<FileStreamHttpResult>> Export(string id, [AsParameters] SheetRequest request, InsightDb db, CancellationToken ct) =>
        await Find(id, db, ct) is var (evaluation, sheet) ? await SheetLines.Export(sheet, TitleOf(evaluation), id, request, ct) : Refusal.NotFound;

    private static async Task<Outcome<FileContentHttpResult>> DownloadPaper(string id, InsightDb db, AuditTrail auditTrail, CancellationToken ct)
    {
        if (await Find(id, db, ct) is not var (evaluation, sheet))
            return Refusal.NotFound;
        var title = TitleOf(evaluation);
        await auditTrail.Record(new AuditRecord("evaluation.export", "evaluation", id, $"下载{title}"), ct);
        return TypedResults.File(
            EvaluationPaper.Write(title, evaluation, sheet, await ReadImprovements.ListForEvaluation(id, db, ct)),
            "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
            $"{title}.docx"
        );
    }

    private static string TitleOf(ConcludedEvaluation evaluation) =>
        evaluation.State == EvaluationState.Withdrawn ? $"{evaluation.Title}（已作废）" : evaluation.Title;

    private static async Task<(ConcludedEvaluation, EvaluationSheet)?> Find(string id, InsightDb db, CancellationToken ct) =>
        await db.Set<ConcludedEvaluation>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == id, ct) is { } evaluation
            ? (evaluation, (await db.Set<KeptSheet>().AsNoTracking().SingleAsync(kept => kept.Id == id, ct)).Sheet)
            : null;
}
