using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Platform.Operations.Health;
using Qingjian.Platform.Operations.SettingsPage;
using Qingjian.Registry;

namespace Qingjian.Host.Settings;

/// <summary>The step 服务器和备份 of the opening guide. Nothing here stops a case: without PDF or a public address a paper is still issued and served.
/// </summary>
internal sealed class ServerOpening(SiteReadiness site, SettingsStore settingsStore, BackupBook book, BackupHealth backups, IOptions<MapOptions> maps)
    : IOpeningSource
{
    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var (map, lastGoodBackup) = (await settingsStore.LoadState(MapOptions.Setting, ct), await book.FindLastGood(ct));
        OpeningLack?[] checks =
        [
            await CheckBackups(lastGoodBackup, ct),
            site.CheckAddress(),
            await site.CheckFonts(ct),
            maps.Value.Base.Count > 0 || (map.IsDecided() && !map.Unreadable)
                ? null
                : SiteReadiness.CreateLack("没有底图", "地图上只有边界和点位，不显示道路、河流和地名。", "设置底图", "map"),
            await site.CheckMessages(ct),
        ];
        var lacks = checks.OfType<OpeningLack>().ToList();
        var summary = lastGoodBackup is null ? "" : $"最近一次备份在{BeijingTime.ClockOf(lastGoodBackup.At):M月d日 HH:mm}";
        return [new(OpeningStep.Server, checks.Length - lacks.Count, checks.Length, "项", summary, "/settings", Permission.ManageSettings, lacks)];
    }

    private async Task<OpeningLack?> CheckBackups(BackupNote? lastGoodBackup, CancellationToken ct) =>
        await book.ListLatest(1, ct) is [var last] && last.Id != lastGoodBackup?.Id
            ? new("最近一次备份没有成功", "原因写在备份记录中，排除后请再备份一次。", "查看原因", "/backups", Permission.ManageSettings)
        : !await backups.IsOnOtherDisk(ct) ? SiteReadiness.CreateLack("备份尚未存入另一块磁盘", "磁盘损坏时，案卷和监测数据都无法找回。", "设置备份", "backup")
        : null;
}
