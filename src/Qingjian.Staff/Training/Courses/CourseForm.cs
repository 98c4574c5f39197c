using Qingjian.Staff.Qualifying;
using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Training.Courses;

/// <summary>The details of a course that are entered when it is offered and when it is changed.</summary>
internal interface ICourseFacts
{
    string Title { get; }
    QualificationKind Kind { get; }
    Tier Tier { get; }
    int Hours { get; }
    string? DeviceKind { get; }
    int? ValidMonths { get; }
    string? About { get; }
    IReadOnlyList<string>? FileIds { get; }
}

internal sealed class CourseForm(StaffDb db, EquipmentLaw law, PostTrainingLaw postTraining, FileStore files)
{
    public const string DeviceHint = "类别为装备操作时选择。",
        MonthsHint = "考试合格后取得资格的有效期；不填默认为长期有效。岗位培训按规定计算，无需填写。",
        FilesHint = "讲义、课件和教学视频；MP4 视频在页面上直接播放。";

    public async Task<Refusal?> Fill(Course course, ICourseFacts facts, CancellationToken ct)
    {
        var (title, forDevice) = (UserInput.Line(facts.Title), facts.Kind == QualificationKind.Device);
        if (forDevice && law.Now.Find(facts.DeviceKind ?? "") is null)
            return Refusal.OfField("course-device", "deviceKind", "请选择该课程涉及的装备种类。");
        if (facts.Hours is < 1 or > 1000)
            return Refusal.OfField("course-hours", "hours", "学时应在1到1000之间。");
        if (facts.ValidMonths is < 1 or > 240)
            return Refusal.OfField("course-months", "validMonths", "资格有效期应在1到240个月之间；长期有效的无需填写。");
        var months = facts.Kind == QualificationKind.PostTraining ? 12 * postTraining.YearsOn(db.Today) : facts.ValidMonths;
        if (facts.ValidMonths is { } typed && typed != months)
            return Refusal.OfField("course-months", "validMonths", $"岗位培训按规定有效期为{months}个月，该项请勿填写。");
        // Titles must be unique, because an imported question finds its course by the title.
        if (await db.Courses.AnyAsync(other => other.Division == course.Division && other.Title == title && other.Id != course.Id, ct))
            return Refusal.OfField("course-twice", "title", $"已有课程“{title}”，请更换名称，例如加上等级。");
        List<string> ids = [.. (facts.FileIds ?? []).Distinct()];
        var filesById = (await files.Find(ids, ct))
            .Select(file => new CourseFile(file.Id, file.Name, file.Size, file.Sha256, file.Type))
            .UnionBy(course.Material, file => file.Id)
            .ToDictionary(file => file.Id);
        if (!ids.TrueForAll(id => id is not null && filesById.ContainsKey(id)))
            return Refusal.OfField("course-file", "fileIds", "部分资料未找到，请重新上传。");
        (course.Title, course.Kind, course.Tier, course.DeviceKind) = (title, facts.Kind, facts.Tier, forDevice ? facts.DeviceKind : null);
        (course.Hours, course.ValidMonths, course.About, course.Material) = (
            facts.Hours,
            months,
            UserInput.Text(facts.About),
            ids.ConvertAll(id => filesById[id])
        );
        return null;
    }
}
