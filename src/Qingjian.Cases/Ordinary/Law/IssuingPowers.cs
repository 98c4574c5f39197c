using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>What a branch (派出机构) may do in its own name, according to <c>law/issuing-powers</c>. Exceeding these powers is a fatal defect.</summary>
internal sealed class IssuingPowers(IOptions<StorageOptions> storage)
{
    internal sealed record Powers(IReadOnlyList<string> BranchPowers);

    private readonly LawTable<Powers> table = new(storage.Value, "issuing-powers");

    /// <summary>Whether a branch may impose penalties on a Beijing day.</summary>
    public bool BranchMayPunish(DateOnly day) => table.On(day) is var version && version.From <= day && version.Body.BranchPowers.Contains("行政处罚");
}
