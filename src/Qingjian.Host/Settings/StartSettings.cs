using Qingjian.Host.Tls;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Host.Settings;

/// <summary>Settings that the program needs before it can read its database or serve a page. They stay in the configuration file; the page only shows
/// them.</summary>
internal static class StartSettings
{
    /// <param name="Why">Why it cannot be set on the page.</param>
    /// <param name="FixedBy">Where the setting is configured; null if the default applies.</param>
    internal sealed record Row(string Name, string Value, string Why, string? FixedBy);

    public static Ok<List<Row>> List(
        SettingsStore settingsStore,
        IConfiguration configuration,
        MainDatabase database,
        IOptions<LogOptions> log,
        IOptions<GatewayOptions> gateway
    ) =>
        TypedResults.Ok<List<Row>>([
            new("数据目录", Path.GetFullPath(database.Folder), "页面上的设置保存在数据中。", settingsStore.FindFixingSource("Storage:Folder")),
            new(
                "数据库",
                database.Kind == StorageKind.Embedded ? "内置数据库" : "PostgreSQL",
                "如需更换，请使用迁移命令。",
                settingsStore.FindFixingSource("Storage:Kind")
            ),
            new("网页的监听地址", configuration["Urls"] ?? "无", "须先设置此项，才能打开页面。", settingsStore.FindFixingSource("Urls")),
            new(
                "加密访问",
                LocalTls.IsWanted(configuration) ? "系统自己签发证书" : "由前面的代理服务器负责；没有代理的，仅服务器本机可访问",
                "经过网络的访问一律加密，不能关闭。",
                settingsStore.FindFixingSource("Https:Enabled")
            ),
            new("数采仪接入端口", $"{gateway.Value.Port}", "端口在启动时打开，还须在防火墙上放行。", settingsStore.FindFixingSource("Gateway:Port")),
            new("存证日志的名称", log.Value.Origin, "第一次启动时写入签名，此后修改不生效；可使用默认值。", settingsStore.FindFixingSource("Evidence:Origin")),
        ]);
}
