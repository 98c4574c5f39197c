using Qingjian.Cases.Discretion.Lists;
using Qingjian.Cases.Discretion.Sheets;
using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Discretion.Tables;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Platform.Operations.Guide;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Discretion;

/// <summary>裁量: discretion tables, leniency lists and similar cases.</summary>
internal static class WeighingModule
{
    public static IServiceCollection AddWeighing(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddScoped<IDiscretionServices, Scales>()
            .AddScoped<Scales>()
            .AddScoped<GatherKnown>()
            .AddScoped<Matters.Contract.IOwnBenchmarks, OwnBenchmarks>()
            .AddScoped<KnownResults>()
            .AddScoped<LikeCases>()
            .AddScoped<IOpeningSource, TableOpening>()
            .AddWorkflow<MattersDb, OwnTable>(OwnTableStateMachine.Table)
            .Corrects<OwnTable>(it => it.CorrectedBy("amend").WithdrawnBy("withdraw", "retire"))
            .AddAttachments<MattersDb>(Permission.ReadCases, (db, file) => db.Set<OwnTable>().Where(row => row.FileId == file));

    /// <summary>Adds the actions of weighing to the state machine of a case.</summary>
    public static void AddWeighingActions(this StateMachine<Case, CaseState> stateMachine) =>
        stateMachine
            .UserAction<ClaimGround, ClaimGround.Request>("claim-ground", "适用清单事项", Permission.InvestigateCases, From(CaseState.Investigating))
            .UserAction<DropGround, DropGround.Request>("drop-ground", "撤回清单事项", Permission.InvestigateCases, From(CaseState.Investigating))
            .UserAction<ApproveDeviation, ReasonRequest>("approve-deviation", "批准偏离", Permission.DecideCases, From(CaseState.Investigating))
            .UserAction<RefuseDeviation, ReasonRequest>("refuse-deviation", "不批准偏离", Permission.DecideCases, From(CaseState.Investigating));

    public static void MapWeighing(this IEndpointRouteBuilder app)
    {
        ReadWeighing.Map(app.MapGroup("/api/cases").WithTags("cases"));
        var ownTables = app.MapGroup("/api/discretion-tables").WithTags("discretion");
        ownTables.MapPost("/", ImportTable.Handle).Requires(Permission.DispatchTasks).WithSummary("导入裁量表");
        ownTables.MapPost("/sheets", ImportSheets.Handle).Requires(Permission.ReadDrafts).WithSummary("预览或者导入省里原样的裁量表和不予处罚目录");
        ownTables.MapPost("/try", TryFine.Handle).Requires(Permission.ReadCases).WithSummary("不立案试算罚款，不保存");
        ownTables.MapWorkflow(OwnTableStateMachine.Table, ShowTables.Definition);
        ShowTables.Map(ownTables, app.MapGroup("/api/shipped-discretion-tables").WithTags("discretion"));
        var grounds = app.MapGroup("/api/case-grounds").WithTags("discretion");
        ListGrounds.Map(grounds);
        CountGrounds.Map(grounds);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<CaseGround>().Property(each => each.Conditions).AsJson();
        model.Entity<CaseGround>().Property(each => each.Cut).AsJson();
        model.Entity<OwnTable>();
    }
}
