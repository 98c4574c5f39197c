using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Home;

/// <inheritdoc cref="IHome"/>
internal sealed class HomeQuestions(RegistryDb db, IDivisions divisions) : IHome, IInstallationArea
{
    public async Task<string?> Division(CancellationToken ct)
    {
        if (await db.Set<HomeChoice>().Select(choice => choice.Code).SingleOrDefaultAsync(ct) is { } chosen)
            return chosen;
        var seats = await Open.Where(o => o.Kind == OrganisationKind.Bureau).Select(o => o.Division).Distinct().ToListAsync(ct);
        return seats.Count == 0
            ? null
            : divisions.Upward(seats[0]).FirstOrDefault(one => one.CanBeHome() && seats.TrueForAll(seat => DivisionPaths.Holds(one.Code, seat)))?.Code;
    }

    public async Task<string?> BureauName(CancellationToken ct)
    {
        if (await Division(ct) is not { } home)
            return null;
        var upward = divisions.Upward(home).Select(one => one.Code).ToList();
        var found = await Open.Where(o =>
                upward.Contains(o.Division) && (o.Kind == OrganisationKind.Bureau || (o.Kind == OrganisationKind.Branch && o.Division == home))
            )
            .ToListAsync(ct);
        return found.OrderBy(o => upward.IndexOf(o.Division)).ThenBy(o => o.Kind).ThenBy(o => o.Id, StringComparer.Ordinal).FirstOrDefault()?.Name;
    }

    public async Task<Refusal?> NotCovered(string what, string who, CancellationToken ct)
    {
        if (await Division(ct) is not { } whole || DivisionPaths.Holds(db.Caller.DivisionCode, whole))
            return null;
        var name = divisions.NameOf(whole);
        return Refusal.Of("beyond-area", $"{what}对整个{name}生效，超出了您的管辖范围。请交给管辖整个{name}的{who}。");
    }

    private IQueryable<People.Organisation> Open => db.Organisations.IgnoreQueryFilters().AsNoTracking().Where(o => !o.Closed);
}
