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
        var people = await ListPeopleNearExpiry(today, ct);
        if (people.Count == 0)
            return InboxSlice.Empty;
        var due = (await terms.LoadHeld(people, today, ct))
            .SelectMany(his => his)
            .Where(held =>
                held is { Standing: QualificationStanding.Expiring } or { Standing: QualificationStanding.Expired, Row.Kind: QualificationKind.PostTraining }
            )
            .Select(ToInboxItem)
            .OrderBy(line => line.OfAnotherPost)
            .ThenBy(line => line.DueAt)
            .ToList();
        return new([.. due.Take(max)], due.Count);
    }

    // Every open page reloads the inbox at each change, so one query first finds whether anybody is near an expiry.
    private async Task<List<string>> ListPeopleNearExpiry(DateOnly today, CancellationToken ct)
    {
        var (me, keepsFiles, horizon) = (db.Caller.PersonId, db.Caller.May(Permission.KeepStaffFiles), today.AddDays(QualificationTerms.WarningDays));
        var trainingCutoff = horizon.AddYears(-law.YearsOn(today));
        var notWithdrawn = db.Qualifications.IgnoreQueryFilters().Where(q => q.WithdrawnFor == null);
        var trainings = notWithdrawn.Where(q => q.Kind == QualificationKind.PostTraining);
        var nearExpiryIds = await (keepsFiles ? notWithdrawn : notWithdrawn.Where(q => q.PersonId == me))
            .Where(q =>
                q.Kind == QualificationKind.PostTraining
                    ? q.ValidFrom <= trainingCutoff && !trainings.Any(later => later.PersonId == q.PersonId && later.ValidFrom > trainingCutoff)
                    : q.ValidUntil >= today && q.ValidUntil <= horizon
            )
            .Select(q => q.PersonId)
            .Distinct()
            .ToListAsync(ct);
        return keepsFiles && nearExpiryIds.Count > 0
            ? [.. (await personnel.ListPresent(ct)).Select(person => person.Id).Intersect(nearExpiryIds)]
            : nearExpiryIds;
    }

    private InboxItem ToInboxItem(HeldQualification qualification) =>
        new(
            Kind,
            qualification.Row.Id,
            $"{qualification.Row.PersonName} {qualification.Row.Title}",
            qualification.Row.Kind == QualificationKind.PostTraining ? "安排复训" : "重新认证",
            qualification.Row.Kind.InChinese(),
            BeijingTime.StartOf(qualification.LastDay!.Value.AddDays(1 - QualificationTerms.WarningDays)),
            BeijingTime.EndOf(qualification.LastDay.Value),
            qualification.Standing.InChinese(),
            $"/people/{qualification.Row.PersonId}#qualifications"
        )
        {
            Matter = $"{qualification.Row.Title}{qualification.Standing.InChinese()}",
            // Only the officer and the head of the officer's own team are responsible for this item.
            OfAnotherPost =
                !db.Caller.Is(qualification.Row.PersonId) && !(db.Caller.May(Permission.DispatchTasks) && qualification.Row.Division == db.Caller.DivisionCode),
        };
}
