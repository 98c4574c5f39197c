namespace Qingjian.Staff.Training.Sessions;

/// <summary>Marks from 1 to 5.</summary>
internal sealed record SessionFeedback(int Content, int Trainer, int Use, string Remark);

/// <summary>One person in one session. It is read through the session, whose trainer may sit in another area.</summary>
internal sealed class Enrolment
{
    public required string SessionId { get; init; }
    public required string PersonId { get; init; }
    public required string Name { get; init; }
    public required string Unit { get; init; }

    /// <summary>The division of the person's post.</summary>
    public required string Area { get; init; }

    /// <summary>Null until attendance is recorded.</summary>
    public bool? Present { get; set; }
    public SessionFeedback? Feedback { get; set; }

    public static Task<Enrolment?> FindOwn(StaffDb db, string sessionId, CancellationToken ct)
    {
        var person = db.Caller.PersonId;
        return db.Enrolments.FirstOrDefaultAsync(each => each.SessionId == sessionId && each.PersonId == person, ct);
    }
}
