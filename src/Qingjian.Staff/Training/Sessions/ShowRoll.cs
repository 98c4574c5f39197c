using Qingjian.Staff.Training.Orders;

namespace Qingjian.Staff.Training.Sessions;

/// <summary>Who is in a session, which orders it serves, and how it was rated. A county sees its own people and orders.</summary>
internal static class ShowRoll
{
    internal sealed record Pupil(string PersonId, string Name, string Unit, bool? Present);

    internal sealed record Means(int Count, double Content, double Trainer, double Use);

    /// <param name="Rated">Null while nobody has rated.</param>
    /// <param name="Remarks">Shown only to the trainer and the centre.</param>
    /// <param name="Own">Whether the caller's centre holds the session.</param>
    internal sealed record View(
        IReadOnlyList<Pupil> People,
        IReadOnlyList<ListTrainingOrders.Row> Orders,
        Means? Rated,
        IReadOnlyList<string> Remarks,
        bool Own
    );

    public static async Task<Outcome<View>> Handle([ById<StaffDb>] TrainingSession session, StaffDb db, CancellationToken ct)
    {
        var roll = await db
            .Enrolments.AsNoTracking()
            .Where(each => each.SessionId == session.Id)
            .OrderBy(each => each.Area)
            .ThenBy(each => each.Name)
            .ToListAsync(ct);
        var (isLeader, feedback) = (
            session.IsLedBy(db.Caller),
            roll.Where(each => each.Present == true).Select(each => each.Feedback).OfType<SessionFeedback>().ToList()
        );
        return new View(
            [
                .. roll.Where(each => isLeader || each.Area.StartsWith(db.Caller.Division, StringComparison.Ordinal))
                    .Select(each => new Pupil(each.PersonId, each.Name, each.Unit, each.Present)),
            ],
            await db.TrainingOrders.Where(o => o.SessionId == session.Id).OrderBy(o => o.Division).Select(ListTrainingOrders.Definition.View).ToListAsync(ct),
            feedback.Count == 0
                ? null
                : new(feedback.Count, feedback.Average(one => one.Content), feedback.Average(one => one.Trainer), feedback.Average(one => one.Use)),
            // In an order that does not tell who wrote them.
            isLeader ? [.. feedback.Select(one => one.Remark).Where(remark => remark.Length > 0).Order(StringComparer.Ordinal)] : [],
            Centre.IsRunBy(session.Division, db.Caller)
        );
    }
}
