using static Qingjian.Matters.Rectification.ProblemState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Rectification;

/// <summary>交办; then 督办, 约谈 and 移交, which are proposed when the problem is overdue and signed by a person; and 销号 by another person.</summary>
internal static class ProblemStateMachine
{
    private const string OwnPhotos = "各问题的整改照片不同，请逐个提交。";

    /// <summary>States in which the problem still has to be rectified.</summary>
    public static readonly ProblemState[] Open = [Assigned, Urged, Summoned, HandedOver];

    public static readonly StateMachine<Problem, ProblemState> Table = new StateMachine<Problem, ProblemState>("problem", "问题")
        .UserAction<AssignProblem, AssignProblem.Request>("assign", "交办", Permission.TriageClues, From(Listed).To(Assigned))
        .AllowInBulk()
        .UserAction<ReportMending, ReportMending.Request>("report", "提交整改", Permission.CheckOrders, From(Open).To(Mended))
        .ForGuests()
        .OneAtATime(OwnPhotos)
        .UserAction<AnswerProblem, ReportMending.Request>("answer", "提交整改", Permission.AnswerOrders, From(Open).To(Mended))
        .OneAtATime(OwnPhotos)
        .UserAction<RecordTalk, RecordTalk.Request>("talk", "记录约谈", Permission.TriageClues, From(Open).OrTo(Summoned))
        .UserAction<CloseProblem, CloseProblem.Request>("close", "销号", Permission.TriageClues, From(Mended).To(Closed))
        .Reviews()
        .UserAction<ReturnProblem, ReturnProblem.Request>("return", "退回整改", Permission.TriageClues, From(Mended).To(Assigned))
        .UserAction<ReasonRequest>("withdraw", "撤销", Permission.TriageClues, From(Listed, Assigned).To(Withdrawn))
        .UserAction<UrgeProblem, UrgeProblem.Request>("urge", "签发督办", Permission.TriageClues, From(Assigned).To(Urged))
        .AllowInBulk()
        .UserAction<SummonProblem, SummonProblem.Request>("summon", "通知约谈", Permission.TriageClues, From(Urged).To(Summoned))
        .AllowInBulk()
        .UserAction<HandOverProblem, HandOverProblem.Request>("hand-over", "发函移交", Permission.TriageClues, From([Listed, .. Open]).To(HandedOver))
        .UserAction<DeclineStep, ReasonRequest>("decline", "暂不签发", Permission.TriageClues, From(Open))
        .UserAction<AskDelay, AskDelay.Request>("delay", "申请延期", Permission.CheckOrders, From(Open))
        .ForGuests()
        .UserAction<PleadDelay, AskDelay.Request>("plead", "申请延期", Permission.AnswerOrders, From(Open))
        .UserAction<GrantDelay, EmptyRequest>("grant-delay", "同意延期", Permission.TriageClues, From(Open))
        .AllowInBulk()
        .UserAction<RefuseDelay, ReasonRequest>("refuse-delay", "不同意延期", Permission.TriageClues, From(Open))
        .SystemAction<ProposeStep, ProposeStep.Due>("propose", "建议下一步", From(Assigned, Urged, Summoned))
        .SystemAction<DropProblem, ReasonRequest>("drop", "随检查结果撤回", From(Listed).To(Withdrawn))
        .SystemAction<RouteProblem, NamedUnit>("route", "对应责任单位", From(Open))
        .SystemAction<WithdrawProblem, EmptyRequest>("call-off", "撤销", From([Listed, .. Open, Mended, Closed]).To(Withdrawn))
        .SystemAction<RelieveProblem, EmptyRequest>("relieve", "恢复为整改中", From(Urged, Summoned, HandedOver).To(Assigned))
        .SystemAction<FollowOrder, FollowOrder.Ordered>("follow-order", "随责令改正更新", From([Listed, .. Open, Mended]).OrTo(Listed, Assigned, Mended))
        .SystemAction<LeaveToCase, LeaveToCase.Takeover>("follow-case", "并入后续处理", From([Listed, .. Open, Mended]))
        .SystemAction<CloseWithCase, CloseWithCase.ClosedCase>("close-with-case", "随案销号", From(Listed, Assigned, Mended).To(Closed))
        .SystemAction<LookBack, LookBack.Due>("look-back", "发起回头看", From(Closed))
        .SystemAction<EndLookBack, EndLookBack.Result>("looked-back", "回头看结果", From(Closed));
}
