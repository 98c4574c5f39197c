namespace Qingjian.Registry.Stations;

/// <summary>Stations are divided into 256 shares by the last two characters of their enterprise's id. The database sums up each share, so a program detects
/// what any node has written without fetching the other shares or decrypting their passwords.</summary>
internal static class StationShares
{
    /// <summary>The share of a monitor or an outlet in SQL.</summary>
    public const string ShareSql = "substr(enterprise_id, length(enterprise_id) - 1)";

    // Sums only outlets and enterprises that have a logger, which few sources do.
    private const string StampsSql = $"""
        SELECT {ShareSql}, 'monitor', count(*), CAST(sum(version) AS BIGINT) FROM registry_monitor GROUP BY 1
        UNION ALL
        SELECT {ShareSql}, 'outlet', count(*), CAST(sum(version) AS BIGINT) FROM registry_outlet
        WHERE id IN (SELECT outlet_id FROM registry_binding) GROUP BY 1
        UNION ALL
        SELECT substr(id, length(id) - 1), 'enterprise', count(*), CAST(sum(version) AS BIGINT) FROM registry_enterprise
        WHERE id IN (SELECT enterprise_id FROM registry_monitor) GROUP BY 1
        """;

    /// <summary>Versions only grow, and bindings carry none: every action that touches a binding also writes its monitor.</summary>
    internal sealed record Stamp(string Share, string Table, long Rows, long Versions);

    public static string GetShare(string enterpriseId) => enterpriseId[Math.Max(0, enterpriseId.Length - 2)..];

    public static async Task<HashSet<Stamp>> LoadStamps(MainDatabase database, CancellationToken ct) =>
        [.. await database.Rows(StampsSql, row => new Stamp(row.GetString(0), row.GetString(1), row.GetInt64(2), row.GetInt64(3)), ct)];
}
