using Qingjian.Staff.Qualifying;

namespace Qingjian.Staff.Training.Courses;

/// <summary>开设课程: offers a course in the caller's area and all areas below it.</summary>
internal static class OfferCourse
{
    internal sealed record Request(
        [FormField("课程名称", MaxLength = 60)] string Title,
        [FormField("类别")] QualificationKind Kind,
        [FormField("等级")] Tier Tier,
        [FormField("学时")] int Hours,
        [FormField("装备种类", Optional = true, Hint = CourseForm.DeviceHint)] string? DeviceKind = null,
        [FormField("资格有效期（月）", Optional = true, Hint = CourseForm.MonthsHint)] int? ValidMonths = null,
        [FormField("课程简介", Optional = true, MaxLength = 2000)] string? About = null,
        [FormField("资料和视频", Optional = true, Hint = CourseForm.FilesHint)] IReadOnlyList<string>? FileIds = null
    ) : ICourseFacts;

    internal sealed record Offered(string Id);

    public static async Task<Outcome<Offered>> Handle(
        Request request,
        StaffDb db,
        CourseForm form,
        Units units,
        IDivisions divisions,
        Workflow<Course> workflow,
        CancellationToken ct
    )
    {
        var division = db.Caller.DivisionCode;
        var course = new Course
        {
            Id = NewId.Make(),
            Division = division,
            Guests = Centre.BuildAudience(division, divisions),
            Provider = await units.GetCallerUnitName(ct),
            OfferedAt = db.Now,
        };
        if ((FormFields.Validate(request) ?? await form.Fill(course, request, ct)) is { } fault)
            return fault;
        await workflow.Commit(course, workflow.BeginCreate(course, "offer", "开设课程", ct));
        return new Offered(course.Id);
    }
}
