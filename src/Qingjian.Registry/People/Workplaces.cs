using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People;

/// <summary>Loads people's workplaces once per request, including those outside the caller's area, because officers of the city handle cases of a
/// county.</summary>
internal sealed class Workplaces(RegistryDb db) : IWorkplaces
{
    private Dictionary<string, Workplace>? cache;

    public async Task<IReadOnlyDictionary<string, Workplace>> LoadByPerson(CancellationToken ct) =>
        cache ??= await (
            from person in db.People.IgnoreQueryFilters()
            join unit in db.Organisations on person.OrganisationId equals unit.Id
            select new { person.Id, Place = new Workplace(unit.Id, unit.ShortName, unit.Division) }
        ).ToDictionaryAsync(each => each.Id, each => each.Place, ct);
}
