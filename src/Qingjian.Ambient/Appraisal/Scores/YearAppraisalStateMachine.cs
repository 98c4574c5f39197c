using static Qingjian.Ambient.Appraisal.Scores.YearAppraisalState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Ambient.Appraisal.Scores;

internal static class YearAppraisalStateMachine
{
    public static readonly StateMachine<YearAppraisal, YearAppraisalState> Table = new StateMachine<YearAppraisal, YearAppraisalState>(
        "monitoring-appraisal",
        "监测绩效评估"
    )
        .UserAction<ConcludeAppraisal, ConcludeAppraisal.Request>("conclude", "审定", Permission.ApproveReports, From(Submitted).To(Concluded))
        .UserAction<ReasonRequest>("withdraw", "撤回", Permission.ApproveReports, From(Submitted, Concluded).To(Withdrawn));
}
