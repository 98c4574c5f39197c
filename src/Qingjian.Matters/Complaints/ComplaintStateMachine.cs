using static Qingjian.Matters.Complaints.ComplaintState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Complaints;

/// <summary>From the complaint to the reply, and what the informant says of it.</summary>
internal static class ComplaintStateMachine
{
    public static readonly StateMachine<Complaint, ComplaintState> Table = new StateMachine<Complaint, ComplaintState>("complaint", "举报件")
        .UserAction<AcceptComplaint, AcceptComplaint.Request>("accept", "受理", Permission.TriageClues, From(Received).To(ComplaintState.Accepted))
        .UserAction<DispatchComplaint, DispatchComplaint.Request>(
            "accept-dispatch",
            "受理并派发",
            Permission.DispatchTasks,
            From(Received).To(ComplaintState.Accepted)
        )
        .UserAction<DispatchComplaint, DispatchComplaint.Request>("dispatch", "派发", Permission.DispatchTasks, From(ComplaintState.Accepted))
        .UserAction<DeclineComplaint, ReasonRequest>("decline", "不予受理", Permission.TriageClues, From(Received).To(Declined))
        .UserAction<ReopenComplaint, ReasonRequest>("reopen", "撤销不予受理", Permission.TriageClues, From(Declined).To(Received))
        .UserAction<ForwardComplaint, ForwardComplaint.Request>(
            "forward",
            "转其他部门",
            Permission.TriageClues,
            From(Received, ComplaintState.Accepted).To(Forwarded)
        )
        .UserAction<ReturnComplaint, ReturnComplaint.Request>("return", "异议退回", Permission.TriageClues, From(Received).To(Forwarded))
        .UserAction<ReplyToComplaint, ReplyToComplaint.Request>("reply", "答复", Permission.TriageClues, From(ComplaintState.Accepted).To(Replied))
        .OneAtATime("答复须针对每件举报的核查情况。同一事项的多件举报，可在其中一件上一并答复。")
        .UserAction<ExtendComplaint, ReasonRequest>("extend", "延长办理期限", Permission.ApproveFiling, From(ComplaintState.Accepted))
        .UserAction<ExtendOuterDue, ExtendOuterDue.Request>("extend-outer", "登记热线延期", Permission.TriageClues, From(Received, ComplaintState.Accepted))
        .UserAction<CallBack, CallBack.Request>("call-back", "登记回访", Permission.TriageClues, From(Replied))
        .UserAction<RecordAppeal, RecordAppeal.Request>("appeal", "登记复查、复核请求", Permission.TriageClues, From(Replied))
        .UserAction<ConcludeAppeal, ConcludeAppeal.Request>("conclude-appeal", "登记复查、复核意见", Permission.TriageClues, From(Replied))
        .SystemAction<ResumeComplaint, EmptyRequest>("resume", "随更正重新办理", From(Replied).To(ComplaintState.Accepted))
        .SystemAction<AddToComplaint, AddToComplaint.Further>("add", "补充材料", From(Received, ComplaintState.Accepted))
        .SystemAction<DetachFiles, DetachFiles.FileList>("remove-files", "删除所附文件", From(Declined))
        .SystemAction<RateReply, RateReply.Request>("rate", "评价", From(Replied))
        .SystemAction<LookAtInformant, ReasonRequest>("reveal", "查看举报人", From(Received, ComplaintState.Accepted, Replied, Declined, Forwarded));
}
