namespace Qingjian.Staff.Examining.Exams;

/// <summary>Ends an examination whose time is over, once the last paper is in.</summary>
internal sealed class EndExam(StaffDb db) : EntityAction<Exam, EmptyRequest>
{
    public override Task<Refusal?> Execute(Exam entity, EmptyRequest request, UnitOfWork work) => CloseExam.CheckNobodyWriting(entity, db, work.Cancellation);
}
