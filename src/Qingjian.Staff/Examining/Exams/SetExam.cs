using Qingjian.Staff.Examining.Bank;
using Qingjian.Staff.Examining.Sittings;
using Qingjian.Staff.Training.Courses;
using Qingjian.Staff.Training.Sessions;

namespace Qingjian.Staff.Examining.Exams;

/// <summary>发布考试: publishes an examination of a course for the whole area, or of a session for those who attended it.</summary>
internal static class SetExam
{
    private const int MaxQuestions = 200,
        MaxMinutes = 300;

    internal sealed record Request(
        [FormField("课程")] string CourseId,
        [FormField<Exam>] string Title,
        [FormField("组卷规则")] IReadOnlyList<ExamPart> Parts,
        [FormField("合格线（分）")] double PassScore,
        [FormField("答题时间（分钟）")] int Minutes,
        [FormField("开考时间")] DateTimeOffset OpensAt,
        [FormField("截止时间")] DateTimeOffset ClosesAt,
        string? SessionId = null
    );

    internal sealed record Published(string Id);

    public static async Task<Outcome<Published>> Handle(Request request, StaffDb db, Banks banks, Workflow<Exam> workflow, CancellationToken ct)
    {
        if (await (await banks.QueryCourses(ct)).FirstOrDefaultAsync(c => c.Id == request.CourseId && c.State == CourseState.Offered, ct) is not { } course)
            return Refusal.OfField("exam-course", "courseId", "请选择本单位正在开设的课程。");
        if (
            request.SessionId is { } session
            && !await db.TrainingSessions.AnyAsync(s => s.Id == session && s.CourseId == course.Id && s.State != TrainingSessionState.Cancelled, ct)
        )
            return Refusal.Of("exam-session", "该培训班已经取消，或未讲授该课程。");
        List<ExamPart> parts = [.. request.Parts.Where(part => part is { Count: not 0 }).OrderBy(part => part.Kind)];
        if (
            (
                FormFields.Validate(request)
                ?? ValidateRules(request, parts)
                ?? Exam.CheckTimes(request.OpensAt, request.ClosesAt, request.Minutes, db.Now)
                ?? await banks.CheckEnoughQuestions(course.Id, parts, ct)
            ) is
            { } why
        )
            return why;
        var id = NewId.Make();
        var exam = new Exam
        {
            Id = id,
            Division = course.Division,
            Guests = course.Guests,
            Title = UserInput.Line(request.Title),
            CourseId = course.Id,
            Award = new(course.Title, course.Kind, course.Tier, course.DeviceKind, course.Hours, course.ValidMonths),
            SessionId = request.SessionId,
            FirstId = id,
            Parts = parts,
            FullScore = SumPoints(parts),
            PassScore = request.PassScore,
            Minutes = request.Minutes,
            OpensAt = request.OpensAt,
            ClosesAt = request.ClosesAt,
            SetById = db.Caller.PersonId,
        };
        await workflow.Commit(
            exam,
            workflow
                .BeginCreate(exam, "set", "发布考试", ct)
                .AddEvidenceDetail(
                    new
                    {
                        exam.Parts,
                        exam.PassScore,
                        exam.Minutes,
                    }
                )
        );
        return new Published(id);
    }

    private static double SumPoints(List<ExamPart> parts) => parts.Sum(part => part.Count * part.Points);

    private static Refusal? ValidateRules(Request request, List<ExamPart> parts) =>
        parts.Count == 0
        || parts.DistinctBy(part => part.Kind).Count() < parts.Count
        || parts.Exists(part => part.Count < 0)
        || parts.Sum(part => (long)part.Count) > MaxQuestions
            ? Refusal.OfField("exam-parts", "parts", $"请填写各题型的题数，一份试卷共1到{MaxQuestions}道题。")
        : parts.Exists(part => part.Points is <= 0 or > 100 || !SatQuestion.IsInHalves(part.Points))
            ? Refusal.OfField("exam-points", "parts", "每题分值应在0.5到100之间，以0.5分为单位。")
        : request.PassScore <= 0 || request.PassScore > SumPoints(parts)
            ? Refusal.OfField("exam-pass", "passScore", $"合格线应大于0，不超过满分{SumPoints(parts)}分。")
        : request.Minutes is < 1 or > MaxMinutes ? Refusal.OfField("exam-minutes", "minutes", $"答题时间应在1到{MaxMinutes}分钟之间。")
        : null;
}
