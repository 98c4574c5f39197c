using Qingjian.Cases.Collection;
using Qingjian.Cases.Collection.Ledger;
using Qingjian.Cases.Corrections;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.RecordedSteps;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Redress;
using static Qingjian.Cases.SpotPenalties.SpotState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>简易程序: penalties decided on the spot.</summary>
internal static class SummaryModule
{
    private static readonly SpotState[] OpenStates = [SpotState.Issued, Filed, Demanded, Court];
    private static readonly SpotState[] InForceStates = [.. OpenStates, Closed];

    public static readonly StateMachine<SpotPenalty, SpotState> StateMachine = new StateMachine<SpotPenalty, SpotState>(
        "spot-penalty",
        "当场处罚",
        topic: "cases"
    )
        .AllOneAtATime("当场处罚须逐件办理。")
        .UserAction<FileSpotPenalty, EmptyRequest>("file", "报机关备案", Permission.ExecuteDecisions, From(SpotState.Issued).To(Filed))
        .UserAction<ReceiveCash, ReceiveCash.Request>("receive-cash", "收到交来的罚款", Permission.ExecuteDecisions, From(SpotState.Issued, Filed, Revoked))
        .UserAction<BankCash, BankCash.Request>("bank-cash", "罚款缴付银行", Permission.ExecuteDecisions, From(SpotState.Issued, Filed, Revoked))
        .UserAction<PaySpotPenalty, PaySpotPenalty.Request>("record-payment", "登记缴款", Permission.ExecuteDecisions, From(InForceStates))
        .UserAction<CloseSpotPenalty, CloseSpotPenalty.Request>("close", "批准结案", Permission.DecideCases, From(OpenStates).To(Closed))
        .SystemAction<TakeEffect, EmptyRequest>("take-effect", "起算复议、诉讼的期限", From(InForceStates))
        .OnPart<ServeSpotPaper, ServePaper.Request>("serve-paper", "送达文书", Permission.ServeDocuments, From([.. InForceStates, Revoked]))
        .OnPart<ServeSpotChange, ServePaper.Request>("serve-decision", "送达变更后的缴款通知", Permission.ServeDocuments, From(OpenStates))
        .SystemAction<KeepSpotReceipt, KeepReceipt.ExtraReceipt>("keep-receipt", "手机签收的回证留卷", From([.. InForceStates, Revoked]))
        .OnPart<ProveSpotService, ProveService.Request>("prove-service", "上传送达凭证", Permission.ServeDocuments, From([.. InForceStates, Revoked]))
        .OnPart<CorrectSpotDecision, CorrectPaper.Request>("correct-paper", "补正文书", Permission.DecideCases, From(InForceStates))
        .UserAction<RecordSpotPartyEvent, RecordPartyEvent.Request>("record-party-event", "登记当事人变动", Permission.InvestigateCases, From(OpenStates))
        // 延期、催告、强制执行
        .UserAction<ApplyForSpotDeferral, ApplyForDeferral.Request>(
            "apply-for-deferral",
            "申请延期（分期）缴纳",
            Permission.ExecuteDecisions,
            From(SpotState.Issued, Filed)
        )
        .UserAction<ApproveSpotDeferral, ApproveDeferral.Request>(
            "approve-deferral",
            "同意延期（分期）缴纳",
            Permission.DecideCases,
            From(SpotState.Issued, Filed)
        )
        .UserAction<RefuseSpotDeferral, Ticked>("refuse-deferral", "不同意延期（分期）缴纳", Permission.DecideCases, From(SpotState.Issued, Filed))
        .UserAction<DemandSpotPayment, EmptyRequest>("demand", "催告", Permission.ExecuteDecisions, From(Filed).To(Demanded))
        .UserAction<ObjectToSpotDemand, ObjectToDemand.Request>("object-to-demand", "催告后陈述申辩", Permission.ExecuteDecisions, From(Demanded))
        .UserAction<AnswerSpotObjection, AnswerObjectionToDemand.Request>("answer-objection", "复核催告后的申辩", Permission.ExecuteDecisions, From(Demanded))
        .UserAction<ApplySpotToCourt, ApplySpotToCourt.Request>("apply-to-court", "申请强制执行", Permission.ExecuteDecisions, From(Demanded).To(Court))
        .UserAction<RecordSpotAcceptance, RecordAcceptance.Request>(
            "record-acceptance",
            "登记法院受理",
            Permission.ExecuteDecisions,
            From(Demanded, Court).To(Court)
        )
        .UserAction<RecordSpotRejection, RecordRejection.Request>("record-rejection", "登记不予受理", Permission.ExecuteDecisions, From(Court).To(Demanded))
        .UserAction<RecordSpotRuling, RecordRuling.Request>("record-ruling", "登记法院裁定", Permission.ExecuteDecisions, From(Court, Closed))
        .UserAction<RecordSpotStep, RecordStep.Request>("record-step", RecordedStepsModule.ActionWord, Permission.InvestigateCases, From(InForceStates))
        // 复议、诉讼、撤销
        .UserAction<ReceiveSpotReview, ReceiveReview.Request>("receive-review", "收到复议申请", Permission.LegalReview, From(InForceStates))
        .UserAction<BeginSpotReview, BeginReview.Request>("begin-review", "登记行政复议", Permission.LegalReview, From(InForceStates))
        .UserAction<BeginSpotSuit, BeginSuit.Request>("begin-suit", "登记行政诉讼", Permission.LegalReview, From(InForceStates))
        .SystemAction<FollowOnSpot, FollowOnSpot.SpotOutcome>("follow-outcome", "履行复议决定或者判决", From(InForceStates).OrTo(Filed, Revoked))
        .UserAction<RevokeSpotPenalty, RevokeDecision.Request>("revoke", "撤销决定", Permission.DecideCases, From(InForceStates).To(Revoked))
        .RequiresReauthentication()
        .UserAction<RefundSpotPenalty, RecordRefund.Request>("record-refund", "登记退款", Permission.ExecuteDecisions, From([.. InForceStates, Revoked]));

