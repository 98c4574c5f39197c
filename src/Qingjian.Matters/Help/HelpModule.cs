using Qingjian.Judgement;
using Qingjian.Matters.Help.Audits;
using Qingjian.Matters.Help.Lessons;
using Qingjian.Matters.Help.Requests;
using Qingjian.Platform.Messages;

namespace Qingjian.Matters.Help;

/// <summary>What a bureau does for enterprises, and what they do for themselves: questions, visits, lessons, self-checks.</summary>
internal static class HelpModule
{
    public static IServiceCollection AddHelp(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddMessageKind("help.answered", "咨询已答复")
            .AddMessageKind("lesson.published", "企业培训")
            .AddLife<MattersDb, HelpRequest>(HelpLife.Table)
            .AddDue<HelpRequest, Rulebook>("答复期限", help => help.State == HelpState.Waiting, help => help.DueAt, AskForHelp.SetDue)
            .AddLife<MattersDb, SelfAudit>(AuditLife.Table)
            .AddAttachments<MattersDb, SelfAudit>(nameof(SelfAudit.Problems), Duty.ReadOrders)
            .AddLife<MattersDb, Lesson>(LessonLife.Table)
            .AddAttachments<MattersDb, Lesson>(nameof(Lesson.FileIds), Duty.ReadOrders);

    public static void MapHelp(this IEndpointRouteBuilder app)
    {
        var requests = app.MapGroup("/api/help-requests").WithTags("help");
        AskForHelp.Map(requests);
        requests.MapLife(HelpLife.Table, ListHelp.Register);
        app.MapGet("/api/positive-list", ListedFigures.Handle).Requires(Duty.ReadCases).WithTags("help");
        var audits = app.MapGroup("/api/self-audits").WithTags("help");
        MakeAudit.Map(audits);
        audits.MapLife(AuditLife.Table, ListAudits.Register);
        var lessons = app.MapGroup("/api/lessons").WithTags("help");
        PublishLesson.Map(lessons);
        lessons.MapLife(LessonLife.Table, ListLessons.Register);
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
