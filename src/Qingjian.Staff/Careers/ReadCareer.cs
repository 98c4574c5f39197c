using Qingjian.Staff.Careers.Exemptions;
using Qingjian.Staff.Careers.Mentors;

namespace Qingjian.Staff.Careers;

/// <summary>What the page of a person shows of his career.</summary>
internal static class ReadCareer
{
    internal sealed record Facts(
        StaffTenure Tenure,
        StaffWork Work,
        Schooling? Schooling,
        MajorField? MajorField,
        string Major,
        int? FrontLineYear,
        long Version
    );

    /// <param name="Days">The days of a secondment, up to today.</param>
    internal sealed record Note(string Id, CareerNoteKind Kind, string Title, string Detail, DateOnly FirstDay, DateOnly? LastDay, bool Lasts, int? Days);

    /// <param name="File">Null while nobody has filled it in.</param>
    /// <param name="SeesPrivate">Whether the notes include insurance and check-ups.</param>
    /// <param name="Exemptions">The person's exemptions that the caller may see.</param>
    internal sealed record View(
        Facts? File,
        bool SeesPrivate,
        IReadOnlyList<Note> Notes,
        IReadOnlyList<ListMentorings.Row> Mentorings,
        IReadOnlyList<ListExemptions.Row> Exemptions
    );

    /// <param name="PersonId">Null for a caller who is not on the roll of his post's area.</param>
    internal sealed record Own(string? PersonId);

    public static async Task<Ok<Own>> GetOwnPersonId(StaffDb db, IPersonnel personnel, CancellationToken ct) =>
        TypedResults.Ok(new Own((await personnel.Find(db.Caller.PersonId, ct))?.Id));

    public static async Task<Outcome<View>> Handle(string id, StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        if (await personnel.Find(id, ct) is null)
            return Refusal.NotFound;
        var (today, seesPrivate) = (db.Today, db.Caller.Is(id) || db.Caller.May(Permission.KeepStaffFiles));
        var notes = await db.CareerNotes.AsNoTracking().Where(n => n.PersonId == id).OrderByDescending(n => n.FirstDay).ThenBy(n => n.Id).ToListAsync(ct);
        return new View(
            await db
                .StaffFiles.Where(f => f.Id == id)
                .Select(f => new Facts(f.Tenure, f.Work, f.Schooling, f.MajorField, f.Major, f.FrontLineYear, f.Version))
                .SingleOrDefaultAsync(ct),
            seesPrivate,
            [
                .. notes
                    .Where(n => seesPrivate || !n.IsPrivate)
                    .Select(n => new Note(n.Id, n.Kind, n.Title, n.Detail, n.FirstDay, n.LastDay, n.Lasts, n.IsSecondment ? n.CountDaysUntil(today) : null)),
            ],
            await db
                .Mentorings.Where(m => m.MentorId == id || m.LearnerId == id)
                .OrderByDescending(m => m.BegunAt)
                .Select(ListMentorings.Definition.View)
                .ToListAsync(ct),
            await db.Exemptions.Where(e => e.PersonId == id).OrderByDescending(e => e.AppliedAt).Select(ListExemptions.Definition.View).ToListAsync(ct)
        );
    }
}
