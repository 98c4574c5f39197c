using Qingjian.Cases.Corrections;
using Qingjian.Cases.Measures.Counts;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Cases.Transfers.Crime;
using Qingjian.Cases.Transfers.Damage;
using Qingjian.Cases.Transfers.Demands;
using Qingjian.Cases.Transfers.Detention;
using Qingjian.Cases.Transfers.Hints;
using Qingjian.Cases.Transfers.Referrals;
using Qingjian.Matters.Handbook;
using Qingjian.Platform.Messaging.Inbox;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Transfers;

/// <summary>What goes from a case to police, prosecutor or another authority, and what the polluter owes for the damage.</summary>
internal static class TransfersModule
{
    private const string RepliesCorrectionNote =
        "移送以后，依纸质文书登记的回执和答复可以更正日期、文号和内容。如由对方自行登记，请其来函说明；如本局文书有误，请在案件中补正文书。";

    public static IServiceCollection AddTransfers(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton<TransferLaw>()
            .AddSingleton<IHandbookTable, CrimeTable>()
            .AddScoped<Materials>()
            .AddScoped<DetentionRules>()
            .AddSingleton<Matters.Contract.ICrimeThresholds, CrimeThresholds>()
            .AddScoped<HintsOfCase>()
            .AddFactSource<TransferFact, TransferFactSource>()
            .AddScoped<ICrimeHints>(all => all.GetRequiredService<HintsOfCase>())
            .AddScoped<IInboxSource, DismissalInbox>()
            .AddScoped<IMandate, DetentionMandate>()
            .AddScoped<IMandate, ReferralMandate>()
            .AddScoped<IAfterEachAction<Case>, FollowPenalty<DetentionTransfer>>()
            .AddScoped<IAfterEachAction<Case>, FollowPenalty<Referral>>()
            .AddSingleton(
                CountedKind.Of<DetentionTransfer>("detention", "移送行政拘留", "已移送公安机关的行政拘留案件，按移送日期", nameof(Transfer.DeliveredAt))
            )
            .AddSingleton(CountedKind.Of<CrimeTransfer>("crime", "移送涉嫌犯罪", "已移送公安机关的涉嫌犯罪案件，按移送日期", nameof(Transfer.DeliveredAt)))
            .AddTrack(CrimeStateMachine.Table)
            .Corrects<CrimeTransfer>(it =>
                it.RequiresAny(Permission.InvestigateCases)
                    .NotFor(SubProcedureRegistration.IsNotHandler, SubProcedureRegistration.HandlersOnlyMessage)
                    .Field(x => x.Charge)
                    .OnlyWhile(x => x.State == CrimeState.Proposed)
                    .Field(x => x.Basis)
                    .OnlyWhile(x => x.State == CrimeState.Proposed)
                    .Field(x => x.Facts)
                    .OnlyWhile(x => x.State == CrimeState.Proposed)
                    .Field(x => x.Suspects)
                    .OnlyWhile(x => x.State == CrimeState.Proposed)
                    .MayNameInformant()
                    .Parts(CorrectReplies.ListParts)
                    .AfterChange(correction => correction.Get<CorrectReplies>().Correct(correction))
                    .NotCorrected(RepliesCorrectionNote)
                    .CorrectedBy("enclose", "supplement")
                    .WithdrawnBy("refuse")
            )
            .AddTrack(DemandStateMachine.Table)
            .Corrects<TransferDemand>(it =>
                it.RequiresAny(Permission.InvestigateCases)
                    .NotFor(SubProcedureRegistration.IsNotHandler, SubProcedureRegistration.HandlersOnlyMessage)
                    .Field(x => x.Procuratorate)
                    .Field(x => x.Number)
                    .Parts(CorrectReplies.ListParts)
                    .AfterChange(correction => correction.Get<CorrectReplies>().Correct(correction))
                    .NeedsApprovalWhen(_ => true, "检察意见是案卷的一部分")
                    .WithdrawnBy("withdraw")
            )
            .AddTrack(DetentionStateMachine.Table)
            .Corrects<DetentionTransfer>(it =>
                it.RequiresAny(Permission.InvestigateCases)
                    .NotFor(SubProcedureRegistration.IsNotHandler, SubProcedureRegistration.HandlersOnlyMessage)
                    .Field(x => x.Persons)
                    .OnlyWhile(x => x.State is DetentionState.Proposed or DetentionState.SentBack)
                    .MayNameInformant()
                    .FieldOnceSet(x => x.Days)
                    .OnlyWhile(x => x.Replies is [.., { FromPaper: true }])
                    .MustMeet([
                        new("correction-value", "拘留日数在法定范围内", "", x => x.Days is < 1 or > 15 ? "拘留日数应为1至15的整数，请按决定书填写。" : null),
                    ])
                    .NeedsApprovalWhen(x => x.State == DetentionState.Detained, "公安机关已经决定拘留")
                    .Parts(CorrectReplies.ListParts)
                    .AfterChange(correction => correction.Get<CorrectReplies>().Correct(correction))
                    .NotCorrected(RepliesCorrectionNote)
                    .CorrectedBy("resubmit", "supplement")
                    .WithdrawnBy("refuse")
            )
            .AddTrack(ReferralStateMachine.Table)
            .Corrects<Referral>(it =>
                it.RequiresAny(Permission.InvestigateCases)
                    .NotFor(SubProcedureRegistration.IsNotHandler, SubProcedureRegistration.HandlersOnlyMessage)
                    .Field(x => x.Why)
                    .OnlyWhile(x => x.State == ReferralState.Proposed)
                    .Field(x => x.Designation)
                    .OnlyWhile(x => x.State == ReferralState.Proposed)
                    .Parts(CorrectReplies.ListParts)
                    .AfterChange(correction => correction.Get<CorrectReplies>().Correct(correction))
                    .NotCorrected($"如受移送机关选错，请不批准移送后重新提请。{RepliesCorrectionNote}")
                    .WithdrawnBy("refuse")
            )
            .AddTrack(DamageStateMachine.Table)
            .Corrects<DamageClaim>(it =>
                it.RequiresAny(Permission.InvestigateCases)
                    .NotFor(SubProcedureRegistration.IsNotHandler, SubProcedureRegistration.HandlersOnlyMessage)
                    .Field(x => x.Harm)
                    .Field(x => x.Liable)
                    .FieldOnceSet(x => x.Appraised)
                    .FieldOnceSet(x => x.Repair)
                    .NeedsApprovalWhen(x => x.State != DamageState.Raised, "已经核查")
                    .NotCorrected("应赔金额和履行期限以协议或裁判为准。")
                    .WithdrawnBy("decline")
            );

    public static void AddCaseActions(StateMachine<Case, CaseState> stateMachine)
    {
        CaseState[] openStates = [.. CaseStateMachine.Underway, CaseState.Terminated, CaseState.Transferred],
            allowedStates = [.. openStates, .. ProposeCrimeTransfer.DemandOnlyStates],
            undecidedStates = [.. CaseStateMachine.Undecided, CaseState.Suspended];
        stateMachine
            .UserAction<EnterCrimeFigures, EnterCrimeFigures.Request>(
                "enter-crime-figures",
                "核对是否涉嫌犯罪",
                Permission.InvestigateCases,
                From(HintsOfCase.AnswerableStates)
            )
            .UserAction<DismissCrimeHints, DismissCrimeHints.Request>(
                "dismiss-crime-hints",
                "认定不涉嫌犯罪",
                Permission.InvestigateCases,
                From(HintsOfCase.DismissibleStates)
            )
            .UserAction<ApproveNoCrime, ReasonRequest>("approve-no-crime", "批准不移送涉嫌犯罪", Permission.DecideCases, From(HintsOfCase.DismissibleStates))
            .UserAction<RejectNoCrime, ReasonRequest>("reject-no-crime", "退回不涉嫌犯罪的认定", Permission.DecideCases, From(HintsOfCase.DismissibleStates))
            .UserAction<ProposeCrimeTransfer, ProposeCrimeTransfer.Request>(
                "propose-crime-transfer",
                "提请移送涉嫌犯罪",
                Permission.InvestigateCases,
                From(allowedStates)
            )
            .UserAction<EnterDemand, EnterDemand.Request>("enter-demand", "登记检察意见", Permission.InvestigateCases, From(allowedStates))
            .UserAction<ProposeDetention, ProposeDetention.Request>(
                "propose-detention",
                "移送行政拘留",
                Permission.InvestigateCases,
                From([.. openStates, CaseState.Closed])
            )
            .UserAction<ForgoDetention, ReasonRequest>("forgo-detention", "说明不移送拘留的理由", Permission.InvestigateCases, From(CaseStateMachine.Underway))
            .UserAction<ApproveOmission, ReasonRequest>("approve-omission", "批准不移送、不报请", Permission.DecideCases, From(CaseStateMachine.Underway))
            .UserAction<RejectOmission, ReasonRequest>("reject-omission", "责令移送、报请", Permission.DecideCases, From(CaseStateMachine.Underway))
            .UserAction<ProposeReferral, ProposeReferral.Request>("propose-referral", "移送其他机关", Permission.InvestigateCases, From(openStates))
            .UserAction<RaiseDamageClue, RaiseDamageClue.Request>("raise-damage-clue", "登记损害赔偿线索", Permission.InvestigateCases, From(openStates))
            .UserAction<EndByTransfer, Ticked>(EndByTransfer.Name, "移送后不再处罚", Permission.DecideCases, From(undecidedStates).To(CaseState.Transferred))
            .UserAction<ResumeAfterTransfer, ReasonRequest>(
                "resume-after-transfer",
                "恢复办理",
                Permission.DecideCases,
                From(CaseState.Transferred).OrTo(undecidedStates)
            );
    }

    public static void MapTransfers(this IEndpointRouteBuilder app)
    {
        var cases = app.MapGroup("/api/cases").WithTags("cases");
        ReadCrimeHints.Map(cases);
        ProposeDetention.Map(cases);

        var crimes = app.MapGroup("/api/crime-transfers").WithTags("transfers");
        crimes.MapWorkflow(CrimeStateMachine.Table, ListCrimeTransfers.Definition);
        ReadTransfer.Map<CrimeTransfer>(crimes, Permission.ReadTransfers);

        var demands = app.MapGroup("/api/transfer-demands").WithTags("transfers");
        demands.MapWorkflow(DemandStateMachine.Table, ListDemands.Definition);
        SendDemand.Map(demands);
        ReadTransfer.MapEnclosures<TransferDemand>(demands, Permission.ReadTransfers);

        var detentions = app.MapGroup("/api/detention-transfers").WithTags("transfers");
        detentions.MapWorkflow(DetentionStateMachine.Table, ListDetentions.Definition);
        ReadTransfer.Map<DetentionTransfer>(detentions, Permission.ReadTransfers);

        var referrals = app.MapGroup("/api/referrals").WithTags("transfers");
        referrals.MapWorkflow(ReferralStateMachine.Table, ListReferrals.Definition);
        ReadTransfer.Map<Referral>(referrals, Permission.ReadCases);

        var claims = app.MapGroup("/api/damage-claims").WithTags("transfers");
        claims.MapWorkflow(DamageStateMachine.Table, ListDamageClaims.Definition);
        claims.MapGet("/{id}/files/{file}", ListDamageClaims.OpenFile).Requires(Permission.ReadCases).WithSummary("下载损害赔偿的材料");
    }

    private static void Map(ModelBuilder model)
    {
        Map<CrimeTransfer>(model);
        Map<DetentionTransfer>(model);
        Map<Referral>(model);
        model.Entity<CrimeTransfer>().Property(transfer => transfer.ReachedHints).AsJson();
        model.Entity<TransferDemand>().Property(demand => demand.Replies).AsJson();
        model.Entity<DetentionTransfer>().Property(transfer => transfer.LegalOpinion).AsJson();
        model.Entity<DetentionTransfer>().Property(transfer => transfer.Fall).AsJson();
        model.Entity<Referral>().Property(transfer => transfer.Fall).AsJson();
        model.Entity<DamageClaim>().Property(claim => claim.Entries).AsJson();
        model.Entity<CrimeCheck>(check =>
        {
            check.HasKey(each => each.CaseId);
            check.Property(each => each.Figures).AsJson();
            check.Property(each => each.Dismissal).AsJson();
        });
    }

    private static void Map<T>(ModelBuilder model)
        where T : Transfer =>
        model.Entity<T>(transfer =>
        {
            transfer.Property(each => each.Enclosures).AsJson();
            transfer.Property(each => each.Replies).AsJson();
        });
}
