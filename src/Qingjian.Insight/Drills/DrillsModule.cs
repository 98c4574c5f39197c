using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract.Imports;
using static Qingjian.Insight.Drills.DrillState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Insight.Drills;

/// <summary>大练兵 and contests.</summary>
internal static class DrillsModule
{
    public static readonly StateMachine<Drill, DrillState> StateMachine = new StateMachine<Drill, DrillState>("drill", "练兵比武")
        .UserAction<EnterDrillScore, EnterDrillScore.Request>("score", "录入成绩", Permission.RunTraining, From(Running))
        .UserAction<CloseDrill, CloseDrill.Request>("close", "公布名次", Permission.RunTraining, From(Running).To(Closed))
        .UserAction<AmendDrill, AmendDrill.Request>("amend", "修改方案", Permission.RunTraining, From(Running))
        .UserAction<ReasonRequest>("cancel", "取消活动", Permission.RunTraining, From(Running).To(Cancelled));

    public static void AddDrills(this IServiceCollection services) =>
        services
            .AddWorkflow<InsightDb, Drill>(StateMachine)
            .Corrects<Drill>(it => it.CorrectedBy("amend", "score").WithdrawnBy("cancel"))
            .AddScoped<DrillForm>()
            .AddScoped<RankDrill>()
            .AddScoped<IImportKind, ImportDrillScores>()
            .AddScoped<UndoRule, UndoDrillScores>();

    public static void MapDrills(this IEndpointRouteBuilder app)
    {
        var drills = app.MapGroup("/api/drills").WithTags("drills");
        drills.MapPost("/", BeginDrill.Handle).Requires(Permission.RunTraining).WithSummary("发起练兵比武");
        drills.MapWorkflow(StateMachine, ReadDrills.Definition);
        ReadDrills.Map(drills);
    }

    public static void MapTables(ModelBuilder model)
    {
        model.Entity<Drill>(drill =>
        {
            drill.Property(each => each.Items).AsJson();
            drill.Property(each => each.Participants).AsJson();
        });
        model
            .Entity<DrillScore>()
            .HasKey(score => new
            {
                score.DrillId,
                score.PersonId,
                score.Item,
            });
        model.Entity<KeptRanks>().Property(kept => kept.Ranks).AsJson();
    }
}
