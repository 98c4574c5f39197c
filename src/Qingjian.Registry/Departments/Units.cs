using Qingjian.Registry.Contract;
using Qingjian.Registry.People;

namespace Qingjian.Registry.Departments;

/// <summary>Puts the bureau's organisations and the outside departments into one book.</summary>
internal sealed class Units(RegistryDb db, IDivisions divisions) : IUnits
{
    public async Task<UnitBook> LoadBook(CancellationToken ct)
    {
        var organisations = await db.Organisations.IgnoreQueryFilters().AsNoTracking().Where(each => !each.Closed).OrderBy(each => each.Id).ToListAsync(ct);
        var rows = await db.Set<Department>().AsNoTracking().Where(each => each.State == DepartmentState.InUse).OrderBy(each => each.Id).ToListAsync(ct);
        var rowsByOrganisation = rows.ToLookup(each => each.OrganisationId);
        return new([
            .. organisations
                .OrderBy(each => each.Division, StringComparer.Ordinal)
                .ThenBy(each => each.Kind)
                .Select(each => new NamedUnit(
                    each.Id,
                    each.Name,
                    [.. ListOtherNames(each).Concat(rowsByOrganisation[each.Id].SelectMany(row => Department.SplitNames(row.OtherNames))).Distinct()],
                    DepartmentKind.Environment,
                    each.Division,
                    Own: true
                )
                {
                    PartOf = FindBranch(each, organisations)?.Name,
                }),
            .. rowsByOrganisation[null]
                .OrderBy(each => each.Area, StringComparer.Ordinal)
                .Select(each => new NamedUnit(each.Id, each.Name, Department.SplitNames(each.OtherNames), each.Kind, each.Area, Own: false)),
        ]);
    }

    // The branch above a team, or else the only one of its county.
    private static Organisation? FindBranch(Organisation unit, List<Organisation> all)
    {
        if (unit.Kind != OrganisationKind.Team)
            return null;
        var branches = all.FindAll(each => each.Kind == OrganisationKind.Branch && each.Division == unit.Division);
        return branches.Find(each => each.Id == unit.ParentId)
            ?? (branches.Count == 1 && !unit.Division.EndsWith("00", StringComparison.Ordinal) ? branches[0] : null);
    }

    // A branch is written with and without the 县 of its county.
    private string[] ListOtherNames(Organisation unit) =>
        unit.Kind == OrganisationKind.Branch && divisions.Find(unit.Division)?.Name is { Length: > 2 } county
            ? [unit.ShortName, $"{county}分局", $"{county[..^1]}分局", $"{county}生态环境分局", $"{county}生态环境局"]
            : [unit.ShortName];
}
