namespace Qingjian.Insight.Counting;

/// <summary>In whose name a report on an area goes out. The bureau above a county covers more than the county's figures, so it is never that one.</summary>
internal sealed class AreaOffices(IOfficers officers, IDivisions divisions)
{
    /// <summary>The bureau or branch of exactly that area; null where none is registered.</summary>
    public async Task<OrganisationCard?> Of(string division, CancellationToken ct)
    {
        foreach (var kind in (OrganisationKind[])[OrganisationKind.Bureau, OrganisationKind.Branch])
            if (await officers.OrganisationFor(division, kind, ct) is { } office && office.Division == division)
                return office;
        return null;
    }

    /// <summary>Its name, or else one that names the area.</summary>
    public async Task<string> NameOf(string division, CancellationToken ct) =>
        (await Of(division, ct))?.Name ?? $"{divisions.NameOf(division)}生态环境部门";
}
