using Qingjian.Platform.Core.Undo;
using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Examining.Sittings;

namespace Qingjian.Staff.Examining.Bank;

/// <summary>A question stays once a paper has drawn it, and while an open examination needs it.</summary>
internal sealed class UndoQuestions(StaffDb db, Banks banks) : UndoRule
{
    private readonly Dictionary<string, HashSet<string>> drawnIdsByCourse = [];

    public override string Table => "staff_exam_question";

    // The user who undoes the import of a bank may be sitting its examination in another post.
    public override bool Secret => true;

    public override string PathOf(ImportedRecord record) => $"/exam-questions?courseId={record.As<ExamQuestion>().CourseId}";

    public override async Task KeepNeededRecords(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        var managedCourseIds = await (await banks.QueryCourses(ct)).Select(course => course.Id).ToListAsync(ct);
        foreach (var ofCourse in records.GroupBy(each => each.As<ExamQuestion>().CourseId))
        {
            var (course, stock) = (ofCourse.Key, await banks.CountByKind(ofCourse.Key, ct));
            // A preview has marked the questions of later rows as deleted, but the database still counts them.
            foreach (var deleted in db.ChangeTracker.Entries<ExamQuestion>().Where(each => each.State == EntityState.Deleted && each.Entity.CourseId == course))
                stock[deleted.Entity.Kind]--;
            var openExams = await db.Exams.AsNoTracking().Where(exam => exam.CourseId == course && exam.State == ExamState.Open).ToListAsync(ct);
            var drawnIds = await LoadDrawnIds(course, ct);
            foreach (var (record, question) in ofCourse.Select(each => (each, each.As<ExamQuestion>())))
                if (!managedCourseIds.Contains(course))
                    record.KeepBecause("您当前无权管理该课程的题库，请其他人员撤销。");
                else if (drawnIds.Contains(question.Id))
                    record.KeepBecause("已经有试卷抽到该题；如题目有误，请在题库中修改或删除。");
                else if (openExams.Find(exam => exam.Parts.Any(part => part.Kind == question.Kind && part.Count >= stock[question.Kind])) is { } affectedExam)
                    record.KeepBecause($"删除后，“{affectedExam.Title}”的题目将不足。请先补充题目，或待考试结束后再撤销。", $"/exams/{affectedExam.Id}");
                else
                    stock[question.Kind]--;
        }
    }

    private async Task<HashSet<string>> LoadDrawnIds(string course, CancellationToken ct)
    {
        if (drawnIdsByCourse.TryGetValue(course, out var cachedIds))
            return cachedIds;
        HashSet<string> ids = [];
        var sittings = db.Set<Sitting>().IgnoreQueryFilters().AsNoTracking().Where(sitting => sitting.CourseId == course);
        await foreach (var sitting in sittings.AsAsyncEnumerable().WithCancellation(ct))
            ids.UnionWith(sitting.Questions.Select(question => question.QuestionId));
        return drawnIdsByCourse[course] = ids;
    }
}
