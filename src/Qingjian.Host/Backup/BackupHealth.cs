using Microsoft.Extensions.Options;
using Qingjian.Platform.Running;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Host.Backup;

/// <summary>Whether there is a backup that is young enough.</summary>
internal sealed class BackupHealth(BackupBook book, HouseStore house, IOptions<BackupOptions> options, TimeProvider clock) : IHealthSource
{
    public async Task<IReadOnlyList<HealthPart>> Look(CancellationToken stop) => [await Part(stop)];

    public async Task<HealthPart> Part(CancellationToken stop)
    {
        var (now, good) = (clock.GetUtcNow(), await book.LastGood(stop));
        var since = good?.At ?? (ProgramVersions.Read(house.Folder) is [var first, ..] ? first.Since : now);
        var part = good is null
            ? new HealthPart("备份", Soundness.Sound, "还没有备份", "没有完好的备份记录。")
            : new(
                "备份",
                Soundness.Sound,
                Ago(now - since),
                $"最近一份做于{BeijingTime.ClockOf(since):yyyy-MM-dd HH:mm}，{HealthPart.Size(good.Bytes ?? 0)}。"
            );
        return (part with { Path = "/backups", OfHouse = true })
            .Unless(await book.Latest(1, stop) is [var last] && last.Id != good?.Id, Soundness.Doubtful, "最近一次备份失败或者核验不符。请排除原因后再做一次。")
            .Unless(good is null, Soundness.Doubtful, "请做第一次备份，并安排每天自动备份。")
            .Unless(
                now - since > options.Value.OldAfter,
                Soundness.Faulty,
                "太久没有备份，磁盘损坏时这段时间的数据无法找回。请立即备份，并检查每天的自动备份。"
            );
    }

    private static string Ago(TimeSpan age) =>
        age.TotalHours switch
        {
            < 1 => "1 小时内",
            < 48 => $"{(int)age.TotalHours} 小时前",
            _ => $"{age.Days} 天前",
        };
}
