using Microsoft.Extensions.Configuration;
using Qingjian.Cases.Contract;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.HeldEvidence;
using Qingjian.Cases.Ordinary.Interviews;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Labels;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Pages;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Cases.Ordinary.ResponsiblePersons;
using Qingjian.Cases.Ordinary.Rounds;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Cases.Ordinary.TimeLimits;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Overview;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Documents.OfficialSeals.Requests;
using Qingjian.Platform.Documents.SignedCopies;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Cases.Ordinary;

/// <summary>Penalty cases, from the filing to the closing.</summary>
internal static class OrdinaryModule
{
    public static IServiceCollection AddOrdinary(this IServiceCollection services)
    {
        services.AddRows(CaseTables.Map).AddScoped<SubProcedureStore>().AddSingleton<ElementTables>().AddScoped<ElementLaw>();
        services.AddScoped<ISamplingMethods, ElementLaw>();
        services.AddScoped<IOverviewSource, CasesOverview>().AddScoped<IStageSource, FilingProgress>();
        services.AddScoped<ISourceHappenings, CaseHappenings>().AddScoped<IComplianceHistory, CaseConduct>().AddScoped<CourtWindow>();
        services.AddScoped<PartyReader>().AddPrefill();
        services.AddScoped<GroundsOnFile>().AddScoped<PartyStanding>().AddScoped<PardonRules>();
        services.AddScoped<CaseServices>().AddScoped<CaseLaw>().AddScoped<Debts>().AddScoped<PaperTrust>().AddScoped<CaseOrigin>().AddScoped<ProposeFiling>();
        services.AddScoped<PermitStatements>();
        services.AddScoped<GroundRules>().AddScoped<FurtherBasis>().AddScoped<Jurisdiction>().AddScoped<SiteDataRule>();
        services.AddScoped<RoundRules>().AddScoped<RecusalRanks>();
        services.AddScoped<IInboxSource, AwaitedRuleInbox>().AddScoped<IInboxSource, TypedBasisInbox>().AddScoped<IInboxSource, AssignmentInbox>();
        services.AddScoped<IInboxSource, ChangedLawInbox>().AddScoped<ChangedGoal>();
        services.AddScoped<IInboxSource, PortalInbox>().AddScoped<IArchivedPapers, ArchivedPapers>();
        services.AddScoped<CasePapers>().AddScoped<ICasePapers>(all => all.GetRequiredService<CasePapers>()).AddScoped<ILooseSheets, SheetsToScan>();
        services.AddScoped<OneFine>().AddScoped<CausePicks>().AddScoped<NewCase>().AddScoped<PreviewFiling>().AddScoped<UnitHeads>();
        services.AddScoped<VisitEvidence>().AddScoped<Holdings>().AddScoped<HeldResults>();
        services.AddSingleton<FindingLinkTables>().AddScoped<RecordFindings>().AddHandler<MeasurementsChanged, TakeLateReadings>();
        services.AddScoped<IAfterEachAction<Matters.Samples.FieldSample>, AnnounceSampleChange>();
        services.AddHandler<HeldSampleChanged, FollowSamples>().AddHandler<MeasurementsChanged, ApplyResultChanges>();
        services.AddScoped<ResultFacts>().AddScoped<DisprovedViolations>();
        services.AddScoped<IAfterEachAction<Case>, AnnounceCaseAction>().AddHandler<CaseResultsChanged, RecheckResults>();
        services.AddRecurring<MissedSearches>(TimeSpan.FromHours(24));
        services.AddScoped<LinkedCases>().AddScoped<IMandate, ResponsibleMandate>().AddScoped<IAfterEachAction<Case>, KeepInStep>();
        services
            .AddScoped<Mandates>()
            .AddScoped<PenaltyRules>()
            .AddScoped<Proof.ImportedDataRule>()
            .AddScoped<CaseSteps>()
            .AddScoped<IAdvisable, AdvisedCases>();
        services.AddSingleton(new FirstStep("case.propose-filing", "提请立案", typeof(ProposeFiling), CaseStage.Filing));
        services.AddSingleton<ApprovalLaw>().AddScoped<Approvals>().AddScoped<FileMaterials>();
        services.AddSingleton<Heads>().AddScoped<HeadsMeeting>().AddScoped<DiscussionLaw>().AddScoped<CaseDesks>().AddScoped<LaterSteps>();
        services
            .AddSetting<DiscussionOptions>(DiscussionSettings.Group)
            .AddOptions<DiscussionOptions>()
            // The demo city shows a discussion with an ordinary fine.
            .Configure<IConfiguration>((rule, settings) => rule.From = settings.GetValue<bool>("Demo:Enabled") ? DiscussionFrom.Hearing : rule.From)
            .BindChecked(DiscussionSettings.Section);
        services.AddKeyedScoped<IDataMigration, StoreDiscussionRule>(DataMigration.DiscussionRule);
        services.AddKeyedScoped<IDataMigration, SettleStoredTasks>(DataMigration.FiledTasks);
        services.AddKeyedScoped<IDataMigration, StoreNoticeDiscussion>(DataMigration.NoticeDiscussion);
        services.AddSingleton<IssuingPowers>().AddScoped<Successor>().AddScoped<IAfterVisit, ReturnToCase>();
        services
            .AddRecurring<WatchClocks>(TimeSpan.FromHours(1))
            .AddMessageKind(WatchClocks.Near, "办案期限将至")
            .AddMessageKind(WatchClocks.Missed, "办案期限已过");
        services.AddScoped<Quotation>().AddScoped<ReadPlainPage>().AddScoped<ReadBlankReceipt>().AddScoped<LooseSheet>().AddInterviews().AddSiteOrders();
        foreach (var outline in CaseOutlines.All)
            services.AddSingleton(outline);
        services.AddRecurring<PutCaseLabels>(TimeSpan.FromHours(1)).AddHandler<LabelRenamed, FollowSourceLabel>();
        services.AddHandler<PersonRenamed, FollowPersonName>();
        services.AddScoped<Matters.Complaints.ICaseCourse, CourseOfCase>();
        services.AddScoped<IRunningDeadlines, RecountClocks>().AddScoped<IDecisions, Decisions>().AddScoped<ICasePublicity, CasePublicity>();
        services.AddScoped<IReportable, ReportableCases>().AddScoped<ISigningBriefs, Approving.CaseBriefs>();
        return services.AddScoped<ISourceSearch, FindCases>().AddScoped<IBundleSource, CaseBundle>().AddScoped<IKeptEvidence, KeptCaseEvidence>();
    }

