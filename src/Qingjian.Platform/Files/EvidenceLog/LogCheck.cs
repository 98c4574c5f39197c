using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Whether the evidence log accepts entries. A broken log stops nobody's work: its entries wait in the database until a person has
/// investigated.</summary>
internal sealed class LogCheck(LocalEvidenceLog evidenceLog) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken ct = default) =>
        Task.FromResult(evidenceLog.State == LogState.Open ? HealthCheckResult.Healthy() : HealthCheckResult.Degraded());
}
