using Qingjian.Staff.Qualifying;

namespace Qingjian.Staff.Training.Courses;

/// <summary>修改: changes a course. Examinations that are already set keep the award that the course had then.</summary>
internal sealed class ChangeCourse(CourseForm form) : EntityAction<Course, ChangeCourse.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("课程名称", MaxLength = 60)] string Title,
        [FormField("类别")] QualificationKind Kind,
        [FormField("等级")] Tier Tier,
        [FormField("学时")] int Hours,
        [FormField("装备种类", Optional = true, Hint = CourseForm.DeviceHint)] string? DeviceKind = null,
        [FormField("资格有效期（月）", Optional = true, Hint = CourseForm.MonthsHint)] int? ValidMonths = null,
        [FormField("课程简介", Optional = true, MaxLength = 2000)] string? About = null,
        [FormField("资料和视频", Optional = true, Hint = CourseForm.FilesHint)] IReadOnlyList<string>? FileIds = null
    ) : IRequest, ICourseFacts;

    public override Task<Refusal?> Execute(Course entity, Request request, UnitOfWork work) => form.Fill(entity, request, work.Cancellation);
}
