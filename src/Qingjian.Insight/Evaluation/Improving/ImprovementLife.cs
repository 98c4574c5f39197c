using static Qingjian.Insight.Evaluation.Improving.ImprovementState;
using static Qingjian.Platform.Lives.Way;

namespace Qingjian.Insight.Evaluation.Improving;

internal static class ImprovementLife
{
    public static readonly Life<Improvement, ImprovementState> Table = new Life<Improvement, ImprovementState>("improvement", "改进事项")
        .Act<ReportImprovement, ReportImprovement.Request>("report", "报告改进情况", Permission.ReadReports, From(Assigned).To(Reported))
        .Act<AcceptImprovement, ReasonRequest>("accept", "验收", Permission.ApproveReports, From(Reported).To(ImprovementState.Accepted))
        .Act<ReasonRequest>("send-back", "退回", Permission.ApproveReports, From(Reported).To(Assigned), not: (item, caller) => item.OwnWork(caller))
        .Act<UrgeImprovement, ReasonRequest>("urge", "催办", Permission.ApproveReports, From(Assigned))
        .Act<ReassignImprovement, ReassignImprovement.Request>("reassign", "调整责任人或期限", Permission.ApproveReports, From(Assigned))
        .Act<ReasonRequest>("cancel", "撤销", Permission.ApproveReports, From(Assigned, Reported).To(Cancelled), not: (item, caller) => item.OwnWork(caller));
}
