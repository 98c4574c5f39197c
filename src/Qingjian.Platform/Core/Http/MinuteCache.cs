using System.Collections.Concurrent;

namespace Qingjian.Platform.Core.Http;

/// <summary>Caches answers for the public for a minute, so that the public cannot overload the server. Of simultaneous requests, one computes the answer and
/// the others wait for it. Keys are never evicted: they must come from a list that the program controls.</summary>
/// <param name="clock">Tells the age of an answer.</param>
public sealed class MinuteCache<T>(TimeProvider clock)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<string, SemaphoreSlim> mutexes = new();
    private readonly ConcurrentDictionary<string, (DateTimeOffset At, T Answer)> answers = new();

    /// <summary>Returns the answer of a cache that needs no keys.</summary>
    public Task<T> GetOrCompute(Func<Task<T>> work, CancellationToken ct) => GetOrCompute("", work, ct);

    /// <summary>Returns the answer for a key. If the work fails or its caller cancels, the next caller starts it again.</summary>
    public async Task<T> GetOrCompute(string key, Func<Task<T>> work, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(work);
        var mutex = mutexes.GetOrAdd(key, _ => new(1));
        await mutex.WaitAsync(ct);
        try
        {
            var now = clock.GetUtcNow();
            if (!answers.TryGetValue(key, out var entry) || (now - entry.At).Duration() >= MaxAge)
                answers[key] = entry = (now, await work());
            return entry.Answer;
        }
        finally
        {
            mutex.Release();
        }
    }
}
