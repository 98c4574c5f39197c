using Qingjian.Insight.Evaluation.Concluding;
using Qingjian.Insight.Evaluation.Improving;

namespace Qingjian.Insight.Evaluation;

/// <summary>执法效能评估: the figures of an area and period, evaluations that were concluded, and the improvements that they end in.</summary>
internal static class EvaluationModule
{
    public static void AddEvaluation(this IServiceCollection services)
    {
        services
            .AddSingleton<EvaluationLaw>()
            .AddScoped<MeasureCalculator>()
            .AddScoped<DrawUpSheet>()
            .AddScoped<IntegrityHints>()
            .AddSingleton<ImprovementFigures>();
        services
            .AddWorkflow<InsightDb, ConcludedEvaluation>(EvaluationStateMachine.Table)
            .Corrects<ConcludedEvaluation>(it => it.NotCorrected("结论和当时的指标一起存档。如有错误，请作废后重新作出。").WithdrawnBy("withdraw"))
            .AddWorkflow<InsightDb, Improvement>(ImprovementStateMachine.Table)
            .Corrects<Improvement>(it =>
                it.RequiresAny(Permission.ApproveReports)
                    .NotFor((x, caller) => !x.ByDivision.StartsWith(caller.Division, StringComparison.Ordinal), "改进事项由交办的机关更正。")
                    .Field(x => x.Title)
                    .Field(x => x.Demand)
                    .Field(x => x.Target)
                    .OnlyWhile(x => x.State == ImprovementState.Assigned)
                    .CorrectedBy("reassign", "send-back")
                    .WithdrawnBy("cancel")
            );
    }

    public static void MapEvaluation(this IEndpointRouteBuilder app)
    {
        ReadEvaluation.Map(Group("/api/evaluation"));

        var concluded = Group("/api/evaluations");
        concluded.MapPost("/", ConcludeEvaluation.Handle).Requires(Permission.ApproveReports).WithSummary("作出评估结论");
        concluded.MapWorkflow(EvaluationStateMachine.Table, ReadConcluded.Definition);
        ReadConcluded.Map(concluded);

        var improvements = Group("/api/improvements");
        improvements.MapWorkflow(ImprovementStateMachine.Table, ReadImprovements.Definition);
        ReadImprovements.Map(improvements);

        RouteGroupBuilder Group(string path) => app.MapGroup(path).WithTags("evaluation");
    }

    public static void MapTables(ModelBuilder model)
    {
        model.Entity<ConcludedEvaluation>();
        model.Entity<KeptSheet>().Property(kept => kept.Sheet).AsJson();
        model.Entity<Improvement>(item =>
        {
            item.Property(each => each.Evaluated).AsJson();
            item.Property(each => each.Reached).AsJson();
        });
    }
}
