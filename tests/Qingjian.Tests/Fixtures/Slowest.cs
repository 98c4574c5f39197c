using System.Diagnostics;

namespace Qingjian.Tests.Fixtures;

/// <summary>The longest that one of many inputs took. It is told and never judged.</summary>
/// <param name="tries">How often one that would be the longest runs; its best time counts, since compiler, collector and neighbours are not its own.</param>
internal sealed class Slowest(int tries)
{
    public TimeSpan Time { get; private set; }

    /// <param name="began">Timestamp before the run that has just ended.</param>
    /// <param name="again">Runs the same input.</param>
    public void Note(long began, Action again)
    {
        var best = Stopwatch.GetElapsedTime(began);
        for (var tried = 1; tried < tries && best > Time; tried++)
        {
            began = Stopwatch.GetTimestamp();
            again();
            best = TimeSpan.FromTicks(Math.Min(best.Ticks, Stopwatch.GetElapsedTime(began).Ticks));
        }
        Time = best > Time ? best : Time;
    }
}
