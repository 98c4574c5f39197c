using System.Net;
using System.Threading.RateLimiting;

namespace Qingjian.Platform.Core.Http;

/// <summary>Throttles whoever floods an open endpoint. Each process counts for itself: the limit only reduces load, nothing depends on it.</summary>
public static class RateLimits
{
    /// <summary>Answers 429 beyond so many calls an hour from one address.</summary>
    /// <param name="endpoint">Endpoint.</param>
    /// <param name="times">Calls an hour.</param>
    /// <param name="message">The message for the caller, in Chinese.</param>
    public static RouteHandlerBuilder LimitPerHour(this RouteHandlerBuilder endpoint, int times, string message)
    {
        var limiter = PartitionedRateLimiter.Create<HttpContext, IPAddress>(http =>
            RateLimitPartition.GetSlidingWindowLimiter(http.Connection.RemoteIpAddress ?? IPAddress.None, _ => new()
                {
                    PermitLimit = times,
                    Window = TimeSpan.FromHours(1),
                    SegmentsPerWindow = 6,
                })
        );
        return endpoint.AddEndpointFilter(
            async (context, next) =>
            {
                using var lease = limiter.AttemptAcquire(context.HttpContext);
                return lease.IsAcquired ? await next(context) : Refusal.Of("too-many", message).WithStatus(429).ToProblem();
            }
        );
    }
}
