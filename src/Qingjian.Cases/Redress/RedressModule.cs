using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;
using static Qingjian.Cases.Ordinary.CaseState;
using static Qingjian.Cases.Redress.RemedyState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Redress;

/// <summary>Review and suit against a decision, and what becomes of a case whose decision does not stand.</summary>
internal static class RedressModule
{
    public static readonly StateMachine<Remedy, RemedyState> StateMachine = new StateMachine<Remedy, RemedyState>("remedy", "复议诉讼", topic: "cases")
        .AllOneAtATime("复议诉讼须逐件办理。")
        .SystemAction<AwaitAnswer, EmptyRequest>("await-answer", "起算答复期限", From(Answering))
        .UserAction<AnswerRemedy, AnswerRemedy.Request>("answer", "提交答复", Permission.LegalReview, From(Answering).To(Pending))
        .UserAction<StayExecution, StayExecution.Request>("stay", "登记停止执行", Permission.LegalReview, From(Answering, Pending))
        .UserAction<RecordAppeal, RecordAppeal.Request>("appeal", "登记上诉", Permission.LegalReview, From(Pending))
        .UserAction<ConcludeRemedy, ConcludeRemedy.Request>("conclude", "登记结果", Permission.LegalReview, From(Answering, Pending).To(Ended))
        .SystemAction<ReopenRemedy, EmptyRequest>("reopen", "撤回登记错的结果", From(Ended).OrTo(Answering, Pending));

    private static readonly Transition<ReviewApplicationState> FromReceived = From(ReviewApplicationState.Received);

    private static readonly StateMachine<ReviewApplication, ReviewApplicationState> Applications = new StateMachine<ReviewApplication, ReviewApplicationState>(
        "review-application",
        "复议申请转送",
        topic: "cases"
    )
        .SystemAction<AwaitPassingOn, EmptyRequest>("await", "起算转送期限", FromReceived)
        .UserAction<PassReviewOn, PassReviewOn.Request>("pass-on", "转送复议机关", Permission.LegalReview, FromReceived.To(ReviewApplicationState.PassedOn))
        .UserAction<RecordOwnCorrection, RecordOwnCorrection.Request>(
            "correct",
            "登记自行纠正",
            Permission.LegalReview,
            FromReceived.To(ReviewApplicationState.Corrected)
        )
        .UserAction<WithdrawReviewApplication, ReasonRequest>(
            "withdraw",
            "登记撤回",
            Permission.LegalReview,
            FromReceived.To(ReviewApplicationState.Withdrawn)
        );

    public static void AddCaseActions(StateMachine<Case, CaseState> stateMachine)
    {
        CaseState[] standingStates = [Served, InExecution, Demanded, Court, Closed];
        stateMachine
            .UserAction<BeginReview, BeginReview.Request>("begin-review", "登记行政复议", Permission.LegalReview, From(standingStates))
            .UserAction<ReceiveReview, ReceiveReview.Request>("receive-review", "收到复议申请", Permission.LegalReview, From(standingStates))
            .UserAction<BeginSuit, BeginSuit.Request>("begin-suit", "登记行政诉讼", Permission.LegalReview, From(standingStates))
            .UserAction<RevokeDecision, RevokeDecision.Request>(
                "revoke-decision",
                "撤销决定",
                Permission.DecideCases,
                From([Decided, .. standingStates]).To(Revoked)
            )
            .RequiresReauthentication()
            .UserAction<ChangeDecision, ChangeDecision.Request>("change-decision", "变更决定", Permission.DecideCases, From(standingStates).To(Decided))
            .RequiresReauthentication()
            .UserAction<Reinvestigate, ReasonRequest>("reinvestigate", "重新调查", Permission.DecideCases, From(Revoked).To(Investigating))
            .SystemAction<ResumeExecution, EmptyRequest>(
                "resume-execution",
                "随更正恢复执行",
                From(InExecution, Closed).OrTo(Served, InExecution, Demanded, Court)
            )
            .SystemAction<RestoreDecision, EmptyRequest>(
                "restore-decision",
                "随更正恢复原决定",
                From([Decided, Revoked, .. standingStates]).OrTo(standingStates)
            )
            .SystemAction<FollowOutcome, FollowOutcome.RemedyResult>(
                "follow-outcome",
                "履行复议决定或者判决",
                From(standingStates).OrTo(Decided, Revoked, Investigating)
            );
    }

    public static IServiceCollection AddRedress(this IServiceCollection services) =>
        services
            .AddRows(model => model.Entity<Remedy>().Property(r => r.FileIds).AsJson())
            .AddScoped<UndoDecisionEffects>()
            .AddAttachments<MattersDb, Remedy>(nameof(Remedy.FileIds), Permission.ReadCases)
            .AddTrack(StateMachine)
            .Corrects<Remedy>(it =>
                it.RequiresAny(Permission.LegalReview)
                    .Field(x => x.Body)
                    .Field(x => x.Number)
                    .Field(x => x.Claim)
                    .FieldOnceSet(x => x.OutcomeNumber)
                    .NeedsApprovalWhen(x => x.State != RemedyState.Answering, "已经提交答复")
                    .Field(x => x.AppliedOn)
                    .Field(x => x.CopyReceivedOn)
                    .FieldOnceSet(x => x.EndedOn)
                    .OnlyWhile(CorrectRemedy.LeftDecisionStanding)
                    .FieldOnceSet(x => x.Outcome)
                    .OnlyWhile(x => CorrectRemedy.EndedUnheard(x.Outcome))
                    .FieldOnceSet(x => x.Reason)
                    .Parts(CorrectRemedy.Parts)
                    .AfterChange(correction => correction.Get<CorrectRemedy>().Correct(correction))
                    .NotCorrected("如结果有误，请点击“撤回，重新登记”。此后已经退款、重新调查或另作决定等情形不能撤回，打开后可查看处理办法。")
                    .WithdrawnBy("conclude")
            )
            .AddRows(model => model.Entity<ReviewApplication>().Property(each => each.FileIds).AsJson())
            .AddAttachments<MattersDb, ReviewApplication>(nameof(ReviewApplication.FileIds), Permission.ReadCases)
            .AddTrack(Applications)
            .Corrects<ReviewApplication>(it => it.RequiresAny(Permission.LegalReview).Field(x => x.Claim).WithdrawnBy("withdraw"));

    public static void MapRedress(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api/remedies").WithTags("cases").MapWorkflow(StateMachine, ListRemedies.Definition);
        app.MapGroup("/api/review-applications").WithTags("cases").MapWorkflow(Applications, ListReviewApplications.Definition);
    }
}
