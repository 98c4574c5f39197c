using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.People;

/// <summary>Answers other modules' queries about people.</summary>
internal sealed class OfficerQuestions(RegistryDb db, SignInDb signIn, IDivisions divisions, IAssignmentBars bars, IOptions<RegistryOptions> options)
    : IOfficers
{
    private const string BarredCode = "officer-barred";

    public async Task<Outcome<Officer>> MayEnforceAt(string personId, DateTimeOffset instant, string division, CancellationToken ct)
    {
        if (await QueryVisible(db.People, division).SingleOrDefaultAsync(p => p.Id == personId, ct) is not { } person)
            return Refusal.Of("officer-unknown", "未找到该执法人员，或其不在您的管辖范围内，请重新选择。");
        var organisation = await QueryVisible(db.Organisations, division).SingleAsync(o => o.Id == person.OrganisationId, ct);
        var certificates = await QueryVisible(db.Certificates, division).Where(c => c.PersonId == personId).ToListAsync(ct);
        return EnforcementStanding.Decide(
            person,
            organisation,
            certificates,
            BeijingTime.DayOf(instant),
            division,
            divisions.NameOf,
            options.Value.CertificateWarningDays
        );
    }

    public async Task<IReadOnlyList<Officer>> ListQualified(string division, DateTimeOffset instant, CancellationToken ct)
    {
        var found = new List<Officer>();
        foreach (var (_, standing) in await LoadStandings(division, instant, ct))
            if (standing.Try(out var officer, out _))
                found.Add(officer);
        return found;
    }

    public async Task<IReadOnlyList<UnfitPerson>> ListUnqualified(string division, DateTimeOffset instant, CancellationToken ct)
    {
        var unfit = new List<UnfitPerson>();
        foreach (var (person, standing) in await LoadStandings(division, instant, ct))
            if (!standing.Try(out _, out var why))
                unfit.Add(new(person.Id, person.Name, why.Message) { Barred = why.Code == BarredCode });
        return unfit;
    }

    // Everybody on post that day, ordered by name, each as an officer for the division or with the reason why not.
    private async Task<List<(Person Person, Outcome<Officer> Standing)>> LoadStandings(string division, DateTimeOffset instant, CancellationToken ct)
    {
        var day = BeijingTime.DayOf(instant);
        var absentIds = await QueryVisible(db.Absences, division).Where(a => a.From <= day && a.Until >= day).Select(a => a.PersonId).ToHashSetAsync(ct);
        // A person whose accounts are all disabled would never see an assigned task.
        var disabledIds = await signIn
            .Accounts.Where(a => a.Disabled && !signIn.Accounts.Any(other => other.PersonId == a.PersonId && !other.Disabled))
            .Select(a => a.PersonId)
            .ToHashSetAsync(ct);
        var postlessIds = await signIn
            .Posts.Where(p => !signIn.Posts.Any(other => other.PersonId == p.PersonId && (other.Until == null || other.Until >= day)))
            .Select(p => p.PersonId)
            .ToHashSetAsync(ct);
        var people = await QueryVisible(db.People, division).Where(p => p.LeftOn == null || p.LeftOn >= day).OrderBy(p => p.Name).ToListAsync(ct);
        var organisations = await QueryVisible(db.Organisations, division).ToDictionaryAsync(o => o.Id, ct);
        var certificates = (await QueryVisible(db.Certificates, division).ToListAsync(ct)).ToLookup(c => c.PersonId);
        List<(Person Person, Outcome<Officer> Standing)> all =
        [
            .. from person in people
            where organisations.ContainsKey(person.OrganisationId)
            select (
                person,
                absentIds.Contains(person.Id) ? Refusal.Of("officer-away", $"{person.Name}当日不在岗。")
                : disabledIds.Contains(person.Id) ? Refusal.Of("officer-disabled", $"{person.Name}的账号已停用。")
                : postlessIds.Contains(person.Id) ? Refusal.Of("officer-postless", $"{person.Name}的岗位已经全部结束。")
                : EnforcementStanding.Decide(
                    person,
                    organisations[person.OrganisationId],
                    certificates[person.Id],
                    day,
                    division,
                    divisions.NameOf,
                    options.Value.CertificateWarningDays
                )
            ),
        ];
        var barReasons = await bars.FindBars(day, [.. all.Where(each => each.Standing.Try(out _, out _)).Select(each => each.Person.Id)], ct);
        return all.ConvertAll(each => barReasons.TryGetValue(each.Person.Id, out var why) ? each with { Standing = Refusal.Of(BarredCode, why) } : each);
    }

    public async Task<PersonCard?> FindPerson(string personId, CancellationToken ct)
    {
        if (await db.People.IgnoreQueryFilters().AsNoTracking().SingleOrDefaultAsync(p => p.Id == personId, ct) is not { } person)
            return null;
        var organisation = await db.Organisations.IgnoreQueryFilters().AsNoTracking().SingleAsync(o => o.Id == person.OrganisationId, ct);
        return new(person.Id, person.Name, ToCard(organisation), person.JobTitle)
        {
            LegalStanding = person.LegalStanding,
            LegalProof = person.LegalProof,
            LeftOn = person.LeftOn,
        };
    }

    public Task<string?> PhoneOf(string personId, CancellationToken ct) =>
        db.People.IgnoreQueryFilters().Where(p => p.Id == personId).Select(p => p.Phone).SingleOrDefaultAsync<string?>(ct);

    // Lifts the area filter for a caller whose area includes the division, so that officers of the county and of the higher agencies are all found.
    private IQueryable<T> QueryVisible<T>(IQueryable<T> rows, string division)
        where T : class => (division.StartsWith(db.Caller.Division, StringComparison.Ordinal) ? rows.IgnoreQueryFilters() : rows).AsNoTracking();

    // Ignores the area filter: organisations appear in papers and on public pages, so which bureau covers a place is not secret.
    public async Task<OrganisationCard?> FindOrganisation(string organisationId, CancellationToken ct) =>
        await db.Organisations.IgnoreQueryFilters().AsNoTracking().SingleOrDefaultAsync(o => o.Id == organisationId, ct) is { } found ? ToCard(found) : null;

    public async Task<IReadOnlyList<OrganisationCard>> ListBureaux(CancellationToken ct) =>
        [
            .. (
                await db.Organisations.AsNoTracking().Where(o => o.Kind == OrganisationKind.Bureau && !o.Closed).OrderBy(o => o.Division).ToListAsync(ct)
            ).Select(ToCard),
        ];

    public async Task<IReadOnlyList<OrganisationCard>> ListAgencies(CancellationToken ct) =>
        (
            await db
                .Organisations.IgnoreQueryFilters()
                .AsNoTracking()
                .Where(o => !o.Closed && (o.Kind == OrganisationKind.Bureau || o.Kind == OrganisationKind.Branch))
                .OrderBy(o => o.Division)
                .ToListAsync(ct)
        ).ConvertAll(ToCard);

    public async Task<IReadOnlyList<EntrustedBody>> ListEntrusted(DateOnly day, CancellationToken ct)
    {
        var all = await db.Organisations.IgnoreQueryFilters().AsNoTracking().Where(o => !o.Closed).ToListAsync(ct);
        return
        [
            .. from unit in all.OrderBy(o => o.Division, StringComparer.Ordinal).ThenBy(o => o.Name, StringComparer.Ordinal)
            where unit.Entrustment?.HoldsOn(day) == true
            join agency in all on unit.ParentId equals agency.Id
            select new EntrustedBody(agency.Name, unit.Name, unit.Entrustment!),
        ];
    }

    public async Task<IReadOnlyList<PersonCard>> ListColleagues(string division, CancellationToken ct)
    {
        var (city, today) = (division[..4], db.Today);
        var found = await (
            from person in db.People.IgnoreQueryFilters().AsNoTracking()
            join unit in db.Organisations on person.OrganisationId equals unit.Id
            where unit.Division.StartsWith(city) && (person.LeftOn == null || person.LeftOn >= today)
            orderby unit.Division, unit.Name, person.Name
            select new { person, unit }
        ).ToListAsync(ct);
        return found.ConvertAll(each => new PersonCard(each.person.Id, each.person.Name, ToCard(each.unit), each.person.JobTitle));
    }

    public async Task<OrganisationCard?> FindCovering(string division, OrganisationKind kind, CancellationToken ct)
    {
        var all = await db.Organisations.IgnoreQueryFilters().AsNoTracking().Where(o => o.Kind == kind && !o.Closed).ToListAsync(ct);
        return all.Where(o => division.StartsWith(DivisionScope.Prefix(o.Division), StringComparison.Ordinal))
            .OrderByDescending(o => DivisionScope.Prefix(o.Division).Length)
            .ThenBy(o => o.Name, StringComparer.Ordinal)
            .Select(ToCard)
            .FirstOrDefault();
    }

    internal static OrganisationCard ToCard(Organisation o) =>
        new(o.Id, o.Name, o.ShortName, o.Kind, o.Division, o.DocumentPrefix, o.Address, o.Phone)
        {
            ReviewBody = o.ReviewBody,
            Court = o.Court,
            Bank = o.Bank,
            CreditCode = o.CreditCode,
        };
}
