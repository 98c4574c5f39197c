using System.Diagnostics;
using Qingjian.Tests.Fixtures;

namespace Qingjian.SystemTests.Running;

/// <summary>Waits for a condition, with a timeout that only a broken program reaches.</summary>
internal static class Patience
{
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(Campaign.Size(5, 30));

    /// <summary>Asks again and again until the answer is yes.</summary>
    /// <exception cref="TimeoutException">It did not come; <paramref name="what"/> and <paramref name="seen"/> say what was missing.</exception>
    public static async Task Until(Func<Task<bool>> there, string what, Func<string>? seen = null)
    {
        var since = Stopwatch.GetTimestamp();
        while (!await there())
        {
            if (Stopwatch.GetElapsedTime(since) > Limit)
                throw new TimeoutException($"Waited in vain: {what}. {seen?.Invoke()}");
            // Asking takes cores from the work that is waited for.
            await Task.Delay((int)Math.Clamp(Stopwatch.GetElapsedTime(since).TotalMilliseconds / 30, 50, 2_000));
        }
    }

    public static Task Until(Func<bool> there, string what, Func<string>? seen = null) => Until(() => Task.FromResult(there()), what, seen);
}
