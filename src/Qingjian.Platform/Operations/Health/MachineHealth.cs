using Microsoft.Extensions.Configuration;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Operations.Schedule;
using static Qingjian.Platform.Operations.Health.HealthLevel;

namespace Qingjian.Platform.Operations.Health;

/// <summary>The health of each program's own resources: its disk, its hold on the evidence log and its jobs.</summary>
internal sealed class MachineHealth(PlatformDb db, ProcessHealth processHealth, LocalEvidenceLog log, Jobs jobs, IConfiguration settings) : IHealthSource
{
    // A job that fails once is tried again, and the retry usually succeeds.
    private const int FailuresInRow = 3;

    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct) => [await CheckDisk(ct), CheckEvidenceLog(), CheckSchedule()];

    private async Task<HealthPart> CheckDisk(CancellationToken ct)
    {
        var (disk, id, since) = (processHealth.Disk, processHealth.Id, (db.Now - DiskRoom.TrendWindow).ToUnixTimeMilliseconds());
        var beats = await db.Set<Beat>().AsNoTracking().Where(beat => beat.Program == id && beat.At >= since).OrderBy(beat => beat.At).ToListAsync(ct);
        return DiskRoom.BuildPart(disk.AvailableFreeSpace, disk.TotalSize - disk.TotalFreeSpace, beats, DiskReserve.GetReserveBytes(disk));
    }

    private HealthPart CheckEvidenceLog() =>
        log.State switch
        {
            LogState.Open when log.IsWritten => new("存证日志", Sound, "正在写入", "存证由该程序写入日志并签名。"),
            LogState.Open or LogState.Waiting => new("存证日志", Sound, "备用", "该程序现在不写日志；多个程序共用数据库时只有一个在写。"),
            _ when log.KeyIsLost => new("存证日志", Doubtful, "已停写", $"{log.Why}") { Advice = "请按“存证密钥”一项放回密钥。" },
            _ => new("存证日志", Faulty, "已停写", $"{log.Why}")
            {
                Advice = "业务照常，新的存证在数据库中等候。请勿改动日志目录，排除磁盘故障后重启；如仍不恢复，请审计管理员做全面核验。",
                Grave = true,
            },
        };

    private HealthPart CheckSchedule()
    {
        var runs = jobs.Runs;
        var failing = runs.FindAll(run => run.Failing > 0);
        var scheduleEnabled = settings.GetValue("Schedule:Enabled", true);
        var figure = failing.Count > 0 ? $"{failing.Count} 项失败" : $"{runs.Count} 项";
        return new HealthPart(
            "定时任务",
            Sound,
            scheduleEnabled ? figure : "已关闭",
            $"启动以来运行 {runs.Sum(run => run.Runs)} 次，失败 {runs.Sum(run => run.Failures)} 次。"
        )
        {
            Path = "/jobs",
        }
            .WorsenIf(!scheduleEnabled, Doubtful, "该程序不做日终判定和逾期提醒。正式运行的系统，至少要有一个程序开启设置 Schedule:Enabled。")
            .WorsenIf(failing.Count > 0, Doubtful, "失败的任务将按计划再次运行。请打开定时任务查看原因。")
            .WorsenIf(failing.Exists(run => run.Failing >= FailuresInRow), Faulty, "有任务连续失败。请打开定时任务查看原因，排除后点击“立即运行”。");
    }
}
