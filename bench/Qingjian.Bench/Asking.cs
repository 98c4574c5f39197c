using System.Diagnostics;

namespace Qingjian.Bench;

/// <summary>Times one question to a house, asked again and again.</summary>
internal static class Asking
{
    /// <summary>Calls that count, after one that does not.</summary>
    public const int Times = 40;

    /// <summary>Prints the median and the 95th percentile beside the goal, in milliseconds.</summary>
    public static async Task Say<T>(string what, int? goal, Func<Task<T>> call)
    {
        await call();
        var taken = new List<double>();
        for (var time = 0; time < Times; time++)
        {
            var watch = Stopwatch.StartNew();
            await call();
            taken.Add(watch.Elapsed.TotalMilliseconds);
        }
        taken.Sort();
        Console.WriteLine(
            FormattableString.Invariant(
                $"{what}: p50 {taken[Times / 2]:0} ms, p95 {taken[Times * 95 / 100]:0} ms{(goal is { } most ? $" (goal {most} ms)" : "")}"
            )
        );
    }
}
