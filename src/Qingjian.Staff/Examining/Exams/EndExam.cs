namespace Qingjian.Staff.Examining.Exams;

/// <summary>Its time is over, and the last paper is in.</summary>
internal sealed class EndExam(StaffDb db) : EntityAction<Exam, EmptyRequest>
{
    public override Task<Refusal?> Execute(Exam entity, EmptyRequest request, UnitOfWork work) => CloseExam.StillWriting(entity, db, work.Cancellation);
}
