using static Qingjian.Ambient.Release.DataReleaseState;

namespace Qingjian.Ambient.Release;

/// <summary>The state machine of a release.</summary>
internal static class ReleaseStateMachine
{
    public static readonly StateMachine<DataRelease, DataReleaseState> Table = new StateMachine<DataRelease, DataReleaseState>("data-release", "统一发布")
        .UserAction<ExplainDifference, ExplainDifference.Request>("explain", "说明差异", Permission.WriteReports, Transition.From(Drafted))
        .UserAction<SubmitRelease, EmptyRequest>("submit", "报批", Permission.WriteReports, Transition.From(Drafted).To(Submitted))
        .UserAction<ApproveRelease, EmptyRequest>("approve", "批准发布", Permission.ApproveReports, Transition.From(Submitted).To(Released))
        .UserAction<ReasonRequest>("send-back", "退回", Permission.ApproveReports, Transition.From(Submitted).To(Drafted))
        .UserAction<ReasonRequest>("drop", "放弃", Permission.WriteReports, Transition.From(Drafted).To(Withdrawn))
        .UserAction<ReasonRequest>("withdraw", "撤销发布", Permission.ApproveReports, Transition.From(Released).To(Withdrawn));
}
