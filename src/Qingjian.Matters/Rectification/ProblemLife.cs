using static Qingjian.Matters.Rectification.ProblemState;
using static Qingjian.Platform.Lives.Way;

namespace Qingjian.Matters.Rectification;

/// <summary>交办; 督办, 约谈 and 移交, which are proposed by delay and signed by a person; and 销号 by another person.</summary>
internal static class ProblemLife
{
    private const string OwnPhotos = "每个问题有自己的整改照片，请逐个提交。";

    /// <summary>States in which it has to be mended.</summary>
    public static readonly ProblemState[] Open = [Assigned, Urged, Summoned, HandedOver];

    public static readonly Life<Problem, ProblemState> Table = new Life<Problem, ProblemState>("problem", "问题")
        .Act<AssignProblem, AssignProblem.Request>("assign", "交办", Permission.TriageClues, From(Listed).To(Assigned))
        .Together()
        .Act<ReportMending, ReportMending.Request>("report", "提交整改", Permission.CheckOrders, From(Open).To(Mended))
        .ForGuests()
        .Singly(OwnPhotos)
        .Act<AnswerProblem, ReportMending.Request>("answer", "提交整改", Permission.AnswerOrders, From(Open).To(Mended))
        .Singly(OwnPhotos)
        .Act<RecordTalk, RecordTalk.Request>("talk", "记录约谈", Permission.TriageClues, From(Open).Or(Summoned))
        .Act<CloseProblem, CloseProblem.Request>("close", "销号", Permission.TriageClues, From(Mended).To(Closed))
        .Reviews()
        .Act<ReturnProblem, ReturnProblem.Request>("return", "退回整改", Permission.TriageClues, From(Mended).To(Assigned))
        .Act<ReasonRequest>("withdraw", "撤销", Permission.TriageClues, From(Listed, Assigned).To(Withdrawn))
        .Act<UrgeProblem, UrgeProblem.Request>("urge", "签发督办", Permission.TriageClues, From(Assigned).To(Urged))
        .Together()
        .Act<SummonProblem, SummonProblem.Request>("summon", "通知约谈", Permission.TriageClues, From(Urged).To(Summoned))
        .Together()
        .Act<HandOverProblem, HandOverProblem.Request>("hand-over", "发函移交", Permission.TriageClues, From([Listed, .. Open]).To(HandedOver))
        .Act<DeclineStep, ReasonRequest>("decline", "暂不签发", Permission.TriageClues, From(Open))
        .Act<AskDelay, AskDelay.Request>("delay", "申请延期", Permission.CheckOrders, From(Open))
        .ForGuests()
        .Act<PleadDelay, AskDelay.Request>("plead", "申请延期", Permission.AnswerOrders, From(Open))
        .Act<GrantDelay, EmptyRequest>("grant-delay", "同意延期", Permission.TriageClues, From(Open))
        .Together()
        .Act<RefuseDelay, ReasonRequest>("refuse-delay", "不同意延期", Permission.TriageClues, From(Open))
        .House<ProposeStep, ProposeStep.Due>("propose", "建议下一步", From(Assigned, Urged, Summoned))
        .House<DropProblem, ReasonRequest>("drop", "随点位的结果撤回", From(Listed).To(Withdrawn))
        .House<RouteProblem, NamedUnit>("route", "对应责任单位", From(Open))
        .House<WithdrawProblem, EmptyRequest>("call-off", "撤销", From([Listed, .. Open, Mended, Closed]).To(Withdrawn))
        .House<RelieveProblem, EmptyRequest>("relieve", "恢复为整改中", From(Urged, Summoned, HandedOver).To(Assigned))
        .House<FollowOrder, FollowOrder.Ordered>("follow-order", "随责令改正更新", From([Listed, .. Open, Mended]).Or(Listed, Assigned, Mended))
        .House<LeaveToCase, LeaveToCase.Whether>("follow-case", "并入后续处理", From([Listed, .. Open, Mended]))
        .House<CloseWithCase, CloseWithCase.Ended>("close-with-case", "随案销号", From(Listed, Assigned, Mended).To(Closed))
        .House<LookBack, LookBack.Due>("look-back", "发起回头看", From(Closed))
        .House<EndLookBack, EndLookBack.Result>("looked-back", "回头看结果", From(Closed));
}
