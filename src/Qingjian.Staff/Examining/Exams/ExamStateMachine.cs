namespace Qingjian.Staff.Examining.Exams;

internal static class ExamStateMachine
{
    public static readonly StateMachine<Exam, ExamState> Table = new StateMachine<Exam, ExamState>("exam", "考试")
        .UserAction<CloseExam, ReasonRequest>("close", "提前结束", Permission.RunTraining, Transition.From(ExamState.Open).To(ExamState.Closed))
        .SystemAction<EndExam, EmptyRequest>("end", "到时结束", Transition.From(ExamState.Open).To(ExamState.Closed))
        .UserAction<SetMakeUp, SetMakeUp.Request>("make-up", "安排补考", Permission.RunTraining, Transition.From(ExamState.Closed));
}
