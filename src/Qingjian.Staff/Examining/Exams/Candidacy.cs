using Qingjian.Staff.Examining.Sittings;
using Qingjian.Staff.Training;

namespace Qingjian.Staff.Examining.Exams;

/// <summary>Determines which examinations the caller may sit.</summary>
internal sealed class Candidacy(StaffDb db)
{
    /// <summary>The caller's sittings, in whichever post they were begun.</summary>
    public IQueryable<Sitting> Sittings
    {
        get
        {
            var person = db.Caller.PersonId;
            return db.Sittings.IgnoreQueryFilters().AsNoTracking().Where(sitting => sitting.PersonId == person);
        }
    }

    /// <summary>Why the caller may not sit the examination, regardless of the time; null when the caller may.</summary>
    public async Task<Refusal?> Guard(Exam exam, CancellationToken ct)
    {
        var (caller, person) = (db.Caller, db.Caller.PersonId);
        if (exam.SetById == person || Centre.IsRunBy(exam.Division, caller))
            return Refusal.Of("exam-knows-bank", "您可以查看本次考试的题库，因此不能参加；请参加上级组织的考试。");
        if (!Centre.Serves(exam.Division, caller))
            return Refusal.Of("exam-area", "本次考试只面向组织单位辖区内的人员。");
        if (
            exam.SessionId is { } session
            && !await db.Enrolments.AnyAsync(each => each.SessionId == session && each.PersonId == person && each.Present == true, ct)
        )
            return Refusal.Of("exam-absent", "这是培训班的结业考试，报名并登记了出勤的学员才能参加。");
        return
            exam.FirstId != exam.Id
            && await Sittings.AnyAsync(s => s.State == SittingState.Passed && db.Exams.Any(e => e.Id == s.ExamId && e.FirstId == exam.FirstId), ct)
            ? Refusal.Of("exam-passed", "您已经合格，无需补考。")
            : null;
    }

    /// <summary>The examinations that have not closed, and that he has begun or may sit.</summary>
    public async Task<List<(Exam Exam, bool Begun)>> ListOpenExams(CancellationToken ct)
    {
        var (area, ownSittings) = (NameList.Of([db.Caller.DivisionCode]), Sittings);
        var openExams = await db
            .Exams.IgnoreQueryFilters()
            .AsNoTracking()
            .Where(exam => exam.State == ExamState.Open)
            .OrderBy(exam => exam.ClosesAt)
            .Select(exam => new { Exam = exam, Begun = ownSittings.Any(sitting => sitting.ExamId == exam.Id) })
            .Where(each => each.Begun || each.Exam.Guests.Contains(area))
            .ToListAsync(ct);
        List<(Exam, bool)> callerExams = [];
        foreach (var each in openExams)
            if (each.Begun || await Guard(each.Exam, ct) is null)
                callerExams.Add((each.Exam, each.Begun));
        return callerExams;
    }

    /// <summary>The courses of the caller's open examinations. No page may show the caller their solutions.</summary>
    public async Task<List<string>> ListExaminedCourses(CancellationToken ct) => (await ListOpenExams(ct)).ConvertAll(each => each.Exam.CourseId);
}
