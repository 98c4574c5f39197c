using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Checking.Checks.Trends;
using Qingjian.Monitoring.Checking.Feedback;
using Qingjian.Monitoring.Checking.Interventions;
using Qingjian.Monitoring.Checking.Morning;
using Qingjian.Monitoring.Checking.SelfTests;
using Qingjian.Monitoring.Supervision;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Monitoring.Checking;

/// <summary>The catalogue of checks, their findings, an enterprise's self-check, trend reminders, and the traces of every intervention in data.</summary>
public static class ChecksModule
{
    /// <summary>Registers the checks. Needs <see cref="SupervisionModule.AddSupervision"/>.</summary>
    public static IServiceCollection AddChecks(this IServiceCollection services)
    {
        services
            .AddScoped<GatherSeries>()
            .AddScoped<FindingsInOutages>()
            .AddScoped<GatherBeside>()
            .AddScoped<GatherPower>()
            .AddScoped<ChartFinding>()
            .AddScoped<LookAtOutlet>()
            .AddScoped<RunBureauChecks>()
            .AddScoped<RecomputeFinding>()
            .AddScoped<KeepFindings>()
            .AddScoped<RaiseSuspicions>()
            .AddSingleton<LineCounts>();
        services.AddRecurring<CheckHours>(TimeSpan.FromMinutes(5));
        services.AddRecurring<TestOutlets>(TestOutlets.Every);
        services.AddRecurring<CheckMinutes>(TimeSpan.FromMinutes(15));
        services.AddRecurring<CheckLines>(TimeSpan.FromMinutes(10));
        services.AddMessageKind("trend.reminder", "苗头性问题提醒", "苗头问题提醒").AddRecurring<RemindTrends>(RemindTrends.Every);
        services
            .AddScoped<IInboxSource, ReminderInbox>()
            .AddAttachments<MonitoringDb>(Permission.ReadClues, (db, file) => db.Set<Suspicion>().Where(row => row.FileId == file));
        services.AddScoped<ReadReviews>().AddScoped<ReadMarkTraces>().AddScoped<ReadRevisions>().AddScoped<ReadActs>().AddScoped<GatherInterventions>();
        services
            .AddScoped<GatherMorning>()
            .AddScoped<CompareStop>()
            .AddScoped<DraftQuestion>()
            .AddScoped<DecideMorning>()
            .AddWorkflow<MonitoringDb, DataQuestion>(DataQuestionStateMachine.Table)
            .AddAttachments<MonitoringDb, DataQuestion>(nameof(DataQuestion.FileIds), Permission.ReadOrders);
        services.Corrects<DataQuestion>(it => it.NotCorrected("企业已收到问题；如有错误，请撤回后重新提问。").WithdrawnBy("withdraw"));
        return services.AddFeedback();
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapChecks(this IEndpointRouteBuilder app)
    {
        var checks = app.MapGroup("/api/checks").WithTags("checks");
        ListCatalogue.Map(checks);
        ListModels.Map(checks);
        CheckOneself.Map(checks);

        var findings = app.MapGroup("/api/findings").WithTags("checks");
        ListFindings.Map(findings);
        ReadFinding.Map(findings);
        ChartFinding.Map(findings);
        ReplayFinding.Map(findings);
        SetAsideFinding.Map(findings);
        findings.MapGet("/{id}/history", ReadMatterHistory.Handle).Requires(Permission.ReadClues).WithSummary("同一排放口、同一原因前后的异常、答复和结论");

        ListInterventions.Map(app.MapGroup("/api/interventions").WithTags("checks"));
        ListReminders.Map(app.MapGroup("/api/reminders").WithTags("checks"));
        ListFactorTests.Map(app.MapGroup("/api/factor-tests").WithTags("checks"));
        DecideMorning.Map(app.MapGroup("/api/morning").WithTags("checks"));
        app.MapGroup("/api/data-questions").WithTags("checks").MapWorkflow(DataQuestionStateMachine.Table, ListDataQuestions.Definition);
        app.MapFeedback();
    }
}
