using Qingjian.Cases.Archiving;
using Qingjian.Cases.Assistant;
using Qingjian.Cases.Binding;
using Qingjian.Cases.Catalogue;
using Qingjian.Cases.Collection;
using Qingjian.Cases.Confidential;
using Qingjian.Cases.Corrections;
using Qingjian.Cases.Discretion;
using Qingjian.Cases.Guide;
using Qingjian.Cases.ImportedHistory;
using Qingjian.Cases.Measures;
using Qingjian.Cases.Mobile;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.RecordedSteps;
using Qingjian.Cases.Oversight;
using Qingjian.Cases.PaperChecks;
using Qingjian.Cases.Quality;
using Qingjian.Cases.Redress;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Cases.StatutoryDuties;
using Qingjian.Cases.Transfers;
using Qingjian.Cases.Yearly;

namespace Qingjian.Cases;

/// <summary>案: penalty cases and their related procedures.</summary>
public static class CasesModule
{
    /// <summary>Every action on a case.</summary>
    internal static readonly StateMachine<Case, CaseState> StateMachine = BuildStateMachine();

    /// <summary>Registers the module. Call it after the matters module, because its tables are stored with that module's.</summary>
    public static IServiceCollection AddCases(this IServiceCollection services)
    {
        services.AddSingleton(new MigrationSource("cases", typeof(CasesModule).Assembly));
        services
            .AddWorkflow<MattersDb, Case>(StateMachine)
            .Corrects<Case>(it =>
                it.RequiresAny(Permission.ServeDocuments, Permission.ExecuteDecisions)
                    .NotWhen(x => x.ClosedElsewhere(), "历史导入的已办结案件，请在历史数据中更正或撤回。")
                    .NotWhen(
                        x => x.Closing?.Archived is not null,
                        "案卷已经归档，不得修改（生态环境行政处罚办法第八十条）。如发现记载有误，请作出书面说明，交档案人员记入备考表。"
                    )
                    .Parts<CorrectCase>((finder, x, ct) => finder.ListParts(x, ct))
                    .AfterChange(correction => correction.Get<CorrectCase>().Correct(correction))
                    .CorrectedBy("correct-party", "correct-paper", "return-filing", "return-to-investigation", "replace-officer", "exclude-evidence")
                    .NotCorrected("送达和缴款的记录由执法人员申请更正；决定撤销或变更以前的缴款已经结转，不能再改。已经送达的文书不改写。")
                    .WithdrawnBy("refuse-filing", "revoke-filing", "terminate", "cancel-paper")
            )
            .AddAttachments<MattersDb, Case>(nameof(Case.Defence), Permission.ReadCases)
            .AddAttachments<MattersDb, Case>(nameof(Case.Rectification), Permission.ReadCases)
            .AddAttachments<MattersDb, Case>(nameof(Case.EarlierOrders), Permission.ReadCases)
            .AddAttachments<MattersDb, Case>(nameof(Case.Hearing), Permission.ReadCases)
            .AddAttachments<MattersDb, Case>(nameof(Case.Execution), Permission.ReadCases)
            .AddAttachments<MattersDb>(Permission.ReadCases, (db, file) => db.Set<CaseEvidence>().Where(row => row.FileId == file));
        services.AddOrdinary();
        services.AddCatalogue();
        services.AddMeasures();
        services.AddKeyedScoped<IDataMigration, RewriteCaseDeadlines>(DataMigration.CaseDeadlines);
        services.AddWeighing();
        services.AddScoped<DraftForCase>();
        services.AddQuality();
        services.AddTransfers();
        services.AddRecordedSteps();
        services.AddSpecial();
        services.AddBinding().AddArchiving();
        services.AddOversight();
        services.AddPastCases();
        services.AddYearlyCounts();
        services.AddPaperChecks();
        services.AddGuide();
        services.AddSingleton<DutyCatalogue>().AddScoped<ListDutiesByArticle>();
        services.AddPhoneServices();
        services.AddCollection().AddRedress().AddSummary();
        return services;
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapCases(this IEndpointRouteBuilder app)
    {
        app.MapBinding();
        app.MapArchiving();
        app.MapOrdinary(StateMachine);
        app.MapCatalogue();
        app.MapMeasures();
        app.MapWeighing();
        DraftForCase.Map(app);
        app.MapQuality();
        app.MapOversight();
        app.MapGuide();
        ListDutiesByArticle.Map(app);
        app.MapPhoneServices();
        app.MapTransfers();
        app.MapSpecial();
        app.MapCollection();
        app.MapRecordedSteps();
        app.MapRedress();
        app.MapSummary();
        app.MapPastCases();
        app.MapPaperChecks();
    }

    private static StateMachine<Case, CaseState> BuildStateMachine()
    {
        var stateMachine = CaseStateMachine.BuildOrdinary();
        stateMachine.AddMeasureActions();
        stateMachine.AddWeighingActions();
        stateMachine.AddQualityActs();
        TransfersModule.AddCaseActions(stateMachine);
        SpecialModule.AddCaseActions(stateMachine);
        CollectionModule.AddCaseActions(stateMachine);
        RecordedStepsModule.AddCaseActions(stateMachine);
        ArchivingModule.AddCaseActions(stateMachine);
        RedressModule.AddCaseActions(stateMachine);
        stateMachine.AddImportActions();
        return stateMachine;
    }
}
