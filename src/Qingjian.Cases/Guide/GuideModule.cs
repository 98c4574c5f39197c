using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Cases.Guide;

/// <summary>开通向导: what prevents a new installation from making its first decision, and a rehearsal through every stage of a case.</summary>
internal static class GuideModule
{
    public static IServiceCollection AddGuide(this IServiceCollection services) =>
        services
            .AddRows(model => model.Entity<Rehearsal>().Property(each => each.Roles).AsJson())
            .AddWorkflow<MattersDb, Rehearsal>(RehearsalStateMachine.Table)
            .Corrects<Rehearsal>(it => it.NotCorrected("演练仅用于熟悉流程，不产生业务数据。").WithdrawnBy("abandon"))
            .AddSingleton<IHeadTitles>(all => all.GetRequiredService<Ordinary.Officers.Heads>())
            .AddScoped<OpeningParts>()
            .AddScoped<Platform.Documents.Papers.Templates.IPaperExamples, CaseExamples>()
            .AddScoped<IOpeningSource, AgencyStep>()
            .AddScoped<IOpeningSource, RehearsalStep>()
            .AddScoped<IInboxSource, OpeningInbox>();

    public static void MapGuide(this IEndpointRouteBuilder app)
    {
        var opening = app.MapGroup("/api/opening").WithTags("开通向导");
        opening.MapGet("/", ReadGuide.Handle).Requires(Permission.ReadSettings).WithSummary("开通的各个步骤，以及第一个案件会停在哪里");
        opening.MapGet("/sample", SampleDecision.Handle).Requires(Permission.ReadSettings).WithSummary("按现有机关信息写出的处罚决定书样张");

        var rehearsals = app.MapGroup("/api/rehearsals").WithTags("开通向导");
        rehearsals.MapPost("/", BeginRehearsal.Handle).Requires(Permission.ManagePeople).WithSummary("开始演练一个案件");
        rehearsals.MapWorkflow(RehearsalStateMachine.Table, ListRehearsals.Definition);
    }
}
