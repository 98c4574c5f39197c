using Microsoft.EntityFrameworkCore;

namespace Qingjian.Registry.Stations;

/// <summary>Stations fall into 256 shares by the last two signs of their enterprise's id. The store sums each share up, so a program finds what any node has
/// written without fetching the others or opening their passwords.</summary>
internal static class StationShares
{
    /// <summary>Versions only grow, and bindings carry none: every act that touches one also writes its monitor.</summary>
    internal sealed record Stamp(string Share, string Table, int Rows, long Versions);

    public static string Of(string enterpriseId) => enterpriseId[Math.Max(0, enterpriseId.Length - 2)..];

    public static IQueryable<Sources.Monitor> In(this IQueryable<Sources.Monitor> monitors, IReadOnlyList<string> shares) =>
        monitors.Where(m => shares.Contains(m.EnterpriseId!.Substring(m.EnterpriseId.Length - 2)));

    // Few sources have a logger.
    public static async Task<HashSet<Stamp>> Stamps(RegistryDb db, CancellationToken stop) =>
        [
            .. await db.Monitors.GroupBy(m => m.EnterpriseId!.Substring(m.EnterpriseId.Length - 2), m => m.Version).Summed("monitor", stop),
            .. await db
                .Outlets.Where(o => db.Bindings.Select(b => b.OutletId).Contains(o.Id))
                .GroupBy(o => o.EnterpriseId!.Substring(o.EnterpriseId.Length - 2), o => o.Version)
                .Summed("outlet", stop),
            .. await db
                .Enterprises.Where(e => db.Monitors.Select(m => m.EnterpriseId).Contains(e.Id))
                .GroupBy(e => e.Id.Substring(e.Id.Length - 2), e => e.Version)
                .Summed("enterprise", stop),
        ];

    private static Task<List<Stamp>> Summed(this IQueryable<IGrouping<string, long>> shares, string table, CancellationToken stop) =>
        shares.Select(share => new Stamp(share.Key, table, share.Count(), share.Sum())).ToListAsync(stop);
}