    public static IServiceCollection AddSummary(this IServiceCollection services)
    {
        services
            .AddRows(Map)
            .AddSingleton<SummaryLaw>()
            .AddWorkflow<MattersDb, SpotPenalty>(StateMachine)
            .Corrects<SpotPenalty>(it =>
                it.RequiresAny(Permission.ExecuteDecisions)
                    .Parts<CorrectCase>((finder, x, ct) => finder.ListParts(x, ct))
                    .AfterChange(correction => correction.Get<CorrectCase>().Correct(correction))
                    .NotCorrected("决定书已经当场交给当事人，决定书和当场收缴的记录不能改写。如文字有误，请补正文书；其他错误请撤销决定，重新作出。")
                    .WithdrawnBy("revoke")
            )
            .AddAttachments<MattersDb, SpotPenalty>(nameof(SpotPenalty.Execution), Permission.ReadCases);
        services.AddSingleton(new FirstStep("spot-penalty.decide", "当场处罚", typeof(DecideOnSpot), CaseStage.OnTheSpot));
        services
            .AddScoped<SpotCases>()
            .AddScoped<ISpotPenaltyCases>(all => all.GetRequiredService<SpotCases>())
            .AddScoped<IFollowsOnTheSpot, FollowsOnTheSpot>();
        services.AddKeyedScoped<IDataMigration, CatchUpSpotPenalties>(DataMigration.SpotPenaltyClocks);
        services.AddScoped<IPayable, PayableSpotPenalties>().AddScoped<DecideOnSpot>();
        return services.AddScoped<ISourceHappenings, SpotHappenings>().AddScoped<IComplianceHistory, SpotConduct>();
    }

    public static void MapSummary(this IEndpointRouteBuilder app)
    {
        DecideOnSpot.Map(app.MapGroup("/api/clues").WithTags("cases"));
        var penalties = app.MapGroup("/api/spot-penalties").WithTags("cases");
        penalties.MapWorkflow(StateMachine, ListSpotPenalties.Definition);
        SpotPenaltyParts.Map(penalties);
    }

    private static void Map(ModelBuilder model) =>
        model.Entity<SpotPenalty>(spot =>
        {
            spot.Property(s => s.Fine).AsYuanText();
            spot.Property(s => s.Party).AsJson();
            spot.Property(s => s.Officers).AsJson();
            spot.Property(s => s.Cash).AsJson();
            spot.Property(s => s.Payments).AsJson();
            spot.Property(s => s.Refunds).AsJson();
            spot.Property(s => s.Execution).AsJson();
            spot.Property(s => s.Amended).AsJson();
            spot.Property(s => s.Undone).AsJson();
            spot.Property(s => s.Tracks).AsJson();
        });
}
