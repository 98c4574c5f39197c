using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Quality.Checks;
using Qingjian.Cases.Quality.Scoring;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Cases.Quality;

/// <summary>The quality of cases: what a file lacks, its scoring, and figures over all.</summary>
internal static class QualityModule
{
    public static void AddQualityActs(this StateMachine<Case, CaseState> stateMachine) =>
        stateMachine.UserAction<LinkEvidence, LinkEvidence.Request>(
            "link-evidence",
            "对应证据",
            Permission.InvestigateCases,
            Transition.From(CaseState.Investigating)
        );

    public static IServiceCollection AddQuality(this IServiceCollection services)
    {
        services.AddRows(ConfigureTables).AddSingleton<ScoringLaw>();
        services.AddScoped<FileReader>().AddScoped<VisitReader>().AddScoped<QualityFigures>();
        services.AddScoped<CountedCases>().AddScoped<IDataset, CaseSet>().AddScoped<IDataset, DecisionSet>();
        services.AddScoped<IDataset, KindSet>().AddScoped<IDataset, FineSet>().AddScoped<IDataset, RemedySet>();
        services.AddScoped<IDataset, DiscretionSet>().AddScoped<IDataset, ScoreSet>();
        services
            .AddWorkflow<MattersDb, ReviewRound>(ScoringStateMachines.Round)
            .Corrects<ReviewRound>(it => it.NotCorrected("批次封存后才能证明抽取未受干预。如范围选错，请作废后重新封存。").WithdrawnBy("void"))
            .AddWorkflow<MattersDb, FileReview>(ScoringStateMachines.File)
            .Corrects<FileReview>(it => it.CorrectedBy("object", "answer").NotWithdrawn("案卷是随机抽中的，为保证随机性，不能撤回。"));
        services.AddKeyedScoped<IDataMigration, ClearFilingDays>(DataMigration.FilingDays);
        services.AddRecurring<SettleScores>(TimeSpan.FromHours(1)).AddRecurring<KeepTallies>(TimeSpan.FromMinutes(5));
        return services
            .AddHandler<CaseDecided, KeepTallies>()
            .AddHandler<CaseClosed, KeepTallies>()
            .AddHandler<CaseDecisionUndone, CountUndone>()
            .AddHandler<CaseDecisionRestored, CountUndone>();
    }

    public static void MapQuality(this IEndpointRouteBuilder app)
    {
        ReadQuality.Map(Group("/api/cases"));
        ReadFigures.Map(Group("/api/case-quality"));
        ListTallies.Map(Group("/api/case-tallies"));
        ListUndone.Map(Group("/api/undone-decisions"));

        var rounds = Group("/api/review-rounds");
        rounds.MapPost("/", SealRound.Handle).Requires(Permission.ScoreFiles).WithSummary("建立案卷评查批次");
        rounds.MapWorkflow(ScoringStateMachines.Round, ListRounds.Definition);
        ListRounds.Map(rounds);

        var reviews = Group("/api/file-reviews");
        ListFileReviews.Map(reviews);
        ScoresByCounty.Map(reviews);
        ReadScoreSheet.Map(reviews);
        reviews.MapDetails<FileReview, ListFileReviews.Row>(Permission.ReadCases, ListFileReviews.Row.Of);
        reviews.MapWorkflow(ScoringStateMachines.File);

        RouteGroupBuilder Group(string path) => app.MapGroup(path).WithTags("case-quality");
    }

    private static void ConfigureTables(ModelBuilder model)
    {
        model.Entity<CaseTally>();
        model.Entity<UndoneDecision>();
        model.Entity<ReviewRound>();
        model.Entity<ReviewPool>();
        model.Entity<FileReview>(review =>
        {
            review.Property(each => each.Handlers).AsJson();
            review.Property(each => each.Involved).AsJson();
            review.Property(each => each.Scoring).AsJson();
            review.Property(each => each.Objections).AsJson();
        });
    }
}
