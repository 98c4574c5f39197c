using static Qingjian.Monitoring.Line.Enrolling.LoggerEnrolmentState;

namespace Qingjian.Monitoring.Line.Enrolling;

internal static class LoggerEnrolmentLife
{
    public static readonly Life<LoggerEnrolment, LoggerEnrolmentState> Table = new Life<LoggerEnrolment, LoggerEnrolmentState>("logger-enrolment", "入网申请")
        .UserAction<AssignMn, AssignMn.Request>("assign", "同意并下发 MN", Permission.ManageMonitors, Way.From(Waiting, Assigned, Refused).To(Assigned))
        .Together()
        .UserAction<RefuseLogger, ReasonRequest>("refuse", "不予入网", Permission.ManageMonitors, Way.From(Waiting, Assigned).To(Refused))
        .SystemAction<FinishEnrolment, string>("finish", "入网", Way.From(Assigned).To(Enrolled))
        .SystemAction<ReopenEnrolment, string>("ask-again", "再次申请", Way.From(Enrolled).To(Waiting));
}
