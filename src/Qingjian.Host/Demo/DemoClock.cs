namespace Qingjian.Host.Demo;

/// <summary>The clock of a demo city while its recent weeks are simulated. It only moves forward, and once it has reached the real time it follows that. Only
/// the command <c>demo</c> creates this clock, and only that command's simulator advances it.</summary>
internal sealed class DemoClock : TimeProvider
{
    // The longest matter takes 35 working days, which may span the Spring Festival.
    private static readonly TimeSpan Past = TimeSpan.FromDays(70);

    // The matters are written for the Code.
    private static readonly DateTimeOffset Earliest = BeijingTime.StartOf(new(2026, 8, 15));

    private readonly TimeProvider real;
    private long behind = Past.Ticks;

    private DemoClock(TimeProvider real) => this.real = real;

    public TimeSpan Behind => new(Volatile.Read(ref behind));

    public DateTimeOffset Present => real.GetUtcNow();

    /// <summary>Returns null if data may already be stored, or if the demo is not enabled.</summary>
    public static DemoClock? ForFirstStart(IConfiguration settings, TimeProvider real) =>
        settings.GetValue<bool>("Demo:Enabled")
        && settings.GetSection("Storage").Get<StorageOptions>() is { Kind: StorageKind.Embedded, Folder: var folder }
        && !(Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any())
        && real.GetUtcNow() - Past >= Earliest
            ? new(real)
            : null;

    public override DateTimeOffset GetUtcNow() => Present - Behind;

    public void MoveTo(DateTimeOffset time) => Volatile.Write(ref behind, Math.Clamp((Present - time).Ticks, 0, behind));
}
