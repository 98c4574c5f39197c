using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Training;

namespace Qingjian.Staff.Examining.Sittings;

/// <summary>开始答题: draws the examinee's paper and starts the clock. A repeated request returns the same sitting.</summary>
internal static class BeginSitting
{
    internal sealed record Begun(string Id);

    public static Refusal? CheckOpen(Exam exam, DateTimeOffset now) =>
        exam.State == ExamState.Closed || now >= exam.ClosesAt ? Refusal.Of("exam-over", "本次考试已经截止，请留意补考安排。")
        : now < exam.OpensAt ? Refusal.Of("exam-early", $"{PaperWords.Of(exam.OpensAt)}开考，请届时参加。")
        : null;

    public static async Task<Outcome<Begun>> Handle(string id, StaffDb db, Candidacy candidacy, Units units, Workflow<Sitting> workflow, CancellationToken ct)
    {
        if (await db.Exams.AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } exam)
            return Refusal.NotFound;
        var existingSitting = candidacy.Sittings.Where(s => s.ExamId == id).Select(s => new Begun(s.Id));
        if (await existingSitting.FirstOrDefaultAsync(ct) is { } begun)
            return begun;
        var now = db.Now;
        if ((await candidacy.Guard(exam, ct) ?? CheckOpen(exam, now)) is { } why)
            return why;
        var questions = await DrawQuestions(exam, db, ct);
        if (questions.Count < exam.Parts.Sum(part => part.Count))
            return Refusal.Of("exam-bank-short", "题库中的题目不足，无法组卷，请联系组织考试的单位补充。");
        var sitting = new Sitting
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            CentreDivision = exam.Division,
            ExamId = id,
            ExamTitle = exam.Title,
            CourseId = exam.CourseId,
            PersonId = db.Caller.PersonId,
            Name = db.Caller.Name,
            Unit = await units.GetCallerUnitName(ct),
            Questions = questions,
            Length = questions.Count,
            BegunAt = now,
            EndsAt = now.AddMinutes(exam.Minutes) < exam.ClosesAt ? now.AddMinutes(exam.Minutes) : exam.ClosesAt,
            FullScore = exam.FullScore,
        };
        try
        {
            await workflow.Commit(sitting, workflow.BeginCreate(sitting, "begin", "开始答题", ct).WithoutInboxSignal());
            return new Begun(sitting.Id);
        }
        catch (DbUpdateException)
        {
            // Two clicks at once: the table allows only one sitting for each person.
            if (await existingSitting.FirstOrDefaultAsync(ct) is { } first)
                return first;
            throw;
        }
    }

    private static async Task<List<SatQuestion>> DrawQuestions(Exam exam, StaffDb db, CancellationToken ct)
    {
        var bank = db.ExamQuestions.IgnoreQueryFilters().AsNoTracking().Where(q => q.CourseId == exam.CourseId);
        var all = await bank.Select(q => new { q.Id, q.Kind }).ToArrayAsync(ct);
        RandomNumberGenerator.Shuffle(all.AsSpan());
        var drawn = exam.Parts.SelectMany(part => all.Where(q => q.Kind == part.Kind).Take(part.Count).Select(q => (q.Id, part.Points))).ToList();
        var ids = drawn.ConvertAll(each => each.Id);
        var found = await bank.Where(q => EF.Parameter(ids).Contains(q.Id)).ToListAsync(ct);
        return
        [
            .. from each in drawn
            join q in found on each.Id equals q.Id
            select new SatQuestion(q.Id, q.Kind, q.Stem, q.Options, q.Solution, q.Explanation, each.Points),
        ];
    }
}
