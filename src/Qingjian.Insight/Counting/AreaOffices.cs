namespace Qingjian.Insight.Counting;

/// <summary>Finds the office in whose name a report on an area is issued. This is never the bureau above a county, which covers more than the county's
/// figures.</summary>
internal sealed class AreaOffices(IOfficers officers, IDivisions divisions)
{
    /// <summary>The bureau or branch of exactly that area; null where none is registered.</summary>
    public async Task<OrganisationCard?> FindOffice(string division, CancellationToken ct)
    {
        foreach (var kind in (OrganisationKind[])[OrganisationKind.Bureau, OrganisationKind.Branch])
            if (await officers.FindCovering(division, kind, ct) is { } office && office.Division == division)
                return office;
        return null;
    }

    /// <summary>The office's name, or, if none is registered, a generic name based on the area.</summary>
    public async Task<string> FindOfficeName(string division, CancellationToken ct) =>
        (await FindOffice(division, ct))?.Name ?? $"{divisions.NameOf(division)}生态环境部门";
}
