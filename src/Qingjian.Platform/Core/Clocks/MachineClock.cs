using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Qingjian.Platform.Core.Clocks;

/// <summary>Watches the clock of this machine. A wrong one refuses the data of loggers, breaks the signatures of robots and falsifies every deadline. Others
/// say what time it is: the servers that messages go to, the database, the loggers, and the kernel, which knows whether a time server sets it.</summary>
public sealed class MachineClock(TimeProvider clock, Func<bool>? synchronized = null)
{
    /// <summary>A witness is believed for so long.</summary>
    private static readonly TimeSpan Remembered = TimeSpan.FromHours(12);

    private readonly ConcurrentDictionary<string, (DateTimeOffset At, TimeSpan Off)> _witnesses = new();
    private readonly Func<bool> _synchronized = synchronized ?? SetByTimeServer;

    /// <summary>Differences up to this are no fault.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);

    /// <summary>Somebody says what time it is.</summary>
    /// <param name="witness">Chinese name, as people are told it.</param>
    /// <param name="time">The present moment by its clock.</param>
    public void Hear(string witness, DateTimeOffset time)
    {
        var now = clock.GetUtcNow();
        _witnesses[witness] = (now, time - now);
    }

    /// <summary>A witness that has no more to say.</summary>
    public void Forget(string witness) => _witnesses.TryRemove(witness, out _);

    /// <summary>Who says that this clock is wrong, and by how much; null while it counts as right. One that a time server sets, or that as many witnesses
    /// confirm as deny, is right.</summary>
    public Doubt? Doubted()
    {
        var now = clock.GetUtcNow();
        var heard = _witnesses.Where(witness => now - witness.Value.At < Remembered).ToList();
        var against = heard.Where(witness => witness.Value.Off.Duration() > Limit).OrderBy(witness => witness.Value.Off).ToList();
        if (against.Count * 2 <= heard.Count || _synchronized())
            return null;
        var middle = against[against.Count / 2].Value;
        return new([.. against.Select(witness => witness.Key)], -middle.Off, middle.At);
    }

    /// <param name="Witnesses">Who says so.</param>
    /// <param name="Ahead">How far this clock is ahead; negative when behind.</param>
    /// <param name="Since">When it was last heard.</param>
    public sealed record Doubt(IReadOnlyList<string> Witnesses, TimeSpan Ahead, DateTimeOffset Since)
    {
        /// <summary>Chinese, for people.</summary>
        public override string ToString() =>
            $"本机时钟可能{(Ahead > TimeSpan.Zero ? "快" : "慢")}了{Words(Ahead.Duration())}（{string.Join("、", Witnesses)}的时间与本机不同）";
    }

    internal static string Words(TimeSpan off) =>
        off.TotalDays >= 2 ? $"{off.TotalDays:0}天"
        : off.TotalHours >= 2 ? $"{off.TotalHours:0}小时"
        : off.TotalMinutes >= 1 ? $"{off.TotalMinutes:0}分钟"
        : $"{off.TotalSeconds:0}秒";

    // The call only reads while the first field, the settings to change, is nought. 5 means that nothing sets the clock.
    private static bool SetByTimeServer()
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
