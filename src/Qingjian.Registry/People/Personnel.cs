using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People;

/// <summary>Tells the Staff module who works where.</summary>
internal sealed class Personnel(RegistryDb db) : IPersonnel
{
    private DateOnly Today => db.Today;

    public async Task<IReadOnlyList<Employee>> ListPresent(CancellationToken ct)
    {
        var today = Today;
        return await LoadEmployees(db.People.Where(p => p.LeftOn == null || p.LeftOn >= today), ct);
    }

    public async Task<Employee?> Find(string personId, CancellationToken ct) =>
        (await LoadEmployees(db.People.Where(p => p.Id == personId), ct)).SingleOrDefault();

    public async Task<IReadOnlyList<Employer>> ListEmployers(CancellationToken ct) =>
        (await db.Organisations.AsNoTracking().Where(o => !o.Closed).OrderBy(o => o.Division).ThenBy(o => o.Name).ToListAsync(ct)).ConvertAll(o => new Employer(
            OfficerQuestions.ToCard(o),
            o.ParentId
        ));

    public async Task<IReadOnlyList<CertificateHolder>> ListHolders(IReadOnlyCollection<string> personIds, CancellationToken ct)
    {
        var (ids, today) = (personIds.ToList(), Today);
        var organisationIds = db.People.Where(p => EF.Parameter(ids).Contains(p.Id)).Select(p => p.OrganisationId);
        var certificateRows = await (
            from person in db.People.IgnoreQueryFilters()
            join certificate in db.Certificates on person.Id equals certificate.PersonId
            where organisationIds.Contains(person.OrganisationId)
            select new
            {
                person.Id,
                person.OrganisationId,
                person.LeftOn,
                certificate.ValidFrom,
                certificate.ValidTo,
            }
        ).ToListAsync(ct);
        return
        [
            .. from each in certificateRows
            group each by (each.Id, each.OrganisationId, each.LeftOn) into ofPerson
            let present = !(ofPerson.Key.LeftOn < today) && ofPerson.Any(one => one.ValidTo >= today)
            select new CertificateHolder(ofPerson.Key.Id, ofPerson.Key.OrganisationId, ofPerson.Min(one => one.ValidFrom), present),
        ];
    }

    private async Task<List<Employee>> LoadEmployees(IQueryable<Person> people, CancellationToken ct)
    {
        var found = await (
            from person in people
            join unit in db.Organisations on person.OrganisationId equals unit.Id
            orderby person.Name, person.Id
            select new
            {
                person.Id,
                person.Name,
                person.Division,
                person.OrganisationId,
                unit.ShortName,
                person.LeftOn,
            }
        ).ToListAsync(ct);
        var certificates = await db.Certificates.AsNoTracking().Where(c => people.Any(p => p.Id == c.PersonId)).ToListAsync(ct);
        var certifiedIds = certificates.Where(c => c.StateOn(Today, 0) == CertificateState.Valid).Select(c => c.PersonId).ToHashSet();
        return found.ConvertAll(p => new Employee(p.Id, p.Name, p.Division, p.OrganisationId, p.ShortName, certifiedIds.Contains(p.Id), p.LeftOn < Today));
    }
}
