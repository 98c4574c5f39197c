namespace Qingjian.Insight.Evaluation;

/// <summary>效能评估 as the records stand now.</summary>
internal static class ReadEvaluation
{
    public static void Map(RouteGroupBuilder evaluation)
    {
        evaluation.MapGet("/", GetSheet).Requires(Permission.ReadReports).WithSummary("效能评估表");
        evaluation.MapGet("/export", Export).Requires(Permission.ReadReports);
        evaluation.MapGet("/hints", GetHints).Requires(Permission.KeepStaffFiles).WithSummary("廉政风险提示");
    }

    private static async Task<Outcome<EvaluationSheet>> GetSheet(
        [AsParameters] AskedExtent asked,
        InsightDb db,
        IDivisions divisions,
        DrawUpSheet draw,
        CancellationToken ct
    ) => asked.Resolve(db, divisions).Try(out var extent, out var why) ? await draw.BuildSheet(extent, ct) : why;

    private static async Task<Outcome<FileStreamHttpResult>> Export(
        [AsParameters] AskedExtent asked,
        [AsParameters] SheetRequest request,
        InsightDb db,
        IDivisions divisions,
        DrawUpSheet draw,
        CancellationToken ct
    ) =>
        asked.Resolve(db, divisions).Try(out var extent, out var why) && (await draw.BuildSheet(extent, ct)).Try(out var sheet, out why)
            ? await SheetLines.Export(sheet, "执法效能评估", "list", request, ct)
            : why;

    private static async Task<Outcome<IntegrityHints.Found>> GetHints(
        [AsParameters] AskedExtent asked,
        InsightDb db,
        IDivisions divisions,
        IntegrityHints hints,
        CancellationToken ct
    ) => asked.Resolve(db, divisions).Try(out var extent, out var why) ? await hints.FindHints(extent, ct) : why;
}
