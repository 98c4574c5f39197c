using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People;

/// <summary>Papers go out in the name of the bureau that covers the place.</summary>
internal sealed class Agencies(IOfficers officers) : IAgencies
{
    public async Task<Agency?> FindForDivision(string division, CancellationToken ct) =>
        (await officers.FindCovering(division, OrganisationKind.Bureau, ct))?.AsAgency();
}
