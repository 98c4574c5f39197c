using Qingjian.Platform.Access;

namespace Qingjian.Registry.Contract;

/// <summary>Whom coverage and shares of random checks are counted against.</summary>
public static class KeyFirms
{
    /// <summary>The 重点排污单位 that work today, by name.</summary>
    /// <param name="sources">Scoped to the caller.</param>
    /// <param name="division">Division code to narrow to; null for all.</param>
    /// <param name="stop">Cancels.</param>
    public static async Task<List<SourceEnterprise>> WorkingKeyUnits(this ISources sources, string? division, CancellationToken stop)
    {
        var (area, found) = (DivisionScope.Prefix(division ?? ""), new List<SourceEnterprise>());
        foreach (var ids in (await sources.KeyUnits(stop)).Chunk(2_000))
            found.AddRange((await sources.Enterprises(ids, stop)).Values);
        return
        [
            .. found
                .Where(firm => firm.State == EnterpriseState.Operating && firm.Division.StartsWith(area, StringComparison.Ordinal))
                .OrderBy(firm => firm.Name, StringComparer.Ordinal),
        ];
    }
}
