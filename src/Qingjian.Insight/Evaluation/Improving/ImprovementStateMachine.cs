using static Qingjian.Insight.Evaluation.Improving.ImprovementState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Insight.Evaluation.Improving;

internal static class ImprovementStateMachine
{
    public static readonly StateMachine<Improvement, ImprovementState> Table = new StateMachine<Improvement, ImprovementState>("improvement", "改进事项")
        .UserAction<ReportImprovement, ReportImprovement.Request>("report", "报告改进情况", Permission.ReadReports, From(Assigned).To(Reported))
        .UserAction<AcceptImprovement, ReasonRequest>("accept", "验收", Permission.ApproveReports, From(Reported).To(ImprovementState.Accepted))
        .UserAction<ReasonRequest>("send-back", "退回", Permission.ApproveReports, From(Reported).To(Assigned), guard: (item, caller) =>
            item.CheckMayJudge(caller)
        )
        .UserAction<UrgeImprovement, ReasonRequest>("urge", "催办", Permission.ApproveReports, From(Assigned))
        .UserAction<ReassignImprovement, ReassignImprovement.Request>("reassign", "调整责任人或期限", Permission.ApproveReports, From(Assigned))
        .UserAction<ReasonRequest>("cancel", "撤销", Permission.ApproveReports, From(Assigned, Reported).To(Cancelled), guard: (item, caller) =>
            item.CheckMayJudge(caller)
        );
}
