using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Whether the gateway can store packets, and so answer them.</summary>
internal sealed class GatewayCheck(GatewayHealth health) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken ct = default) =>
        Task.FromResult(health.IsDegraded ? HealthCheckResult.Unhealthy() : HealthCheckResult.Healthy());
}
