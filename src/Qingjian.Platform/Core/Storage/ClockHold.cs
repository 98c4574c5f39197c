namespace Qingjian.Platform.Core.Storage;

/// <summary>Decides whether this program may act on its clock. It compares the clock with the last trusted time plus what a monotonic timer has counted since,
/// so a jump counts from the instant at which it happens. While the clock is held, jobs, deletions, numbering and the steps of people wait.</summary>
public sealed class ClockHold(TimeProvider clock)
{
    /// <summary>A machine may be off or asleep for this long, from the eve of the Spring Festival to the Lantern Festival.</summary>
    public static readonly TimeSpan MaxAhead = TimeSpan.FromDays(16);

    /// <summary>No pause explains a step back, but a step up to this size counts as a clock correction.</summary>
    public static readonly TimeSpan MaxBack = TimeSpan.FromHours(1);

    private static readonly AsyncLocal<ClockHold?> CurrentWatcher = new();
    private volatile ClockReading? lastTrusted;

    private sealed record ClockReading(DateTimeOffset Time, long Timer);

    /// <summary>The jump that nobody has confirmed; null while the clock is trusted.</summary>
    public ClockJump? Jump => lastTrusted is { } last ? DetectJump(last, new(clock.GetUtcNow(), clock.GetTimestamp())) : null;

    /// <summary>Whether there is such a jump.</summary>
    public bool IsHeld => Jump is not null;

    internal bool HasBegun => lastTrusted is not null;

    /// <summary>Refuses the request while the clock is held.</summary>
    /// <exception cref="ClockHeldException">The clock is held.</exception>
    public void ThrowIfHeld()
    {
        if (IsHeld)
            throw new ClockHeldException();
    }

    /// <summary>Until the calling method ends, a jump also stops the work that it has begun: no module reads the time or commits any more.</summary>
    internal void WatchThisWork() => CurrentWatcher.Value = this;

    /// <exception cref="ClockHeldException">The running work is watched, and the clock is held.</exception>
    internal static void ThrowIfWorkHeld() => CurrentWatcher.Value?.ThrowIfHeld();

    /// <summary>Compares the clock with this time from now on.</summary>
    internal void Expect(DateTimeOffset time) => lastTrusted = new(time, clock.GetTimestamp());

    /// <summary>Trusts the present time unless the clock is held.</summary>
    /// <returns>The time to store: the present one, or the expected one while the clock is held.</returns>
    internal DateTimeOffset AdvanceTrustedTime()
    {
        var now = new ClockReading(clock.GetUtcNow(), clock.GetTimestamp());
        if (lastTrusted is { } last && DetectJump(last, now) is { } jump)
            return jump.Expected;
        lastTrusted = now;
        return now.Time;
    }

    private ClockJump? DetectJump(ClockReading last, ClockReading now)
    {
        var expected = last.Time + clock.GetElapsedTime(last.Timer, now.Timer);
        return now.Time - expected > MaxAhead || expected - now.Time > MaxBack ? new(expected, now.Time) : null;
    }
}

/// <summary>A difference between the clock and the stored time that a holiday cannot explain.</summary>
/// <param name="Expected">The earliest possible time according to the stored time.</param>
/// <param name="Shown">What the clock shows.</param>
public sealed record ClockJump(DateTimeOffset Expected, DateTimeOffset Shown);

/// <summary>Something would be numbered or dated by a clock that is held. The message is for people.</summary>
public sealed class ClockHeldException() : Exception("服务器的日期可能有误，本次操作未保存。请联系系统管理员确认日期或校正服务器时钟，之后再提交。");
