using System.Collections.Concurrent;

namespace Qingjian.Platform.Core.Http;

/// <summary>Keeps answers for the public for a minute, so that it cannot load the house. Of those who ask at once, one works the answer out and the others wait
/// for it. Keys are kept for good: they must come from a list of the house.</summary>
/// <param name="clock">Tells the age of an answer.</param>
public sealed class MinuteCache<T>(TimeProvider clock)
{
    private static readonly TimeSpan Fresh = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<string, SemaphoreSlim> turns = new();
    private readonly ConcurrentDictionary<string, (DateTimeOffset At, T Answer)> kept = new();

    /// <summary>The only answer.</summary>
    public Task<T> Of(Func<Task<T>> work, CancellationToken ct) => Of("", work, ct);

    /// <summary>The answer under a key. Where the work fails or its caller leaves, the next one begins it anew.</summary>
    public async Task<T> Of(string key, Func<Task<T>> work, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(work);
        var mutex = turns.GetOrAdd(key, _ => new(1));
        await mutex.WaitAsync(ct);
        try
        {
            var now = clock.GetUtcNow();
            if (!kept.TryGetValue(key, out var known) || (now - known.At).Duration() >= Fresh)
                kept[key] = known = (now, await work());
            return known.Answer;
        }
        finally
        {
            mutex.Release();
        }
    }
}
