namespace Qingjian.Staff.Training.Sessions;

/// <summary>Who gives a session: a colleague, or somebody from outside who is known by name alone.</summary>
internal sealed class Trainers(StaffDb db, Colleagues colleagues)
{
    public const string OutsideHint = "厂家工程师、高校教师等；已选本系统讲师时无需填写。";

    public async Task<Refusal?> Invite(TrainingSession session, string? personId, string? outsider, CancellationToken ct)
    {
        var name = UserInput.Line(outsider);
        if (string.IsNullOrEmpty(personId) == (name.Length == 0))
            return Refusal.OfField("training-who", "trainerId", "请选择一位讲师，或填写外请讲师，二者取一。");
        PersonCard? colleague = null;
        if (name.Length == 0 && !(await colleagues.FindChosen(personId, "trainerId", ct)).Try(out colleague, out var why))
            return why;
        if (colleague is not null && await db.Enrolments.AnyAsync(each => each.SessionId == session.Id && each.PersonId == personId, ct))
            return Refusal.OfField("training-who", "trainerId", $"{colleague.Name}已报名参加该班，请先由本人取消报名。");
        session.Guests = NameList.Of([
            .. NameList.Split(session.Guests).Where(guest => guest != session.TrainerId),
            .. colleague is null ? [] : new[] { colleague.PersonId },
        ]);
        (session.TrainerId, session.TrainerName, session.TrainerDivision, session.InvitedAt) = (
            colleague?.PersonId,
            colleague?.Name ?? name,
            colleague?.Organisation.Division,
            db.Now
        );
        return null;
    }
}
