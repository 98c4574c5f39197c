using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Staff.Qualifying;

/// <summary>Reminds an officer, and whoever maintains the officer's file, before a qualification expires. For post training the reminder continues after
/// expiry, until the training is repeated.</summary>
internal sealed class QualificationInbox(StaffDb db, IPersonnel personnel, QualificationTerms terms, PostTrainingLaw law) : IInboxSource
{
    private const string Kind = "资格";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.ReadPeople))
            return InboxSlice.Empty;
        var today = db.Today;
        var people = await Concerned(today, ct);
        if (people.Count == 0)
            return InboxSlice.Empty;
        var due = (await terms.Of(people, today, ct))
            .SelectMany(his => his)
            .Where(held =>
                held is { Standing: QualificationStanding.Expiring } or { Standing: QualificationStanding.Expired, Row.Kind: QualificationKind.PostTraining }
            )
            .Select(Line)
            .OrderBy(line => line.OfAnotherPost)
            .ThenBy(line => line.DueAt)
            .ToList();
        return new([.. due.Take(max)], due.Count);
    }

    // Every open page reloads the inbox at each change, so one query first finds whether anybody is near an expiry.
    private async Task<List<string>> Concerned(DateOnly today, CancellationToken ct)
    {
        var (me, keeps, horizon) = (db.Caller.PersonId, db.Caller.May(Permission.KeepStaffFiles), today.AddDays(QualificationTerms.Ahead));
        var old = horizon.AddYears(-law.YearsOn(today));
        var standing = db.Qualifications.IgnoreQueryFilters().Where(q => q.WithdrawnFor == null);
        var trainings = standing.Where(q => q.Kind == QualificationKind.PostTraining);
        var near = await (keeps ? standing : standing.Where(q => q.PersonId == me))
            .Where(q =>
                q.Kind == QualificationKind.PostTraining
                    ? q.ValidFrom <= old && !trainings.Any(later => later.PersonId == q.PersonId && later.ValidFrom > old)
                    : q.ValidUntil >= today && q.ValidUntil <= horizon
            )
            .Select(q => q.PersonId)
            .Distinct()
            .ToListAsync(ct);
        return keeps && near.Count > 0 ? [.. (await personnel.Present(ct)).Select(person => person.Id).Intersect(near)] : near;
    }

    private InboxItem Line(HeldQualification held) =>
        new(
            Kind,
            held.Row.Id,
            $"{held.Row.PersonName} {held.Row.Title}",
            held.Row.Kind == QualificationKind.PostTraining ? "安排复训" : "重新认证",
            held.Row.Kind.InChinese(),
            BeijingTime.StartOf(held.LastDay!.Value.AddDays(1 - QualificationTerms.Ahead)),
            BeijingTime.EndOf(held.LastDay.Value),
            held.Standing.InChinese(),
            $"/people/{held.Row.PersonId}#qualifications"
        )
        {
            Matter = $"{held.Row.Title}{held.Standing.InChinese()}",
            // Only the officer and the head of the officer's own team are responsible for this item.
            OfAnotherPost = !db.Caller.Is(held.Row.PersonId) && !(db.Caller.May(Permission.DispatchTasks) && held.Row.Division == db.Caller.DivisionCode),
        };
}
