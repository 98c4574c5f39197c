using Qingjian.Platform.Core.Storage;
using static Qingjian.Platform.Operations.Health.HealthLevel;

namespace Qingjian.Platform.Operations.Health;

/// <summary>How full the disk of the data folder is, and how long it will last.</summary>
internal static class DiskRoom
{
    public static readonly TimeSpan TrendWindow = TimeSpan.FromHours(1);
    private static readonly TimeSpan Soon = TimeSpan.FromDays(1);
    private const int Stretches = 3,
        TightPercent = 80,
        AlarmPercent = 85,
        FullPercent = 95;

    /// <param name="beats">The beats of the observed period, oldest first.</param>
    /// <param name="reserve">What uploads, exports and backups leave free.</param>
    public static HealthPart BuildPart(long free, long used, IReadOnlyList<Beat> beats, long reserve = 0)
    {
        var percent = (int)(100 * used / Math.Max(1, used + free));
        var hours = HoursLeft(free, beats);
        var fullSoon = hours < Soon.TotalHours;
        var detail =
            $"数据目录所在的磁盘已用 {HealthPart.FormatSize(used)}，占可用容量的 {percent}%。"
            + (fullSoon ? $"按近一小时的速度，约 {Math.Ceiling(hours):0} 小时后写满。" : "")
            + (
                free < reserve ? $"只剩保留空间（{HealthPart.FormatSize(reserve)}）：上传、导入、导出和存到该磁盘的备份已经停止，登录和办理照常。"
                : free < DiskReserve.TimesForStrangers * reserve ? "公众网站已经停收照片和录像，投诉照常接收。"
                : ""
            );
        return new HealthPart("磁盘", Sound, $"剩余 {HealthPart.FormatSize(free)}", detail)
        {
            Percent = percent,
            Grave = percent >= FullPercent || free < reserve,
        }
            .WorsenIf(percent >= TightPercent, Doubtful, "请安排扩容，或将该磁盘上的备份等其他文件移走。")
            .WorsenIf(
                percent >= AlarmPercent || fullSoon || free < DiskReserve.TimesForStrangers * reserve,
                Faulty,
                "磁盘写满后报文和文件都不能保存。请立即扩容或移走其他文件，请勿删除数据目录中的文件。"
            );
    }

    // Uses the slowest fill rate of three intervals, so that one backup or one long upload is not taken for a trend.
    private static double HoursLeft(long free, IReadOnlyList<Beat> beats)
    {
        if (beats.Count <= Stretches || beats[^1].At - beats[0].At < TrendWindow.TotalMilliseconds * 3 / 4)
            return double.PositiveInfinity;
        var marks = Enumerable.Range(0, Stretches + 1).Select(mark => beats[mark * (beats.Count - 1) / Stretches]).ToList();
        var perHour = marks.Zip(marks.Skip(1), (from, to) => (from.FreeBytes - to.FreeBytes) / TimeSpan.FromMilliseconds(to.At - from.At).TotalHours).Min();
        return perHour > 0 ? free / perHour : double.PositiveInfinity;
    }
}
