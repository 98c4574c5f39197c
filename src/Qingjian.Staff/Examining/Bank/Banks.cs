using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Training.Courses;

namespace Qingjian.Staff.Examining.Bank;

/// <summary>The question banks that the caller may read and maintain: those of the caller's centre, except for a course whose examination the caller is sitting
/// in another post.</summary>
internal sealed class Banks(StaffDb db, Candidacy candidacy)
{
    public async Task<IQueryable<Course>> QueryCourses(CancellationToken ct)
    {
        var (area, examinedCourseIds) = (db.Caller.Division, await candidacy.ListExaminedCourses(ct));
        return db.Courses.AsNoTracking().Where(course => course.Division.StartsWith(area) && !examinedCourseIds.Contains(course.Id));
    }

    public async Task<IQueryable<ExamQuestion>> QueryQuestions(CancellationToken ct)
    {
        var examinedCourseIds = await candidacy.ListExaminedCourses(ct);
        return db.ExamQuestions.Where(question => !examinedCourseIds.Contains(question.CourseId));
    }

    /// <summary>Why a paper of these parts cannot be drawn from a course's bank; null when it can.</summary>
    public async Task<Refusal?> CheckEnoughQuestions(string courseId, IReadOnlyList<ExamPart> parts, CancellationToken ct)
    {
        var stock = await CountByKind(courseId, ct);
        return parts.FirstOrDefault(part => part.Count > stock.GetValueOrDefault(part.Kind)) is { } shortPart
            ? Refusal.OfField(
                "exam-bank-short",
                "parts",
                $"试卷需{shortPart.Count}道{shortPart.Kind.InChinese()}，题库中只有{stock.GetValueOrDefault(shortPart.Kind)}道。请先补充题库。"
            )
            : null;
    }

    public Task<Dictionary<ExamQuestionKind, int>> CountByKind(string courseId, CancellationToken ct) =>
        db
            .ExamQuestions.Where(q => q.CourseId == courseId)
            .GroupBy(q => q.Kind)
            .Select(same => new { same.Key, Count = same.Count() })
            .ToDictionaryAsync(same => same.Key, same => same.Count, ct);
}
