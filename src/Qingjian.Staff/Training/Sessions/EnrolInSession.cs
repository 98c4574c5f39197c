namespace Qingjian.Staff.Training.Sessions;

/// <summary>报名: everybody for himself, while there are seats and the session has not ended.</summary>
internal sealed class EnrolInSession(StaffDb db, Units units) : EntityAction<TrainingSession, EmptyRequest>
{
    public override async Task<Refusal?> Guard(TrainingSession entity, UnitOfWork work) =>
        work.Caller.Is(entity.TrainerId) || !Centre.Serves(entity.Division, work.Caller)
            ? Refusal.OfCaller("training-not-for", "该班面向本辖区的学员，讲师和辖区以外的人员不报名。")
        : await Enrolment.FindOwn(db, entity.Id, work.Cancellation) is not null ? Refusal.OfCaller("training-enrolled", "您已报名。")
        : entity.EndsAt <= work.Now ? Refusal.Of("training-over", "该班已经结束，请报名下一期。")
        : entity.Enrolled >= entity.Seats ? Refusal.Of("training-full", $"{entity.Seats}个名额已经报满，请本单位负责人点单下一期。")
        : null;

    public override async Task<Refusal?> Execute(TrainingSession entity, EmptyRequest request, UnitOfWork work)
    {
        db.Add(
            new Enrolment
            {
                SessionId = entity.Id,
                PersonId = work.Caller.PersonId,
                Name = work.Caller.Name,
                Unit = await units.GetCallerUnitName(work.Cancellation),
                Area = work.Caller.DivisionCode,
            }
        );
        entity.Enrolled++;
        return null;
    }
}
