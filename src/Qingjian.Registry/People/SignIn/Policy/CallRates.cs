using System.Collections.Concurrent;
using Qingjian.Registry.People.SignIn.Guessing;

namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>Enforces the policy's rate limits on users and anonymous callers. Each process counts for itself: the limits only reduce load, and nothing depends
/// on them.</summary>
internal sealed class CallRates(TimeProvider clock)
{
    // Signing in has limits of its own; suppliers and text gateways bring keys of their own.
    private static readonly PathString[] ExemptAnonymousPaths = ["/api/session", "/api/supply", "/api/messages/receipts"];

    private readonly Window minute = new(TimeSpan.FromMinutes(1)),
        hour = new(TimeSpan.FromHours(1));

    /// <summary>The refusal for a call over its rate limit; null for a call within it.</summary>
    public Refusal? CheckRate(HttpContext http, Caller caller, SignInPolicy policy)
    {
        var (path, now) = (http.Request.Path, clock.GetUtcNow());
        // One look at a map asks for dozens of tiles.
        if (path.StartsWithSegments("/api/base-maps") || (caller.Role is null && Array.Exists(ExemptAnonymousPaths, prefix => path.StartsWithSegments(prefix))))
            return null;
        // A bulk action counts as one call.
        if (InnerCalls.IsInner(http))
            return null;
        var callerKey = caller.Role is null ? Tallies.NormaliseAddress(caller.Address) : $"{caller.PersonId} {caller.PostId}";
        if (minute.CountCall(callerKey, caller.Role is null ? policy.CallsOfStrangers : policy.CallsPerMinute, now) is { } minuteWait)
            return RetryLater.Refuse(http, minuteWait, Refusal.Of("too-many", "一分钟内的请求过多，请稍后再试。"));
        var isExport = caller.Role is not null && path.Value!.TrimEnd('/').EndsWith("/export", StringComparison.OrdinalIgnoreCase);
        return isExport && hour.CountCall(callerKey, policy.ExportsPerHour, now) is { } hourWait
            ? RetryLater.Refuse(
                http,
                hourWait,
                Refusal.Of("too-many-exports", $"每小时最多导出{policy.ExportsPerHour}次，请在下一个整点后再试，或请安全管理员调整登录策略。")
            )
            : null;
    }

    private sealed class Window(TimeSpan length)
    {
        private readonly ConcurrentDictionary<string, int> calls = new();
        private long windowNumber;

        /// <summary>Counts a call and returns how long to wait if it exceeds the limit; otherwise null.</summary>
        public TimeSpan? CountCall(string callerKey, int max, DateTimeOffset now)
        {
            if (max == 0)
                return null;
            var (currentWindow, elapsedTicks) = Math.DivRem(now.UtcTicks, length.Ticks);
            if (Interlocked.Exchange(ref windowNumber, currentWindow) != currentWindow)
                calls.Clear();
            return calls.AddOrUpdate(callerKey, 1, (_, count) => count + 1) > max ? length - TimeSpan.FromTicks(elapsedTicks) : null;
        }
    }
}
