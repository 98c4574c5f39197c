using Qingjian.Platform.Core.Clocks;

namespace Qingjian.Tests.Fixtures;

/// <summary>A clock that tests set: 90 statutory days pass in a second. Timers still run in real time.</summary>
public sealed class SettableClock(DateTimeOffset start) : TimeProvider, ISimulatedClock
{
    private long ticks = start.UtcTicks;

    /// <summary>Set it to false before a start to have the program take it for the clock of its machine, and hold it after a jump.</summary>
    public bool IsSimulated { get; set; } = true;

    public override DateTimeOffset GetUtcNow() => new(Interlocked.Read(ref ticks), TimeSpan.Zero);

    public void Set(DateTimeOffset now) => Interlocked.Exchange(ref ticks, now.UtcTicks);

    public void Advance(TimeSpan by) => Interlocked.Add(ref ticks, by.Ticks);

    /// <summary>A Beijing wall-clock time.</summary>
    public void SetBeijing(int year, int month, int day, int hour = 9, int minute = 0) =>
        Set(new DateTimeOffset(year, month, day, hour, minute, 0, TimeSpan.FromHours(8)));
}
