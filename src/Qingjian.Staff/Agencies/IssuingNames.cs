using Qingjian.Platform.Core.Law;

namespace Qingjian.Staff.Agencies;

/// <summary>What a branch may do in its own name, as <c>law/issuing-powers</c> says. A team or a station never acts in its own name, even where it is one unit
/// with the branch.</summary>
internal sealed class IssuingNames(IOptions<StorageOptions> storage)
{
    private readonly LawTable<Body> table = new(storage.Value, "issuing-powers");

    public IReadOnlyList<string> ListOwnPowers(OrganisationCard unit, DateOnly day) =>
        unit.Kind == OrganisationKind.Branch && table.On(day) is var version && version.From <= day ? version.Body.BranchPowers : [];

    private sealed record Body(IReadOnlyList<string> BranchPowers);
}
