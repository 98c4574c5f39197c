using Qingjian.Staff.Examining.Exams;

namespace Qingjian.Staff.Examining.Bank;

/// <summary>Typing, correcting and removing questions. Papers that were drawn keep their questions as they were, and the audit log never holds the text of a
/// question.</summary>
internal static class KeepQuestions
{
    public const string Type = "exam-question",
        Topic = "exam-questions";

    internal sealed record Entry(
        string CourseId,
        ExamQuestionKind Kind,
        string Stem,
        IReadOnlyList<string> Options,
        string Solution,
        string? Explanation = null
    );

    internal sealed record Correction(long Version, string Stem, IReadOnlyList<string> Options, string Solution, string? Explanation = null);

    internal sealed record Entered(string Id);

    public static async Task<Outcome<Entered>> Add(Entry request, StaffDb db, Banks banks, LiveSignals live, CancellationToken ct)
    {
        if (await (await banks.QueryCourses(ct)).FirstOrDefaultAsync(course => course.Id == request.CourseId, ct) is not { } course)
            return Refusal.OfField("exam-course", "courseId", "请选择本单位开设的课程。");
        var question = ExamQuestion.Of(course, request.Kind, db.Now);
        List<Refusal> faults = [];
        QuestionForm.Fill(question, request.Stem, request.Options, request.Solution, request.Explanation, faults);
        if (await ValidateQuestion(question, faults, db, ct) is { } why)
            return why;
        db.Add(question);
        await db.Commit(new AuditRecord($"{Type}.enter", Type, question.Id, $"{course.Title} 录入{question.Kind.InChinese()}"), ct);
        live.Raise(Topic);
        return new Entered(question.Id);
    }

    public static async Task<Refusal?> Correct(string id, Correction request, StaffDb db, Banks banks, LiveSignals live, CancellationToken ct)
    {
        if (await (await banks.QueryQuestions(ct)).FirstOrDefaultAsync(each => each.Id == id, ct) is not { } question)
            return Refusal.NotFound;
        db.ExpectVersion(question, request.Version);
        List<Refusal> faults = [];
        QuestionForm.Fill(question, request.Stem, request.Options, request.Solution, request.Explanation, faults);
        if (await ValidateQuestion(question, faults, db, ct) is { } why)
            return why;
        await db.Commit(new AuditRecord($"{Type}.correct", Type, id, $"修改{question.Kind.InChinese()}"), ct);
        live.Raise(Topic);
        return null;
    }

    public static async Task<Refusal?> Remove(string id, StaffDb db, Banks banks, LiveSignals live, CancellationToken ct)
    {
        if (await (await banks.QueryQuestions(ct)).FirstOrDefaultAsync(each => each.Id == id, ct) is not { } question)
            return Refusal.NotFound;
        var stock = (await banks.CountByKind(question.CourseId, ct))[question.Kind];
        var openExams = await db.Exams.AsNoTracking().Where(exam => exam.CourseId == question.CourseId && exam.State == ExamState.Open).ToListAsync(ct);
        if (openExams.Find(exam => exam.Parts.Any(part => part.Kind == question.Kind && part.Count >= stock)) is { } affectedExam)
            return Refusal.Of("exam-question-needed", $"删除后，“{affectedExam.Title}”的{question.Kind.InChinese()}将不足。请先补充题目，或待考试结束。");
        db.Remove(question);
        await db.Commit(new AuditRecord($"{Type}.remove", Type, id, $"删除{question.Kind.InChinese()}"), ct);
        live.Raise(Topic);
        return null;
    }

    private static async Task<Refusal?> ValidateQuestion(ExamQuestion question, List<Refusal> faults, StaffDb db, CancellationToken ct)
    {
        if (faults.Join() is { } refusal)
            return refusal;
        await db.ClaimUnique(["exam question", question.GetDuplicateKey()], ct);
        var others = await db
            .ExamQuestions.AsNoTracking()
            .Where(q => q.CourseId == question.CourseId && q.Kind == question.Kind && q.Id != question.Id)
            .ToListAsync(ct);
        return others.Select(other => other.GetDuplicateKey()).Contains(question.GetDuplicateKey())
            ? Refusal.OfField("exam-question-twice", "stem", "题库中已经有该题。")
            : null;
    }
}
