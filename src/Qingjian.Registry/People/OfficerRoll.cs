using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People;

/// <summary>持证: the people who may enforce, by the same rule that permits enforcement, except those who are lent out or overdue for post training.</summary>
internal sealed class OfficerRoll(RegistryDb db, IDivisions divisions, IAssignmentBars bars, IOptions<RegistryOptions> options) : IOfficerRoll
{
    public async Task<IReadOnlyList<Officer>> ListOnRoll(DateOnly day, CancellationToken ct)
    {
        var organisations = await db.Organisations.AsNoTracking().ToDictionaryAsync(o => o.Id, ct);
        var certificates = (await db.Certificates.AsNoTracking().ToListAsync(ct)).ToLookup(c => c.PersonId);
        var people = await db.People.AsNoTracking().Where(p => p.LeftOn == null || p.LeftOn >= day).OrderBy(p => p.Name).ThenBy(p => p.Id).ToListAsync(ct);
        var ids = people.ConvertAll(person => person.Id);
        var (untrained, secondments) = (await bars.ListUntrained(day, ids, ct), await bars.ListSecondments(day, ids, ct));
        people.RemoveAll(person => secondments[person.Id].Any(away => day <= away.To));
        return
        [
            .. people
                .Where(person => organisations.ContainsKey(person.OrganisationId) && !untrained.Contains(person.Id))
                .Select(ToCertifiedOfficer)
                .OfType<Officer>(),
        ];

        Officer? ToCertifiedOfficer(Person person)
        {
            var (ownCertificates, warningDays) = (certificates[person.Id], options.Value.CertificateWarningDays);
            foreach (var area in ownCertificates.Select(c => c.Area).Append(person.Division))
                if (
                    EnforcementStanding
                        .Decide(person, organisations[person.OrganisationId], ownCertificates, day, area, divisions.NameOf, warningDays)
                        .Try(out var officer, out _)
                )
                    return officer;
            return null;
        }
    }
}
