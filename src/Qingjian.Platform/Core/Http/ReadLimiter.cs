using System.Threading.RateLimiting;

namespace Qingjian.Platform.Core.Http;

/// <summary>Lets only a few questions to the interface be worked on at once, so that packets and acts find a thread and a connection however many people read.
/// What pages ask by themselves shares fewer turns still. Each process counts for itself: this spares the house, nothing depends on it.</summary>
internal sealed class ReadLimiter : IDisposable
{
    private readonly ConcurrencyLimiter asked,
        unasked;

    public ReadLimiter(int cores)
    {
        // After an act dozens of pages ask at once. Half of the cores stay free for people.
        (asked, unasked) = (AtOnce(2 * cores), AtOnce(Math.Max(1, cores / 2)));
        // A query of SQLite holds its thread, and the pool adds but two threads a second to its least number.
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, 4 * cores + 12), ports);

        static ConcurrencyLimiter AtOnce(int max) => new(new() { PermitLimit = max, QueueLimit = int.MaxValue });
    }

    /// <summary>A turn ends after so long, and its question goes on beside the next: nobody waits for an export.</summary>
    internal TimeSpan Longest { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The same of what pages ask by themselves, so that one slow question does not keep a colleague's change from every page.</summary>
    internal TimeSpan LongestUnasked { get; init; } = TimeSpan.FromMilliseconds(100);

    public async Task Take(HttpContext http, RequestDelegate next)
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
        var (turns, longest) = http.Request.Headers.ContainsKey(AutomaticRefresh.Header) ? (unasked, LongestUnasked) : (asked, Longest);
        using var turn = await turns.AcquireAsync(1, http.RequestAborted);
        // It goes behind the people who are waiting, but keeps none of their turns.
        if (turns == unasked)
            (await asked.AcquireAsync(1, http.RequestAborted)).Dispose();
        await using var over = new Timer(_ => turn.Dispose(), null, longest, Timeout.InfiniteTimeSpan);
        await next(http);
    }

    public void Dispose()
    {
        asked.Dispose();
        unasked.Dispose();
    }
}
