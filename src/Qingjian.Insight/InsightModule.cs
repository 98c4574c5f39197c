using Microsoft.Extensions.Configuration;
using Qingjian.Insight.Analysis;
using Qingjian.Insight.Announcements;
using Qingjian.Insight.Boards;
using Qingjian.Insight.Counting;
using Qingjian.Insight.Credit;
using Qingjian.Insight.DataRequests;
using Qingjian.Insight.Disclosure;
using Qingjian.Insight.Drills;
using Qingjian.Insight.Evaluation;
using Qingjian.Insight.Follows;
using Qingjian.Insight.Indicators;
using Qingjian.Insight.Letters;
using Qingjian.Insight.Models;
using Qingjian.Insight.Portraits;
using Qingjian.Insight.Publicity;
using Qingjian.Insight.Reports;
using Qingjian.Insight.Sources;
using Qingjian.Insight.Typical;
using Qingjian.Insight.Yearly;
using Qingjian.Matters.Contract;
using Qingjian.Monitoring.Judging;
using Qingjian.Platform;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Platform.Messaging.Upward;
using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Insight;

/// <summary>Statistics, reports and public disclosure.</summary>
public static class InsightModule
{
    /// <summary>Registers the module.</summary>
    public static IServiceCollection AddInsight(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddModuleDb<InsightDb>("insight");
        services.AddCounting().AddSingleton<IndicatorLaw>().AddScoped<CountIndicators>();
        services.AddRuleSheet<TargetSheet>().AddScoped<IOpeningSource, OwnTargets>();
        services
            .AddWorkflow<InsightDb, Publication>(PublicationStateMachine.Table)
            .Corrects<Publication>(it => it.CorrectedBy("withdraw", "edit").WithdrawnBy("withdraw"))
            .AddPublicationDues()
            .AddWorkflow<InsightDb, Report>(ReportStateMachine.Table)
            .Corrects<Report>(it =>
                it.CorrectedBy("edit", "recount", "send-back").NotCorrected("已经审批的报告不改写。").NotWithdrawn("每个时段只有一份报告；如有误，请退回修改。")
            );
        services
            .AddWorkflow<InsightDb, FigureDoubt>(DoubtStateMachine.Table)
            .Corrects<FigureDoubt>(it =>
                it.RequiresAny(Permission.ReviewData).FieldOnceSet(x => x.Answer).NeedsApprovalWhen(_ => true, "质疑人已经看到答复").WithdrawnBy("dismiss")
            )
            .AddSingleton<PublicSources>()
            .AddSingleton<ExceedingMonths>();
        services.AddDue<FigureDoubt, Rulebook>("答复期限", doubt => doubt.State == DoubtState.Raised, doubt => doubt.DueAt, RaiseDoubt.SetDue);
        services.AddKeyedScoped<IDataMigration, SetMissingTerms>(DataMigration.PublicationTerms);
        services.AddSingleton<ShowingTerms>().AddRecurring<TakeDownInTime>(TakeDownInTime.Every);
        services
            .AddWorkflow<InsightDb, Announcement>(AnnouncementStateMachine.Table)
            .Corrects<Announcement>(it => it.NotCorrected("公告的是已经出具的文书，不能改写。请撤下，补正文书后重新公告。").WithdrawnBy("take-down"))
            .AddScoped<PostAnnouncement>()
            .AddRecurring<WatchAnnouncements>(TakeDownInTime.Every);
        services
            .AddWorkflow<InsightDb, CreditRepair>(RepairStateMachine.Table)
            .Corrects<CreditRepair>(it =>
                it.RequiresAny(Permission.Publish).FieldOnceSet(x => x.Answer).NeedsApprovalWhen(_ => true, "企业已经看到答复").WithdrawnBy("refuse")
            )
            .AddDue<CreditRepair, ApplyForRepair>("答复期限", r => r.State == CreditRepairState.Asked, r => r.DueAt, (r, apply) => apply.SetDue(r))
            .AddAttachments<InsightDb, CreditRepair>(nameof(CreditRepair.FileIds), Permission.ReadPublicity)
            .AddScoped<RepairConditions>()
            .AddScoped<ApplyForRepair>();
        services
            .AddWorkflow<InsightDb, CreditBatch>(BatchStateMachine.Table)
            .Corrects<CreditBatch>(it =>
                it.RequiresAny(Permission.Publish)
                    .FieldOnceSet(x => x.Receipt)
                    .NotCorrected("报送的内容取自公开的决定，请在决定公开中修改。")
                    .NotWithdrawn("已经报送的由撤回公开产生撤回批次。")
            )
            .AddSingleton<CreditFormats>()
            .AddScoped<ISentRows, SentDecisions>();
        services
            .AddWorkflow<InsightDb, JointLetter>(LetterStateMachine.Table)
            .Corrects<JointLetter>(it =>
                it.RequiresAny(Permission.Publish)
                    .Field(x => x.Recipient)
                    .OnlyWhile(IsDraft)
                    .Field(x => x.Measures)
                    .OnlyWhile(IsDraft)
                    .Field(x => x.Basis)
                    .OnlyWhile(IsDraft)
                    .FieldOnceSet(x => x.Reply)
                    .WithdrawnBy("drop", "recall")
            )
            .AddAttachments<InsightDb, JointLetter>(nameof(JointLetter.FileIds), Permission.ReadPublicity);
        services
            .AddWorkflow<InsightDb, TypicalCase>(TypicalStateMachine.Table)
            .Corrects<TypicalCase>(it => it.CorrectedBy("edit", "send-back").WithdrawnBy("withdraw"))
            .AddScoped<TypicalSource>();
        services.AddScoped<IDataset, PublicationSet>();
        services.AddEvaluation();
        services.AddYearly();
        services.AddDrills();
        services.AddPortraits();
        services.AddRecurring<TellFollowers>(TellFollowers.Every);
        services.AddOptions<PublicOptions>().Configure(installation => installation.Address = configuration["Site:PublicAddress"] ?? "");
        services.AddAnalysis().AddBoards().AddCanvassing();
        services.AddMessageKind("report.sent", "分析报告");
        services.AddOptions<ReportOptions>().BindChecked("Reports");
        services.AddSetting<ReportOptions>(ReportSettings.Group).FollowSettings<PublicOptions>();
        services.AddScoped<AreaOffices>().AddScoped<DraftReport>().AddRecurring<DraftDueReports>(TimeSpan.FromMinutes(10));
        return services
            .AddHandler<CaseDecided, PreparePublication>()
            .AddHandler<PublicationMoved, NoteInCaseFile>()
            .AddHandler<PublicationMoved, NoteUnpublished>()
            .AddHandler<PublicationMoved, KeepPublicityClocks>()
            .AddHandler<CaseResultsChanged, HoldPublication>()
            .AddHandler<CaseDecisionUndone, HandleRevocation>()
            .AddHandler<CaseDecisionRestored, HandleRevocation>()
            .AddHandler<CaseDecisionRestored, HandleRestoration>()
            .AddHandler<PublicationMoved, FillBatches>()
            .AddHandler<RowMended, FillBatches>()
            .AddHandler<PublicationMoved, WatchLetters>()
            .AddHandler<PublicationMoved, WatchTypical>()
            .AddHandler<CardListed, ShowCards>()
            .AddHandler<CardLifted, ShowCards>();
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapInsight(this IEndpointRouteBuilder app)
    {
        app.MapCounting();
        app.MapIndicators();
        var publications = app.MapGroup("/api/publications").WithTags("publications");
        ReadPublications.Map(publications);
        publications.MapWorkflow<Publication>(PublicationStateMachine.Table);
        publications.MapPost("/{id}/letters", DraftLetter.Handle).Requires(Permission.Publish).WithSummary("起草联合惩戒函");
        publications.MapPost("/{id}/typical", PromoteCase.Handle).Requires(Permission.Publish).WithSummary("把公开的决定编为典型案例");
        PartyPenalties.Map(app.MapGroup("/api/my/penalties").WithTags("my-cases"), publications);
        app.MapGroup("/api/credit-repairs").WithTags("publications").MapWorkflow(RepairStateMachine.Table, ReadRepairs.Definition);
        ReadBatches.Map(app.MapGroup("/api/credit-batches").WithTags("publications"));
        app.MapGroup("/api/joint-letters").WithTags("publications").MapWorkflow(LetterStateMachine.Table, ListLetters.Definition);
        ListTypical.Map(app.MapGroup("/api/typical-cases").WithTags("publications"));
        app.MapGroup("/api/announcements").WithTags("publications").MapWorkflow(AnnouncementStateMachine.Table, ReadAnnouncements.Definition);
        var ofCase = app.MapGroup("/api/case-publicity").WithTags("publications");
        ofCase.MapGet("/{id}", PublicityOfCase.Read).Requires(Permission.ReadCases).WithSummary("一个案件已公开的内容和可发的公告");
        PostAnnouncement.Map(ofCase);

        app.MapEvaluation();
        app.MapYearly();
        app.MapDrills();
        app.MapModels();
        app.MapPortraits();

        PublicPowers.Map(app.MapGroup("/api/public/enforcement").WithTags("public"));
        app.MapGroup("/api/public/announcements").WithTags("public").MapGet("/", ReadAnnouncements.ListPublic).Open().WithSummary("列出听证和送达公告");
        PublicTypicalCases.Map(app.MapGroup("/api/public/typical-cases").WithTags("public"));
        PublicCards.Map(app.MapGroup("/api/public/cards").WithTags("public"));
        app.MapAnalysis();
        app.MapBoards();
        app.MapCanvassing();
        ReportSettings.Map(app);
        var reports = app.MapGroup("/api/reports").WithTags("reports");
        ReadReports.Map(reports);
        MakeReport.Map(reports);
        reports.MapWorkflow(ReportStateMachine.Table, (report, _) => Task.FromResult(new MakeReport.Changed(report.Id, report.Version)));

        PublicSources.Map(app.MapGroup("/api/public/sources").WithTags("public"));
        ExceedingMonths.Map(app.MapGroup("/api/public/exceedances").WithTags("public"));
        RaiseDoubt.Map(app.MapGroup("/api/public/doubts").WithTags("public"));
        app.MapGroup("/api/doubts").WithTags("public").MapWorkflow(DoubtStateMachine.Table, ListDoubts.Definition);
        FollowActions.Map(app.MapGroup("/api/public/follows").WithTags("public"));
        PublicDecisions.Map(app.MapGroup("/api/public/decisions").WithTags("public"));
    }

    private static bool IsDraft(JointLetter letter) => letter.State == JointLetterState.Drafted;
}
