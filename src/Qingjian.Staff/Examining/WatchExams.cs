using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Examining.Sittings;

namespace Qingjian.Staff.Examining;

/// <summary>Hands in the papers whose time is up, whether their page is open or not, and then closes the examinations that are over. One at a time, so that a
/// thousand certificates in the same minute leave room for everybody else.</summary>
[Job("考试到时收卷")]
internal sealed class WatchExams(StaffDb db, Workflow<Sitting> sittings, Workflow<Exam> exams) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var now = db.Now;
        var dueSittingIds = await db
            .Sittings.Where(s => s.State == SittingState.Writing && s.EndsAt <= now)
            .OrderBy(s => s.EndsAt)
            .Select(s => s.Id)
            .ToListAsync(ct);
        await sittings.RunOnEach<CollectSitting, EmptyRequest>(dueSittingIds, sitting => new(sitting.Version), ct);
        var endedExamIds = await db.Exams.Where(e => e.State == ExamState.Open && e.ClosesAt <= now).Select(e => e.Id).ToListAsync(ct);
        await exams.RunOnEach<EndExam, EmptyRequest>(endedExamIds, exam => new(exam.Version), ct);
    }
}
