using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Insight.Analysis;

/// <summary>自助分析: a question to the described data model, answered for the page or as a file.</summary>
internal static class AnalysisModule
{
    private const int MaxRows = 400;

    public static IServiceCollection AddAnalysis(this IServiceCollection services) => services.AddScoped<Analyst>();

    public static void MapAnalysis(this IEndpointRouteBuilder app)
    {
        var analysis = app.MapGroup("/api/analysis").WithTags("analysis");
        analysis.MapGet("/", Answer).Requires(Permission.ReadReports).WithSummary("自助分析：按所选维度和指标统计");
        analysis.MapGet("/file", DownloadFile).Requires(Permission.ReadReports).WithSummary("下载自助分析的结果");
    }

    private static async Task<Outcome<AnalysisAnswer>> Answer([AsParameters] AnalysisAddress asked, Analyst analyst, CancellationToken ct)
    {
        if (!(await analyst.Answer(asked.ToQuestion(), asked.Division, until: null, ct)).Try(out var answer, out var why))
            return why;
        if (answer.Rows.Count <= MaxRows)
            return answer;
        var note = $"表格共{answer.Rows.Count}行，页面只列前{MaxRows}行；导出的Excel文件包含全部内容。";
        return answer with { Rows = [.. answer.Rows.Take(MaxRows)], Notes = [.. answer.Notes, note] };
    }

    private static async Task<Outcome<FileContentHttpResult>> DownloadFile(
        [AsParameters] AnalysisAddress asked,
        EnumParameter<AnalysisFormat>? format,
        Analyst analyst,
        IOfficers officers,
        IDivisions divisions,
        CallerContext caller,
        AuditTrail auditTrail,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        if (!(await analyst.Answer(asked.ToQuestion(), asked.Division, until: null, ct)).Try(out var answer, out var why))
            return why;
        await auditTrail.Record(new AuditRecord("analysis.export", "list", asked.Dataset!, $"导出分析：{answer.Title}"), ct);
        var agency = await AnalysisFile.FindAgencyName(caller.Current, officers, ct);
        var file = new AnalysisFile(agency, divisions.GetAreaName(answer.Area) + answer.Title, Days: null, [new(answer.Title, answer)], clock.GetUtcNow());
        return file.Download(format?.Value ?? AnalysisFormat.Xlsx);
    }
}
