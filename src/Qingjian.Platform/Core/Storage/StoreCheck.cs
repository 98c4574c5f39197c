using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Whether the database of business data responds.</summary>
internal sealed class StoreCheck(MainDatabase database) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken ct = default)
    {
        await using var connection = await database.Open(ct);
        await using var ask = connection.CreateCommand();
        ask.CommandText = "SELECT count(*) FROM platform_migration";
        await ask.ExecuteScalarAsync(ct);
        return HealthCheckResult.Healthy();
    }
}
