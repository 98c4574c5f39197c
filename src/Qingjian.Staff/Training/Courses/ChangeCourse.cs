using Qingjian.Staff.Qualifying;

namespace Qingjian.Staff.Training.Courses;

/// <summary>修改: examinations that are set already give what the course gave then.</summary>
internal sealed class ChangeCourse(CourseForm form) : ActOn<Course, ChangeCourse.Request>
{
    internal sealed record Request(
        long Version,
        [Asks("课程名称", Most = 60)] string Title,
        [Asks("类别")] QualificationKind Kind,
        [Asks("等级")] Tier Tier,
        [Asks("学时")] int Hours,
        [Asks("装备种类", Optional = true, Hint = CourseForm.DeviceHint)] string? DeviceKind = null,
        [Asks("资格有效期（月）", Optional = true, Hint = CourseForm.MonthsHint)] int? ValidMonths = null,
        [Asks("课程简介", Optional = true, Most = 2000)] string? About = null,
        [Asks("资料和视频", Optional = true, Hint = CourseForm.FilesHint)] IReadOnlyList<string>? FileIds = null
    ) : IRequest, ICourseFacts;

    public override Task<Refusal?> Do(Course entity, Request request, Work work) => form.Fill(entity, request, work.Cancellation);
}
