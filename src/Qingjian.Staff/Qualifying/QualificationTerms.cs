using Qingjian.Platform.Core.Law;

namespace Qingjian.Staff.Qualifying;

internal enum QualificationStanding
{
    [Label("有效", Tone.Good)]
    Valid,

    [Label("即将到期", Tone.Near)]
    Expiring,

    [Label("已过期", Tone.Bad)]
    Expired,

    /// <summary>At or near its end, and another qualification for the same subject is valid longer.</summary>
    [Label("已接续", Tone.Paused)]
    Renewed,

    [Label("已撤销", Tone.Paused)]
    Withdrawn,
}

/// <summary>A qualification on a day.</summary>
/// <param name="LastDay">Null where it has no end.</param>
internal sealed record HeldQualification(Qualification Row, DateOnly? LastDay, QualificationStanding Standing)
{
    public bool Counts => Standing is not (QualificationStanding.Renewed or QualificationStanding.Withdrawn);
}

/// <summary>How often post training has to be taken, as <c>law/post-training</c> says.</summary>
internal sealed class PostTrainingLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<Body> tables = new(storage.Value, "post-training");

    public int YearsOn(DateOnly day) => tables.On(day).Body.EveryYears;

    /// <summary>The last day on which a person trained on the first day may be dispatched, under the law in force on the second day.</summary>
    public DateOnly GetLastValidDay(DateOnly trainedOn, DateOnly lawDay) => trainedOn.AddYears(YearsOn(lawDay));

    private sealed record Body(int EveryYears);
}

/// <summary>Calculates how long qualifications are valid.</summary>
internal sealed class QualificationTerms(StaffDb db, PostTrainingLaw law)
{
    /// <summary>How many days before an expiry the warnings begin; a default of this program.</summary>
    public const int WarningDays = 90;

    /// <summary>The qualifications that these people had earned by a day, by person. The area filter is ignored because qualifications follow a person who
    /// moves, so the caller must have checked that the people are visible.</summary>
    public async Task<ILookup<string, HeldQualification>> LoadHeld(IReadOnlyCollection<string> personIds, DateOnly day, CancellationToken ct)
    {
        var ids = personIds.ToList();
        var rows = await db
            .Qualifications.IgnoreQueryFilters()
            .AsNoTracking()
            .Where(q => EF.Parameter(ids).Contains(q.PersonId) && q.ValidFrom <= day)
            .OrderByDescending(q => q.ValidFrom)
            .ThenBy(q => q.Id)
            .ToListAsync(ct);
        return rows.GroupBy(q => (q.PersonId, q.Kind, Subject: q.Kind == QualificationKind.Skill ? q.Title : q.DeviceKind))
            .SelectMany(sameSubject => AssessStandings([.. sameSubject], day))
            .ToLookup(held => held.Row.PersonId);
    }

    /// <summary>The post training that counts; null where none is on record.</summary>
    public static HeldQualification? FindPostTraining(IEnumerable<HeldQualification> qualifications) =>
        qualifications.Where(held => held is { Counts: true, Row.Kind: QualificationKind.PostTraining }).MaxBy(held => held.LastDay);

    private IEnumerable<HeldQualification> AssessStandings(List<Qualification> sameSubject, DateOnly day)
    {
        var longest = sameSubject.Where(q => q.WithdrawnFor is null).MaxBy(q => LastDay(q) ?? DateOnly.MaxValue);
        return sameSubject.Select(q => new HeldQualification(q, LastDay(q), GetStanding(q)));

        DateOnly? LastDay(Qualification q) => q.Kind == QualificationKind.PostTraining ? law.GetLastValidDay(q.ValidFrom, day) : q.ValidUntil;

        QualificationStanding GetStanding(Qualification q) =>
            q.WithdrawnFor is not null ? QualificationStanding.Withdrawn
            : LastDay(q) is not { } last || last.DayNumber - day.DayNumber >= WarningDays ? QualificationStanding.Valid
            : q != longest ? QualificationStanding.Renewed
            : last < day ? QualificationStanding.Expired
            : QualificationStanding.Expiring;
    }
}