    public static void MapOrdinary(this IEndpointRouteBuilder app, StateMachine<Case, CaseState> stateMachine)
    {
        var clues = app.MapGroup("/api/clues").WithTags("cases");
        ProposeFiling.Map(clues);
        PreviewFiling.Map(clues);
        CaseSteps.Map(app);
        DiscussionSettings.Map(app);
        var search = app.MapGroup("/api/cause-search").WithTags("cases");
        FindCauses.Map(search);
        MissedSearches.Map(search);

        var cases = app.MapGroup("/api/cases").WithTags("cases");
        ListCases.Map(cases);
        CountCases.Map(app.MapGroup("/api/screen").WithTags("screen"));
        ReadCase.Map(cases);
        ReadSubProcedure.Map(cases);
        ReadLinked.Map(cases);
        SuggestFine.Map(cases);
        Holdings.Map(cases);
        CaseLabelActions.Map(cases, app.MapGroup("/api/case-labels").WithTags("cases"));
        cases.MapWorkflow(stateMachine, ToCaseDone);
        cases.MapPreview(stateMachine, Permission.ReadCases);
        PartRoutes.Map(cases);
        ReadBlankReceipt.Map(app.MapGroup("/api/papers").WithTags("papers"));
        app.MapInterviews();
        app.MapSiteOrders();
        ReadApprovals.Map(app.MapGroup("/api/approvals").WithTags("cases"));

        var clocks = app.MapGroup("/api/clocks").WithTags("cases");
        ListClocks.Map(clocks);
        WhatIf.Map(clocks);

        // The query filter shows an enterprise nothing but its own cases.
        var partyCases = app.MapGroup("/api/my/cases").WithTags("my-cases");
        ListPartyCases.Map(partyCases);
        PartyCases.Map(partyCases);
        PartyPapers.Map(partyCases);
        PartRoutes.MapPartyRoutes(partyCases);
        ReadPlainPage.Map(app.MapGroup("/api/papers").WithTags("papers"), partyCases);
        partyCases.MapWorkflow(stateMachine, Permission.StateDefence, ToCaseDone);

        static Task<CaseDone> ToCaseDone(Case caseFile, UnitOfWork work) => Task.FromResult(CaseDone.Of(caseFile, work));
    }
}
