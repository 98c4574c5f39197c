using static Qingjian.Insight.Reports.ReportState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Insight.Reports;

/// <summary>Where a report stands.</summary>
internal enum ReportState
{
    [Label("草稿")]
    Draft,

    [Label("待审批", Tone.Near)]
    Submitted,

    /// <summary>Archived with its digest.</summary>
    [Label("已审批", Tone.Blue)]
    Approved,

    [Label("已发送", Tone.Good)]
    Sent,
}

/// <summary>The state machine of a report.</summary>
internal static class ReportStateMachine
{
    private const string NotDraftCode = "report-not-draft";

    /// <summary>The actions on a report.</summary>
    public static readonly StateMachine<Report, ReportState> Table = new StateMachine<Report, ReportState>("report", "报告", refusal: "report-act-not-allowed")
        .UserAction<EditReport, EditReport.Request>("edit", "修改文字", Permission.WriteReports, From(Draft), path: "", refusalCode: NotDraftCode)
        .UserAction<RecountReport, EmptyRequest>("recount", "重新统计", Permission.WriteReports, From(Draft), refusalCode: NotDraftCode)
        .UserAction<SubmitReport, Opinion>("submit", "提交审批", Permission.WriteReports, From(Draft).To(Submitted))
        .UserAction<ApproveReport, Opinion>("approve", "审批通过", Permission.ApproveReports, From(Submitted).To(Approved))
        .UserAction<SendBackReport, SendBackReport.Request>("send-back", "退回修改", Permission.ApproveReports, From(Submitted).To(Draft))
        .UserAction<SendReport, Opinion>("send", "发送", Permission.WriteReports, From(Approved).To(Sent))
        .SystemAction<RedoReport, EmptyRequest>("redo", "重新编制", From(Approved, Sent).To(Draft))
        .SystemAction<FollowData, FollowData.Counted>("recount", "重新统计", From(Draft));
}

/// <summary>The request of an action on a report.</summary>
/// <param name="Version">Version the page was shown.</param>
/// <param name="Reason">Opinion, stored in the history; may be empty.</param>
internal sealed record Opinion(long Version, string Reason = "") : IRequest;
