using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Qingjian.Platform.Core.Clocks;

/// <summary>Watches the clock of this machine. A wrong clock makes the program refuse the data of loggers, breaks the signatures of robots and falsifies every
/// deadline. The witnesses of the time are the servers that messages go to, the database and the loggers; the kernel knows whether a time server sets the
/// clock.</summary>
public sealed class MachineClock(TimeProvider clock, Func<bool>? synchronized = null)
{
    /// <summary>How long the time reported by a witness is taken into account.</summary>
    private static readonly TimeSpan WitnessLifetime = TimeSpan.FromHours(12);

    private readonly ConcurrentDictionary<string, (DateTimeOffset At, TimeSpan Off)> _witnesses = new();
    private readonly Func<bool> _synchronized = synchronized ?? IsSetByTimeServer;

    /// <summary>Differences up to this are no fault.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(1);

    /// <summary>Records the time that a witness reports.</summary>
    /// <param name="witness">The witness's Chinese name, as shown to people.</param>
    /// <param name="time">The present moment by its clock.</param>
    public void RecordWitness(string witness, DateTimeOffset time)
    {
        var now = clock.GetUtcNow();
        _witnesses[witness] = (now, time - now);
    }

    /// <summary>Removes a witness that no longer reports the time.</summary>
    public void Forget(string witness) => _witnesses.TryRemove(witness, out _);

    /// <summary>Returns which witnesses say that this clock is wrong, and by how much; null while it counts as right. The clock is right if a time server sets
    /// it, or if at least as many witnesses confirm it as contradict it.</summary>
    public Doubt? FindDoubt()
    {
        var now = clock.GetUtcNow();
        var recentWitnesses = _witnesses.Where(witness => now - witness.Value.At < WitnessLifetime).ToList();
        var disagreeing = recentWitnesses.Where(witness => witness.Value.Off.Duration() > Tolerance).OrderBy(witness => witness.Value.Off).ToList();
        if (disagreeing.Count * 2 <= recentWitnesses.Count || _synchronized())
            return null;
        var median = disagreeing[disagreeing.Count / 2].Value;
        return new([.. disagreeing.Select(witness => witness.Key)], -median.Off, median.At);
    }

    /// <param name="Witnesses">Who says so.</param>
    /// <param name="Ahead">How far this clock is ahead; negative when behind.</param>
    /// <param name="Since">When it was last heard.</param>
    public sealed record Doubt(IReadOnlyList<string> Witnesses, TimeSpan Ahead, DateTimeOffset Since)
    {
        /// <summary>Chinese, for people.</summary>
        public override string ToString() =>
            $"本机时钟可能{(Ahead > TimeSpan.Zero ? "快" : "慢")}了{FormatDuration(Ahead.Duration())}（{string.Join("、", Witnesses)}的时间与本机不同）";
    }

    internal static string FormatDuration(TimeSpan off) =>
        off.TotalDays >= 2 ? $"{off.TotalDays:0}天"
        : off.TotalHours >= 2 ? $"{off.TotalHours:0}小时"
        : off.TotalMinutes >= 1 ? $"{off.TotalMinutes:0}分钟"
        : $"{off.TotalSeconds:0}秒";

    // The call only reads as long as the first field, the settings to change, is zero. The result 5 means that nothing sets the clock.
    private static bool IsSetByTimeServer()
    {
        if (!OperatingSystem.IsLinux())
            return false;
        try
        {
            const int unset = 5;
            return AdjustTime(new byte[512]) is >= 0 and < unset;
        }
        catch (EntryPointNotFoundException)
        {
            return false;
        }
    }

    [DllImport("libc", EntryPoint = "adjtimex")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int AdjustTime([In, Out] byte[] settings);
}
