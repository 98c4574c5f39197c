namespace Qingjian.Staff.Examining.Exams;

internal static class ExamLife
{
    public static readonly Life<Exam, ExamState> Table = new Life<Exam, ExamState>("exam", "考试")
        .UserAction<CloseExam, ReasonRequest>("close", "提前结束", Permission.RunTraining, Way.From(ExamState.Open).To(ExamState.Closed))
        .SystemAction<EndExam, EmptyRequest>("end", "到时结束", Way.From(ExamState.Open).To(ExamState.Closed))
        .UserAction<SetMakeUp, SetMakeUp.Request>("make-up", "安排补考", Permission.RunTraining, Way.From(ExamState.Closed));
}
