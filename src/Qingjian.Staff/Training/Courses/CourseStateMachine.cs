namespace Qingjian.Staff.Training.Courses;

internal static class CourseStateMachine
{
    public static readonly StateMachine<Course, CourseState> Table = new StateMachine<Course, CourseState>("course", "课程")
        .UserAction<ChangeCourse, ChangeCourse.Request>("change", "修改", Permission.RunTraining, Transition.From(CourseState.Offered))
        .UserAction<ReasonRequest>("retire", "停开", Permission.RunTraining, Transition.From(CourseState.Offered).To(CourseState.Retired))
        .UserAction<EmptyRequest>("resume", "恢复开设", Permission.RunTraining, Transition.From(CourseState.Retired).To(CourseState.Offered));
}
