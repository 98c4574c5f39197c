namespace Qingjian.Ambient.Appraisal.Scores;

/// <summary>Reads the current score sheet, and exports a current or submitted sheet as a spreadsheet.</summary>
internal static class ReadCountyScores
{
    private const string NoData = "无数据";

    public static void Map(RouteGroupBuilder appraisals)
    {
        appraisals.MapGet("/sheet", ReadCurrent).Requires(Permission.ReadReports).WithSummary("一年的监测绩效评分表");
        appraisals.MapGet("/sheet/export", ExportCurrent).Requires(Permission.ReadReports);
        appraisals.MapGet("/{id}/export", ExportSubmitted).Requires(Permission.ReadReports);
    }

    private static async Task<Outcome<CountyScores>> ReadCurrent(int? year, AmbientDb db, ScoreCounties scores, CancellationToken ct) =>
        (await scores.CalculateSheet(year ?? db.Today.Year, ct)).Try(out var found, out var why) ? found : why;

    private static async Task<Outcome<FileStreamHttpResult>> ExportCurrent(
        int? year,
        [AsParameters] SheetRequest sheet,
        AmbientDb db,
        ScoreCounties scores,
        CancellationToken ct
    ) => (await scores.CalculateSheet(year ?? db.Today.Year, ct)).Try(out var found, out var why) ? await Export(sheet, found, "list", "未经审定", ct) : why;

    private static async Task<Outcome<FileStreamHttpResult>> ExportSubmitted(
        string id,
        [AsParameters] SheetRequest sheet,
        AmbientDb db,
        CancellationToken ct
    ) =>
        await db.Set<YearAppraisal>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is { } appraisal
            ? await Export(sheet, appraisal.Sheet, id, appraisal.State.InChinese(), ct)
            : Refusal.NotFound;

    private static Task<FileStreamHttpResult> Export(SheetRequest sheet, CountyScores scores, string id, string state, CancellationToken ct)
    {
        var columns = new SheetColumns<CountyScores.County>
        {
            ["rank"] = new("名次", county => (object?)county.Rank ?? "不排名", 8),
            ["name"] = new("区县", county => county.Name, 14),
            ["points"] = new("得分", county => (object?)county.Points ?? "不计分", 8),
            ["weight"] = new("有数据的权重", county => county.Weight, 14),
        };
        foreach (var (at, each) in scores.Indicators.Index())
            columns[$"figure{at}"] = new($"{each.Measure.InChinese()}（%，权重{each.Weight}）", county => (object?)county.Figures[at].Percent ?? NoData, 28);
        var (title, scope) = ($"{scores.Year}年监测绩效评估", $"{state}；数据截至{BeijingTime.ClockOf(scores.At):yyyy-MM-dd HH:mm}；{scores.Source}");
        var type = YearAppraisalStateMachine.Table.Type;
        return sheet.Answer(title, scope, columns, scores.Counties, new AuditRecord($"{type}.export", type, id, $"导出{title}"), ct);
    }
}
