namespace Qingjian.Host.Demo;

/// <summary>The time of a demo city while its last weeks are played. It can only be moved forward, and once it has reached the real time it stays there.
/// Only the command <c>demo</c> makes one, and only the simulator that it started moves it.</summary>
internal sealed class DemoClock : TimeProvider
{
    // The longest matter takes 35 working days, and the Spring Festival may lie among them.
    private static readonly TimeSpan Past = TimeSpan.FromDays(70);

    // The matters are written for the Code.
    private static readonly DateTimeOffset Earliest = BeijingTime.StartOf(new(2026, 8, 15));

    private readonly TimeProvider real;
    private long behind = Past.Ticks;

    private DemoClock(TimeProvider real) => this.real = real;

    public TimeSpan Behind => new(Volatile.Read(ref behind));

    public DateTimeOffset Present => real.GetUtcNow();

    /// <summary>Null wherever anything may be stored already, and where no demo city is made.</summary>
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
