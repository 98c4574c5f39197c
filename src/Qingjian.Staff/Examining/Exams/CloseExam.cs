using Qingjian.Staff.Examining.Sittings;

namespace Qingjian.Staff.Examining.Exams;

/// <summary>提前结束. Once an examination ends the examinees see the right answers, so it cannot be closed before the last paper is in.</summary>
internal sealed class CloseExam(StaffDb db) : EntityAction<Exam, ReasonRequest>
{
    public static async Task<Refusal?> CheckNobodyWriting(Exam exam, StaffDb db, CancellationToken ct) =>
        await db.Sittings.CountAsync(s => s.ExamId == exam.Id && s.State == SittingState.Writing, ct) is > 0 and var writing
            ? Refusal.Of("exam-writing", $"还有{writing}人正在答题，请等待其交卷或考试时间结束。")
            : null;

    public override Task<Refusal?> Guard(Exam entity, UnitOfWork work) => CheckNobodyWriting(entity, db, work.Cancellation);

    public override Task<Refusal?> Execute(Exam entity, ReasonRequest request, UnitOfWork work)
    {
        if (work.Now < entity.ClosesAt)
            entity.ClosesAt = work.Now;
        return Task.FromResult<Refusal?>(null);
    }
}
