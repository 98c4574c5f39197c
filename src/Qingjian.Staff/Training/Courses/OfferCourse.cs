using Qingjian.Staff.Qualifying;

namespace Qingjian.Staff.Training.Courses;

/// <summary>开设课程: it stands on the menu of the caller's area and of all below it.</summary>
internal static class OfferCourse
{
    internal sealed record Request(
        [Asks("课程名称", Most = 60)] string Title,
        [Asks("类别")] QualificationKind Kind,
        [Asks("等级")] Tier Tier,
        [Asks("学时")] int Hours,
        [Asks("装备种类", Optional = true, Hint = CourseForm.DeviceHint)] string? DeviceKind = null,
        [Asks("资格有效期（月）", Optional = true, Hint = CourseForm.MonthsHint)] int? ValidMonths = null,
        [Asks("课程简介", Optional = true, Most = 2000)] string? About = null,
        [Asks("资料和视频", Optional = true, Hint = CourseForm.FilesHint)] IReadOnlyList<string>? FileIds = null
    ) : ICourseFacts;

    internal sealed record Offered(string Id);

    public static async Task<Results<Ok<Offered>, ProblemHttpResult>> Handle(
        Request request,
        StaffDb db,
        CourseForm form,
        Units units,
        IDivisions divisions,
        Desk<Course> desk,
        CancellationToken ct
    )
    {
        var division = db.Caller.DivisionCode;
        var course = new Course
        {
            Id = NewId.Make(),
            Division = division,
            Guests = Centre.Audience(division, divisions),
            Provider = await units.Own(ct),
            OfferedAt = db.Now,
        };
        if ((AskedFields.Fault(request) ?? await form.Fill(course, request, ct)) is { } fault)
            return fault.ToProblem();
        await desk.Commit(course, desk.Begin(course, "offer", "开设课程", ct));
        return TypedResults.Ok(new Offered(course.Id));
    }
}
