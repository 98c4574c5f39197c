using Qingjian.Platform.Core.Audit;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.People;

/// <summary>人员档案.</summary>
internal static class ShowPerson
{
    internal sealed record View(
        string Id,
        string Name,
        string OrganisationId,
        string Organisation,
        string JobTitle,
        string Phone,
        string Division,
        string DivisionName,
        DateOnly? LeftOn,
        long Version,
        string State,
        IReadOnlyList<CertificateView> Certificates,
        IReadOnlyList<AbsenceView> Absences,
        IReadOnlyList<Happening> History,
        LegalStanding? LegalStanding,
        string? LegalProof
    );

    internal sealed record CertificateView(
        string Id,
        string Number,
        string Issuer,
        string Area,
        string AreaName,
        DateOnly ValidFrom,
        DateOnly ValidTo,
        DateOnly? SuspendedFrom,
        DateOnly? SuspendedTo,
        DateOnly? RevokedOn,
        string State,
        int DaysLeft,
        long Version
    );

    internal sealed record AbsenceView(string Id, string Reason, DateOnly From, DateOnly Until);

    internal sealed record Happening(string Id, DateTimeOffset At, string Title, string Who, string? Reason);

    public static void Map(RouteGroupBuilder people) => people.MapGet("/{id}", Handle).Requires(Permission.ReadPeople).WithSummary("人员详情");

    private static async Task<Outcome<View>> Handle(
        [ById<RegistryDb>] Person person,
        RegistryDb db,
        Divisions divisions,
        IOptions<RegistryOptions> options,
        IAssignmentBars bars,
        CancellationToken ct
    )
    {
        var day = db.Today;
        var organisation = await db.Organisations.AsNoTracking().SingleOrDefaultAsync(o => o.Id == person.OrganisationId, ct);
        var certificates = await db.Certificates.AsNoTracking().Where(c => c.PersonId == person.Id).OrderByDescending(c => c.ValidTo).ToListAsync(ct);
        var absences = await db.Absences.AsNoTracking().Where(a => a.PersonId == person.Id).OrderByDescending(a => a.From).Take(50).ToListAsync(ct);
        var warningDays = options.Value.CertificateWarningDays;
        var untrained = (await bars.ListUntrained(day, [person.Id], ct)).Contains(person.Id);
        var history = await db.Set<AuditRow>()
            .AsNoTracking()
            .Where(r => r.ObjectType == "person" && r.ObjectId == person.Id && r.Result == "done")
            .OrderByDescending(r => r.Position)
            .Take(100)
            .ToListAsync(ct);
        return new View(
            person.Id,
            person.Name,
            person.OrganisationId,
            organisation?.Name ?? "其他单位",
            person.JobTitle,
            PersonalText.MaskPhone(person.Phone),
            person.Division,
            divisions.NameOf(person.Division),
            person.LeftOn,
            person.Version,
            CertificateWords.ApplyTrainingLapse(ListPeople.PickCertificate(certificates, day, warningDays).State, untrained),
            [
                .. certificates.Select(c => new CertificateView(
                    c.Id,
                    c.Number,
                    c.Issuer,
                    c.Area,
                    divisions.NameOf(c.Area),
                    c.ValidFrom,
                    c.ValidTo,
                    c.SuspendedFrom,
                    c.SuspendedTo,
                    c.RevokedOn,
                    CertificateWords.ApplyTrainingLapse(CertificateWords.ToKey(c.StateOn(day, warningDays)), untrained),
                    c.ValidTo.DayNumber - day.DayNumber,
                    c.Version
                )),
            ],
            [.. absences.Select(a => new AbsenceView(a.Id, a.Reason, a.From, a.Until))],
            [
                .. history.Select(r => new Happening(
                    r.Position.ToString(CultureInfo.InvariantCulture),
                    r.At,
                    r.Title,
                    r.PersonId == "system" ? "系统" : $"{r.PersonName}（{r.Post}）",
                    r.Reason
                )),
            ],
            person.LegalStanding,
            person.LegalProof
        );
    }
}
