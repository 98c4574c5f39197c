using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Platform.Operations.Health;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Host.Settings;

/// <summary>The forms of 系统设置 that are about the machine, and the step of the opening guide.</summary>
internal static class ServerSettingsModule
{
    public static IServiceCollection AddServerSettings(this IServiceCollection services) =>
        services
            .AddSetting<BackupOptions>(BackupSettings.FoldersGroup)
            .AddSetting(BackupSettings.KeyGroup)
            .AddSetting<LogOptions>(CheckpointSettings.Group)
            .AddSingleton<FolderTrial>()
            .AddScoped<IHealthSource, CheckpointSettings>()
            .AddScoped<IOpeningSource, ServerOpening>();

    public static void MapServerSettings(this IEndpointRouteBuilder app)
    {
        var settings = app.SettingRoutes();
        BackupSettings.Map(settings);
        CheckpointSettings.Map(settings);
        settings.MapGet("/start", StartSettings.List).Requires(Permission.ManageSettings).WithSummary("列出启动之前就要确定的设置");
    }
}
