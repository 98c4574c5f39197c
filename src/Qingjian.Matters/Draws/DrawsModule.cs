using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Matters.Draws;

/// <summary>双随机、一公开: who is inspected, and by whom, is drawn so that anybody can draw it again.</summary>
internal static class DrawsModule
{
    public static IServiceCollection AddDraws(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton<DrawLaw>()
            .AddScoped<Candidates>()
            .AddScoped<JointPartners>()
            .AddScoped<DrawSchedules>()
            .AddScoped<MakeDrawnTask>()
            .AddScoped<IInboxSource, DrawInbox>()
            .AddScoped<IDataset, KeyCheckSet>()
            .AddWorkflow<MattersDb, Draw>(DrawStateMachine.Table)
            .Corrects<Draw>(it =>
                it.RequiresAny(Permission.DispatchTasks)
                    .Field(draw => draw.VisitBy)
                    .Field(draw => draw.PublishBy)
                    .NotWhen(draw => draw.State is DrawState.Published or DrawState.Voided, "本次抽查已经结束，不再更正。")
                    .MustMeet([
                        new("correction-value", "检查完成期限在抽取和公开之间", "", draw =>
                            draw.LastVisitDay() < draw.ValueOn || draw.LastVisitDay() > draw.PublishBy ? "检查完成期限应在抽取的日期和公开的期限之间。" : null
                        ),
                    ])
                    .NeedsApprovalWhen(_ => true, "期限已经向社会公开")
                    .AfterChange(CorrectDraw.MoveTasks)
                    .NotCorrected("名单、数量和公开随机数的来源封存后不能改，否则结果无法复算；如有错误，请作废后重新准备。")
                    .WithdrawnBy("void", "annul")
            )
            .AddKeyedScoped<IDataMigration, CallOffVoidTasks>(DataMigration.VoidDrawTasks)
            .AddRecurring<WatchDraws>(TimeSpan.FromMinutes(1))
            .AddRecurring<CheckDrawnVisits>(TimeSpan.FromMinutes(30));

    public static void MapDraws(this IEndpointRouteBuilder app)
    {
        var draws = app.MapGroup("/api/draws").WithTags("draws");
        PrepareDraw.Map(draws);
        SendDrawn.Map(draws);
        ListDraws.Map(draws);
        ReadDrawProgress.Map(draws);
        draws.MapWorkflow(DrawStateMachine.Table, ListDraws.Definition);
        PublicDraws.Map(app.MapGroup("/api/public/draws").WithTags("public"));
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<Draw>(draw =>
        {
            draw.Property(d => d.Quotas).AsJson();
            draw.Property(d => d.Partners).AsJson();
            draw.Property(d => d.Matters).AsJson();
        });
        model.Entity<DrawLists>(lists =>
        {
            lists.Property(l => l.Inspectors).AsJson();
            lists.Property(l => l.LeftOut).AsJson();
        });
        model.Entity<DrawnSource>().Property(source => source.Crew).AsJson();
        model.Entity<DrawSubstitution>();
    }
}
