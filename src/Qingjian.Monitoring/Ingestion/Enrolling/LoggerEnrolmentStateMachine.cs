using static Qingjian.Monitoring.Ingestion.Enrolling.LoggerEnrolmentState;

namespace Qingjian.Monitoring.Ingestion.Enrolling;

internal static class LoggerEnrolmentStateMachine
{
    public static readonly StateMachine<LoggerEnrolment, LoggerEnrolmentState> Table = new StateMachine<LoggerEnrolment, LoggerEnrolmentState>(
        "logger-enrolment",
        "入网申请"
    )
        .UserAction<AssignMn, AssignMn.Request>("assign", "同意并下发 MN", Permission.ManageMonitors, Transition.From(Waiting, Assigned, Refused).To(Assigned))
        .AllowInBulk()
        .UserAction<RefuseLogger, ReasonRequest>("refuse", "不予入网", Permission.ManageMonitors, Transition.From(Waiting, Assigned).To(Refused))
        .SystemAction<FinishEnrolment, string>("finish", "入网", Transition.From(Assigned).To(Enrolled))
        .SystemAction<ReopenEnrolment, string>("ask-again", "再次申请", Transition.From(Enrolled).To(Waiting));
}
