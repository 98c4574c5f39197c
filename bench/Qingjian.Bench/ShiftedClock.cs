using Qingjian.Platform.Core.Clocks;

namespace Qingjian.Bench;

/// <summary>Goes as fast as the real clock, some hours behind it: so that hours of a load end one after the other while minutes pass.</summary>
/// <param name="earlier">The time from which <see cref="Behind"/> counts is so much before the real one.</param>
internal sealed class ShiftedClock(TimeSpan earlier = default) : TimeProvider, ISimulatedClock
{
    private long behind,
        standing;

    public bool IsSimulated => true;

    /// <summary>How far behind the real clock it is.</summary>
    public TimeSpan Behind
    {
        get => TimeSpan.FromTicks(Interlocked.Read(ref behind));
        set => Interlocked.Exchange(ref behind, value.Ticks);
    }

    /// <summary>Stops it at a moment, until it is given the next.</summary>
    public void StandAt(DateTimeOffset moment) => Interlocked.Exchange(ref standing, moment.UtcTicks);

    public override DateTimeOffset GetUtcNow() =>
        Interlocked.Read(ref standing) is > 0 and var ticks ? new(ticks, TimeSpan.Zero) : base.GetUtcNow() - earlier - Behind;
}
