using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Datasets;
using static Qingjian.Matters.Targeting.TargetListState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Targeting;

/// <summary>Turns the hits of models into enterprises to visit, and feeds back what was found there.</summary>
internal static class TargetingModule
{
    public static readonly StateMachine<TargetList, TargetListState> StateMachine = new StateMachine<TargetList, TargetListState>("target-list", "检查名单")
        .UserAction<StartTargetList, EmptyRequest>("start", "下达任务", Permission.DispatchTasks, From(Made).To(Started))
        .UserAction<ReasonRequest>("void", "作废", Permission.DispatchTasks, From(Made).To(Voided));

    public static IServiceCollection AddTargeting(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton<TargetingLaw>()
            .AddScoped<ModelClues>()
            .AddScoped<IAnomalyClues, AnomalyClues>()
            .AddScoped<IModelClues, ModelClues>()
            .AddScoped<IDataset, ModelClueSet>()
            .AddScoped<Inquiry.Tasks.ISourceDoubts, ModelDoubts>()
            .AddScoped<TargetHolds>()
            .AddScoped<RankTargets>()
            .AddWorkflow<MattersDb, TargetList>(StateMachine)
            .Corrects<TargetList>(it => it.NotCorrected("名单按规则生成，没有人工填写的内容。请作废后重新生成。").WithdrawnBy("void"));

    public static void MapTargeting(this IEndpointRouteBuilder app)
    {
        var clues = app.MapGroup("/api/model-clues").WithTags("targeting");
        clues.MapGet("/{id}/hits", ListHits).Requires(Permission.ReadClues).WithSummary("线索背后的模型命中");
        clues.MapGet("/of-hit/{id}", ClueFromHit.Read).Requires(Permission.ReadClues).WithSummary("模型命中转为线索的情况");
        clues.MapPost("/of-hit/{id}", ClueFromHit.Handle).Requires(Permission.RegisterClues).WithSummary("把模型命中转为线索");
        ListRanks.Map(app.MapGroup("/api/target-ranks").WithTags("targeting"));
        var lists = app.MapGroup("/api/target-lists").WithTags("targeting");
        lists.MapPost("/", MakeTargetList.Handle).Requires(Permission.DispatchTasks).WithSummary("生成检查名单");
        ReadTargetLists.Map(lists);
        lists.MapWorkflow(StateMachine, ReadTargetLists.Definition);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<TargetList>();
        model.Entity<TargetPool>().Property(pool => pool.Members).AsJson();
        model.Entity<TargetPick>(pick =>
        {
            pick.Property(p => p.Chance).AsJson();
            pick.Property(p => p.Reasons).AsJson();
            pick.Property(p => p.Hits).AsJson();
        });
    }

    // No hits for a clue that no model gave.
    private static async Task<Ok<IReadOnlyList<HitBehind>>> ListHits(string id, MattersDb db, ModelClues clues, CancellationToken ct) =>
        TypedResults.Ok((await clues.LoadModelClues(db.Clues.Where(clue => clue.Id == id), ct)) is [var found] ? found.Hits : []);
}
