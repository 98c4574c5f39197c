using Qingjian.Staff.Qualifying;

namespace Qingjian.Staff.Careers;

/// <summary>Bars from assignments anybody whose post training is overdue or who is lent to another unit. A person with no training on record needs one once the
/// first certificate is as old as a training may be, or at once where most certificate holders of the unit have theirs on record. A unit that has not begun to
/// enter trainings can therefore keep working.</summary>
internal sealed class AssignmentBars(StaffDb db, IPersonnel personnel, QualificationTerms terms, PostTrainingLaw law) : IAssignmentBars
{
    private const string EntryHint = "如已参加，请在“在编在岗”中打开本人，登记岗位培训的取得日期";

    public async Task<IReadOnlyDictionary<string, string>> FindBars(DateOnly day, IReadOnlyCollection<string> personIds, CancellationToken ct)
    {
        var reasons = new Dictionary<string, string>();
        foreach (var (person, last) in await ListOverdue(day, personIds, ct))
            if (last is { } trained)
                reasons[person] = $"最近一次岗位培训在{BeijingTime.InChinese(trained)}，已超过{law.YearsOn(day)}年";
            else
                reasons[person] = $"没有{law.YearsOn(day)}年内的岗位培训记录（{EntryHint}）";
        var lent = await db.CareerNotes.AsNoTracking().SecondedOn(day).Where(note => note.Kind == CareerNoteKind.Lent).ToListAsync(ct);
        foreach (var note in lent.IntersectBy(personIds, note => note.PersonId))
            reasons[note.PersonId] = $"当日借调在{note.Title}";
        return reasons;
    }

    public async Task<IReadOnlySet<string>> ListUntrained(DateOnly day, IReadOnlyCollection<string> personIds, CancellationToken ct) =>
        (await ListOverdue(day, personIds, ct)).Select(each => each.PersonId).ToHashSet();

    public async Task<ILookup<string, (DateOnly From, DateOnly To)>> ListLapses(DateOnly until, IReadOnlyCollection<string> personIds, CancellationToken ct)
    {
        var (demands, qualifications) = (await LoadTrainingDemands(until, personIds, ct), await terms.LoadHeld(personIds, until, ct));
        var gaps =
            from demand in demands
            let trained = qualifications[demand.PersonId]
                .Where(held => held.Row is { Kind: QualificationKind.PostTraining, WithdrawnFor: null })
                .Select(held => held.Row.ValidFrom)
                .Order()
                .ToList()
            from lapse in trained.Zip(trained.Skip(1).Append(until.AddDays(1)), (one, next) =>
                (From: law.GetLastValidDay(one, until).AddDays(1), To: next.AddDays(-1))
            )
            let first = lapse.From > demand.From ? lapse.From : demand.From
            where first <= lapse.To
            select (Person: demand.PersonId, Days: (From: first, lapse.To));
        var neverTrained = demands.Where(each => !each.Recorded).Select(each => (Person: each.PersonId, Days: (each.From, To: until)));
        return gaps.Concat(neverTrained).ToLookup(each => each.Person, each => each.Days);
    }

    public async Task<ILookup<string, (DateOnly From, DateOnly To)>> ListSecondments(
        DateOnly until,
        IReadOnlyCollection<string> personIds,
        CancellationToken ct
    )
    {
        var requestedIds = personIds.ToHashSet();
        var notes = await db.CareerNotes.AsNoTracking().Where(note => note.Kind == CareerNoteKind.Lent && note.FirstDay <= until).ToListAsync(ct);
        return notes
            .Where(note => requestedIds.Contains(note.PersonId))
            .ToLookup(note => note.PersonId, note => (From: note.FirstDay, To: note.LastDay ?? until));
    }

    // The overdue people, each with the day of the last training, if any. A person whose only training is on a later day is not judged for earlier days.
    private async Task<IEnumerable<(string PersonId, DateOnly? Last)>> ListOverdue(DateOnly day, IReadOnlyCollection<string> personIds, CancellationToken ct)
    {
        var qualifications = await terms.LoadHeld(personIds, day, ct);
        return from demand in await LoadTrainingDemands(day, personIds, ct)
            let last = QualificationTerms.FindPostTraining(qualifications[demand.PersonId])
            where !demand.Recorded || last?.Standing == QualificationStanding.Expired
            select (demand.PersonId, last?.Row.ValidFrom);
    }

    private async Task<List<Demand>> LoadTrainingDemands(DateOnly day, IReadOnlyCollection<string> personIds, CancellationToken ct)
    {
        var (holders, requestedIds, today) = (await personnel.ListHolders(personIds, ct), personIds.ToHashSet(), db.Today);
        var ids = holders.Select(holder => holder.Id).ToList();
        var trained = await db
            .Qualifications.IgnoreQueryFilters()
            .Where(q => q.Kind == QualificationKind.PostTraining && q.WithdrawnFor == null && EF.Parameter(ids).Contains(q.PersonId))
            .Select(q => q.PersonId)
            .ToHashSetAsync(ct);
        var units = holders.Where(holder => holder.Present).ToLookup(holder => holder.OrganisationId, holder => holder.Id);
        return
        [
            .. from holder in holders
            where requestedIds.Contains(holder.Id)
            let unit = units[holder.OrganisationId]
            let mostRecorded = unit.Count(id => id != holder.Id && trained.Contains(id)) * 2 > unit.Count()
            let firstOverdueDay = law.GetLastValidDay(holder.Since, day).AddDays(1)
            let first = (mostRecorded || trained.Contains(holder.Id)) && today < firstOverdueDay ? today : firstOverdueDay
            where first <= day
            select new Demand(holder.Id, first, trained.Contains(holder.Id)),
        ];
    }

    /// <summary>The day from which a person needs a valid training, and whether the person has any on record.</summary>
    private sealed record Demand(string PersonId, DateOnly From, bool Recorded);
}
