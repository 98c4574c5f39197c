namespace Qingjian.Staff.Training.Sessions;

/// <summary>取消报名: the seat is free again.</summary>
internal sealed class LeaveSession(StaffDb db) : EntityAction<TrainingSession, EmptyRequest>
{
    public override async Task<Refusal?> Guard(TrainingSession entity, UnitOfWork work) =>
        await Enrolment.FindOwn(db, entity.Id, work.Cancellation) is null ? Refusal.OfCaller("training-not-enrolled", "您未报名该班。") : null;

    public override async Task<Refusal?> Execute(TrainingSession entity, EmptyRequest request, UnitOfWork work)
    {
        db.Remove((await Enrolment.FindOwn(db, entity.Id, work.Cancellation))!);
        entity.Enrolled--;
        return null;
    }
}
