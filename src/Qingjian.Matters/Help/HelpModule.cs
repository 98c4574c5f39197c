using Qingjian.Matters.Help.Audits;
using Qingjian.Matters.Help.Lessons;
using Qingjian.Matters.Help.Requests;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Matters.Help;

/// <summary>What a bureau does for enterprises, and what they do for themselves: questions, visits, lessons, self-checks.</summary>
internal static class HelpModule
{
    public static IServiceCollection AddHelp(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddMessageKind("help.answered", "咨询已答复")
            .AddMessageKind("lesson.published", "企业培训")
            .AddWorkflow<MattersDb, HelpRequest>(HelpStateMachine.Table)
            .Corrects<HelpRequest>(it =>
                it.RequiresAny(Permission.CheckOrders)
                    .FieldOnceSet(x => x.Advice)
                    .FieldOnceSet(x => x.Visitors)
                    .NeedsApprovalWhen(_ => true, "企业已经看到答复")
                    .CorrectedBy("agree")
                    .WithdrawnBy("withdraw", "decline")
            )
            .AddDue<HelpRequest, Rulebook>("答复期限", help => help.State == HelpState.Waiting, help => help.DueAt, AskForHelp.SetDue)
            .AddWorkflow<MattersDb, SelfAudit>(AuditStateMachine.Table)
            .Corrects<SelfAudit>(it =>
                it.NotCorrected("自查是企业自己的陈述，执法部门不能改写。如填写有误，由企业重新自查。").NotWithdrawn("自查记录属于企业，执法部门不能撤回。")
            )
            .AddAttachments<MattersDb, SelfAudit>(nameof(SelfAudit.Problems), Permission.ReadOrders)
            .AddWorkflow<MattersDb, Lesson>(LessonStateMachine.Table)
            .Corrects<Lesson>(it =>
                it.RequiresAny(Permission.CheckOrders)
                    .Field(x => x.Title)
                    .Field(x => x.Text)
                    .FieldOnceSet(x => x.DueAt)
                    .OnlyWhile(x => x.State == LessonState.Waiting)
                    .WithdrawnBy("withdraw")
            )
            .AddAttachments<MattersDb, Lesson>(nameof(Lesson.FileIds), Permission.ReadOrders);

    public static void MapHelp(this IEndpointRouteBuilder app)
    {
        var requests = app.MapGroup("/api/help-requests").WithTags("help");
        AskForHelp.Map(requests);
        requests.MapWorkflow(HelpStateMachine.Table, ListHelp.Definition);
        app.MapGroup("/api")
            .MapGet("/positive-list", ListedFigures.Handle)
            .Requires(Permission.ReadCases)
            .WithTags("help")
            .WithSummary("正面清单今年的执行情况");
        var audits = app.MapGroup("/api/self-audits").WithTags("help");
        MakeAudit.Map(audits);
        audits.MapWorkflow(AuditStateMachine.Table, ListAudits.Definition);
        var lessons = app.MapGroup("/api/lessons").WithTags("help");
        PublishLesson.Map(lessons);
        lessons.MapWorkflow(LessonStateMachine.Table, ListLessons.Definition);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<HelpRequest>();
        model.Entity<Lesson>(lesson =>
        {
            lesson.Property(l => l.FileIds).AsJson();
            lesson.Property(l => l.Readers).AsJson();
        });
        model.Entity<SelfAudit>(audit =>
        {
            audit.Property(a => a.Form).AsJson();
            audit.Property(a => a.Answers).AsJson();
            audit.Property(a => a.Problems).AsJson();
        });
    }
}
