using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Http;

namespace Qingjian.Platform.Edge;

/// <summary>Lets only a few questions to the interface be worked on at once, so that packets and acts find a thread and a connection however many people read.
/// What pages ask by themselves shares fewer turns still. Each process counts for itself: this spares the house, nothing depends on it.</summary>
internal sealed class ReadingTurns : IDisposable
{
    private readonly ConcurrencyLimiter asked,
        unasked;

    public ReadingTurns(int cores)
    {
        // With a single turn, one slow question would keep a colleague's change from every page.
        (asked, unasked) = (AtOnce(2 * cores), AtOnce(Math.Max(2, cores)));
        // A query of SQLite holds its thread, and the pool adds but two threads a second to its least number.
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, 4 * cores + 12), ports);

        static ConcurrencyLimiter AtOnce(int most) => new(new() { PermitLimit = most, QueueLimit = int.MaxValue });
    }

    /// <summary>A turn ends after so long, and its question goes on beside the next: nobody waits for an export.</summary>
    internal TimeSpan Longest { get; init; } = TimeSpan.FromSeconds(1);

    public async Task Take(HttpContext http, RequestDelegate next)
    {
        if (
            !HttpMethods.IsGet(http.Request.Method)
            || !http.Request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase)
            || http.GetEndpoint()?.Metadata.GetMetadata<OutOfTurnAttribute>() is not null
        )
        {
            await next(http);
            return;
        }
        var turns = http.Request.Headers.ContainsKey(Unasked.Header) ? unasked : asked;
        using var turn = await turns.AcquireAsync(1, http.RequestAborted);
        await using var over = new Timer(_ => turn.Dispose(), null, Longest, Timeout.InfiniteTimeSpan);
        await next(http);
    }

    public void Dispose()
    {
        asked.Dispose();
        unasked.Dispose();
    }
}
