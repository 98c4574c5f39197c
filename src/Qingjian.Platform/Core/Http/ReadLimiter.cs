using System.Threading.RateLimiting;

namespace Qingjian.Platform.Core.Http;

/// <summary>Lets only a few read requests to the API run at once, so that packets and actions find a thread and a connection however many people read. Requests
/// that pages send automatically share fewer slots still. Each process counts for itself: the limit only reduces load, nothing depends on it.</summary>
internal sealed class ReadLimiter : IDisposable
{
    private readonly ConcurrencyLimiter userSlots,
        refreshSlots;

    public ReadLimiter(int cores)
    {
        // After an action dozens of pages send requests at once. Half of the cores stay free for people.
        (userSlots, refreshSlots) = (CreateLimiter(2 * cores), CreateLimiter(Math.Max(1, cores / 2)));
        // A SQLite query blocks its thread, and above its minimum size the pool adds only two threads a second.
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, 4 * cores + 12), ports);

        static ConcurrencyLimiter CreateLimiter(int max) => new(new() { PermitLimit = max, QueueLimit = int.MaxValue });
    }

    /// <summary>A slot is released after this time, and its request goes on alongside the next: nobody waits for an export.</summary>
    internal TimeSpan Longest { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How long an automatic refresh holds its slot. It is short, so that one slow query does not delay a colleague's change on every page.</summary>
    internal TimeSpan LongestUnasked { get; init; } = TimeSpan.FromMilliseconds(100);

    public async Task RunInSlot(HttpContext http, RequestDelegate next)
    {
        if (
            !HttpMethods.IsGet(http.Request.Method)
            || !http.Request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase)
            || http.GetEndpoint()?.Metadata.GetMetadata<NoReadLimitAttribute>() is not null
        )
        {
            await next(http);
            return;
        }
        var (slots, maxHold) = http.Request.Headers.ContainsKey(AutomaticRefresh.Header) ? (refreshSlots, LongestUnasked) : (userSlots, Longest);
        using var slot = await slots.AcquireAsync(1, http.RequestAborted);
        // An automatic refresh queues behind the people who are waiting, but holds none of their slots.
        if (slots == refreshSlots)
            (await userSlots.AcquireAsync(1, http.RequestAborted)).Dispose();
        await using var releaseTimer = new Timer(_ => slot.Dispose(), null, maxHold, Timeout.InfiniteTimeSpan);
        await next(http);
    }

    public void Dispose()
    {
        userSlots.Dispose();
        refreshSlots.Dispose();
    }
}
