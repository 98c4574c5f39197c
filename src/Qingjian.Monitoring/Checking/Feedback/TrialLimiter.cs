using System.Threading.RateLimiting;

namespace Qingjian.Monitoring.Checking.Feedback;

/// <summary>A trial of thresholds keeps a core busy for many seconds, so one runs at a time and few wait. Each process counts for itself.</summary>
internal sealed class TrialLimiter : IDisposable
{
    public const int MaxWaiting = 3;

    private readonly ConcurrencyLimiter limiter = new(new() { PermitLimit = 1, QueueLimit = MaxWaiting });

    /// <summary>Waits for a slot; none is acquired where too many wait already.</summary>
    public ValueTask<RateLimitLease> Take(CancellationToken ct) => limiter.AcquireAsync(1, ct);

    public void Dispose() => limiter.Dispose();
}
