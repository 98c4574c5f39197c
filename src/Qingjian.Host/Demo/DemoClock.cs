namespace Qingjian.Host.Demo;

/// <summary>The clock of a demo city while its recent weeks are simulated. It only moves forward, and once it has reached the real time it follows that. Only
/// the command <c>demo</c> creates this clock, and only that command's simulator advances it.</summary>
internal sealed class DemoClock : TimeProvider
{
    // The first matter begins 36 working days back, which may span the Spring Festival.
    private static readonly TimeSpan ReplayPeriod = TimeSpan.FromDays(70);

    // The matters are written for the Code.
    private static readonly DateTimeOffset Earliest = BeijingTime.StartOf(new(2026, 8, 15));

    private readonly TimeProvider realClock;
    private long ticksBehind = ReplayPeriod.Ticks;

    private DemoClock(TimeProvider realClock) => this.realClock = realClock;

    public TimeSpan Behind => new(Volatile.Read(ref ticksBehind));

    public DateTimeOffset Present => realClock.GetUtcNow();

    /// <summary>Returns null if data may already be stored, or if the demo is not enabled.</summary>
    public static DemoClock? ForFirstStart(IConfiguration settings, TimeProvider realClock) =>
        settings.GetValue<bool>("Demo:Enabled")
        && settings.GetSection("Storage").Get<StorageOptions>() is { Kind: StorageKind.Embedded, Folder: var folder }
        && !(Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any())
        && realClock.GetUtcNow() - ReplayPeriod >= Earliest
            ? new(realClock)
            : null;

    public override DateTimeOffset GetUtcNow() => Present - Behind;

    public void MoveTo(DateTimeOffset time) => Volatile.Write(ref ticksBehind, Math.Clamp((Present - time).Ticks, 0, ticksBehind));
}
