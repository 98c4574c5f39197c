using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Insight.Yearly;

/// <summary>行政执法统计年报: counted from the datasets, completed by hand, approved, published and reported.</summary>
internal static class YearlyModule
{
    public static void AddYearly(this IServiceCollection services) =>
        services
            .AddSingleton<YearlyLaw>()
            .AddScoped<CountYear>()
            .AddRecurring<RenameCountyReports>(TimeSpan.FromHours(1))
            .AddScoped<IInboxSource, YearlyInbox>()
            .AddWorkflow<InsightDb, YearlyReport>(YearlyStateMachine.Table)
            .Corrects<YearlyReport>(it => it.CorrectedBy("fill", "edit", "recount", "send-back").WithdrawnBy("withdraw"));

    public static void MapYearly(this IEndpointRouteBuilder app)
    {
        var reports = app.MapGroup("/api/yearly-reports").WithTags("reports");
        reports.MapPost("/", MakeYearly.Handle).Requires(Permission.Publish).WithSummary("编制行政执法统计年报");
        reports.MapWorkflow(YearlyStateMachine.Table, ReadYearly.Definition);
        reports.MapGet("/{id}/sheets", ReadYearly.GetSheets).Requires(Permission.ReadReports).WithSummary("年报的各表，每个数字带着它的明细");
        reports.MapGet("/{id}/paper", ReadYearly.DownloadPaper).Requires(Permission.ReadReports).WithSummary("下载年报");
        var open = app.MapGroup("/api/public/yearly-reports").WithTags("public");
        open.MapGet("/", ReadYearly.ListPublic).Open().WithSummary("列出公开的行政执法统计年报");
        open.MapGet("/{id}/paper", ReadYearly.DownloadPublicPaper).Open().WithSummary("下载公开的年报");
    }

    public static void MapTables(ModelBuilder model) => model.Entity<YearlyReport>().Property(report => report.Tables).AsJson();
}
