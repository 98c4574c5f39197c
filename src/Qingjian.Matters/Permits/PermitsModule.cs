using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.Permits;

/// <summary>Supervision by the discharge permit. The permit itself is an entry in the file of its source.</summary>
internal static class PermitsModule
{
    public static IServiceCollection AddPermits(this IServiceCollection services) =>
        services
            .AddRows(model =>
            {
                model.Entity<ReportedAmount>();
                model.Entity<PermitNote>();
                model.Entity<PermitReminder>();
                model.Entity<PermitDueRow>();
            })
            .AddSingleton(new SourceTables(["matters_reported_amount", "matters_permit_note"], []))
            .AddSingleton<PermitLaw>()
            .AddScoped<PermitFiles>()
            .AddScoped<PermitCalendar>()
            .AddScoped<ReportLines>()
            .AddScoped<CompareReports>()
            .AddScoped<FindUnpermitted>()
            .AddScoped<AnswerDues>()
            .AddScoped<AnswerPermitQuestions>()
            .AddScoped<Inquiry.Tasks.ISourceDoubts, PermitDoubts>()
            .AddScoped<IPermitChecklist, PermitChecklist>()
            .AddScoped<IPermitRenewals, PermitRenewals>()
            .AddScoped<IImportKind, ImportPermitReports>()
            .AddScoped<Platform.Core.Undo.UndoRule, UndoPermitDues>()
            .AddScoped<IInboxSource, PermitInbox>()
            .AddMessageKind(RemindOfPermits.Kind, "许可事项提醒")
            .AddMessageKind(AnswerPermitQuestions.MessageKind, "许可情况核实")
            .AddRecurring<KeepPermitDues>(TimeSpan.FromMinutes(10))
            .AddRecurring<RemindOfPermits>(TimeSpan.FromHours(3));

    public static void MapPermits(this IEndpointRouteBuilder app)
    {
        var dues = Group("/api/permit-dues");
        ListPermitDues.Definition.Map<ListPermitDues.Filter>(dues).WithSummary("列出许可事项和期限");
        AnswerDues.Map(dues);
        ListReportedAmounts.Definition.Map(Group("/api/permit-reports")).WithSummary("列出执行报告的排放量");
        ListReportGaps.Definition.Map<ListReportGaps.Filter>(Group("/api/permit-gaps")).WithSummary("列出低于实测的执行报告");
        ListUnpermitted.Definition.Map<ListUnpermitted.Filter>(Group("/api/permit-missing")).WithSummary("列出可能应当持证而档案中无证的单位");
        var answers = Group("/api/permit-answers");
        AnswerPermitQuestions.Map(answers);
        answers.MapPost("/take-back", TakeBackPermitNotes.Handle).Requires(Permission.CheckOrders).WithSummary("撤回排污许可的核对结论");
        var permit = Group("/api/sources/{id}/permit");
        permit.MapGet("/", ShowPermit.ShowDuties).Requires(Permission.ReadOrders).WithSummary("一家企业的许可证和它规定的事项");
        permit.MapGet("/reports", ShowPermit.ShowReports).Requires(Permission.ReadClues).WithSummary("一家企业一年的执行报告与实测");
        permit.MapPost("/reports", EnterPermitReport.Save).Requires(Permission.EditSources).WithSummary("录入或者更正执行报告");
        permit.MapPost("/reports/remove", EnterPermitReport.Remove).Requires(Permission.EditSources).WithSummary("删除录错的执行报告");
        permit.MapGet("/checklist", PermitVisits.Show).Requires(Permission.ReadClues).WithSummary("由许可证生成的检查清单");
        permit.MapPost("/checklist", PermitVisits.SetIncluded).Requires(Permission.DispatchTasks).WithSummary("把按证检查清单并入一次检查，或者取消");

        RouteGroupBuilder Group(string path) => app.MapGroup(path).WithTags("排污许可");
    }
}
