namespace Qingjian.Staff.Training.Courses;

internal static class CourseLife
{
    public static readonly Life<Course, CourseState> Table = new Life<Course, CourseState>("course", "课程")
        .UserAction<ChangeCourse, ChangeCourse.Request>("change", "修改", Permission.RunTraining, Way.From(CourseState.Offered))
        .UserAction<ReasonRequest>("retire", "停开", Permission.RunTraining, Way.From(CourseState.Offered).To(CourseState.Retired))
        .UserAction<EmptyRequest>("resume", "恢复开设", Permission.RunTraining, Way.From(CourseState.Retired).To(CourseState.Offered));
}
