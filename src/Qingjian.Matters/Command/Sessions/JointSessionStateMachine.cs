using static Qingjian.Matters.Command.Sessions.JointSessionState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Command.Sessions;

internal static class JointSessionStateMachine
{
    public static readonly StateMachine<JointSession, JointSessionState> Table = new StateMachine<JointSession, JointSessionState>("joint-session", "会商")
        .UserAction<NoteRemark, NoteRemark.Request>("remark", "记录发言", Permission.TriageClues, From(Open))
        .UserAction<NoteMotion, NoteMotion.Request>("decide", "记录议定事项", Permission.TriageClues, From(Open))
        .UserAction<ConcludeSession, EmptyRequest>("conclude", "形成记录", Permission.TriageClues, From(Open).To(Concluded))
        .UserAction<SeatAttendees, SeatAttendees.Request>("seat", "调整参加人员", Permission.TriageClues, From(Open))
        .UserAction<StrikeLine, StrikeLine.Request>("strike", "删去", Permission.TriageClues, From(Open))
        .UserAction<ReasonRequest>("cancel", "取消会商", Permission.TriageClues, From(Open).To(Cancelled));
}
