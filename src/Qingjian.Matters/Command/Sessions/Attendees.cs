namespace Qingjian.Matters.Command.Sessions;

/// <summary>Who can take part in a session of the caller's, and who can be given one of its decisions.</summary>
internal sealed class Attendees(MattersDb db, IOfficers officers, IPostHolders holders)
{
    private const int MaxAttendees = 100;

    /// <param name="Post">Division code of the post whose inbox would receive a decision; null for somebody who would never see it.</param>
    internal sealed record Choice(string PersonId, string Name, string Unit, string? Post);

    public async Task<List<Choice>> ListChoices(CancellationToken ct)
    {
        var posts = await holders.ListHolders(ResolutionStateMachine.OwnerPermission, ct);
        var people = await officers.ListColleagues(db.Caller.DivisionCode, ct);
        return [.. people.Select(each => new Choice(each.PersonId, each.Name, each.Organisation.ShortName, posts.GetValueOrDefault(each.PersonId)))];
    }

    /// <summary>Writes who took part besides the chair.</summary>
    public async Task<Refusal?> SetAttendees(JointSession session, IReadOnlyList<string> people, string? others, CancellationToken ct)
    {
        var wanted = people.Where(id => id != session.ChairId).ToHashSet();
        var found = (await ListChoices(ct)).FindAll(each => wanted.Contains(each.PersonId));
        if (found.Count < wanted.Count || found.Count > MaxAttendees)
            return Refusal.OfField("session-people", "people", $"请从名单中选择参加人员，最多{MaxAttendees}人。");
        session.Others = UserInput.Text(others) is { Length: > 0 } typed ? typed : null;
        if (found.Count == 0 && session.Others is null)
            return Refusal.OfField("session-people", "people", "会商须至少两方参加，请选择参加人员，或填写其他单位的人员。");
        session.Attendees = found.ConvertAll(each => new Attendee(each.PersonId, each.Name, each.Unit));
        session.UpdateGuests();
        return null;
    }

    /// <summary>Returns the person who is to carry out a decision by a day, or a refusal that says why he cannot.</summary>
    public async Task<Outcome<Choice>> ValidateOwner(string personId, DateOnly dueOn, CancellationToken ct)
    {
        if (dueOn < db.Today)
            return Refusal.OfField("resolution-due", "dueOn", "完成期限已过，请改正。");
        if ((await ListChoices(ct)).Find(each => each.PersonId == personId) is not { Post: not null } owner)
            return Refusal.OfField("resolution-owner", "ownerId", "负责人须是本单位能登录办理的人员，请另选一人。");
        return owner;
    }
}
