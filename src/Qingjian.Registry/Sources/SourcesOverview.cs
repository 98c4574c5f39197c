using Qingjian.Platform.Core.Overview;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>How many sources the area has.</summary>
internal sealed class SourcesOverview(RegistryDb db) : IOverviewSource
{
    public int Order => 20;

    public async Task<IReadOnlyList<OverviewCard>> Read(string area, CancellationToken ct)
    {
        var enterprises = await db
            .Enterprises.AsNoTracking()
            .Where(e => e.Division.StartsWith(area))
            .GroupBy(e => e.State)
            .Select(g => new { g.Key, Count = g.Count() })
            .ToListAsync(ct);
        var all = enterprises.Sum(e => e.Count);
        var running = enterprises.Where(e => e.Key == EnterpriseState.Operating).Sum(e => e.Count);
        return
        [
            new("sources", "源", "登记企业", all, "家", "登记在册的企业，含停产的", "/sources", Permission.ReadSources),
            new("sources-operating", "源", "在产企业", running, "家", "登记为在产的企业", "/sources?state=operating", Permission.ReadSources),
        ];
    }
}
