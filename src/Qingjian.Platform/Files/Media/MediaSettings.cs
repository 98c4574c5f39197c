using System.Net;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files.Media;

/// <summary>The form 视频服务 of 系统设置.</summary>
internal static class MediaSettings
{
    public static readonly SettingGroup Group = new("media", "视频服务", "Media:Enabled", "Media:Port", "Media:Hosts", "Media:Machine", "Media:Password");

    /// <param name="Machine">Null unless the installation is a cluster.</param>
    /// <param name="Advice">Why the media server does not run although it is enabled.</param>
    internal sealed record View(SettingState State, bool Enabled, int Port, string Hosts, string? Machine, string? Advice);

    internal sealed record Request(
        long Version,
        [FormField("启用视频服务", Optional = true)] bool Enabled,
        [FormField("视频端口", Hint = "画面和声音通过该端口传输，不经过网页的代理服务器。UDP 和 TCP 均须开放。")] int Port,
        [FormField("外网地址", Optional = true, Hint = "如手机通过外网接入，请填写防火墙的外网 IP 地址，并将同一个端口映射到服务器。仅在内网使用时无需填写。")]
            string Hosts,
        [FormField("运行视频服务的服务器", Optional = true, Hint = "如集群有多台服务器，请填写其中一台的内网 IP 地址。")] string? Machine = null
    );

    public static void Map(RouteGroupBuilder settings)
    {
        settings.MapGet("/media", Show).Requires(Permission.ManageSettings).WithSummary("查看视频服务的设置");
        settings.MapPut("/media", Set).Requires(Permission.ManageSettings).WithMetadata(Reauthentication.ByPolicy).WithSummary("设置视频服务");
    }

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, IOptions<MediaOptions> options, MediaHealth health, Node node, CancellationToken ct)
    {
        var (state, set) = (await settingsStore.LoadState(Group, ct), options.Value);
        return TypedResults.Ok(new View(state, set.Enabled, set.Port, set.Hosts, node.Clustered ? set.Machine : null, await health.GetAdvice(ct)));
    }

    private static async Task<Refusal?> Set(Request request, SettingsStore settingsStore, IOptions<MediaOptions> options, Node node, CancellationToken ct)
    {
        if (request.Port is < 1024 or > 65535 || request.Port - options.Value.ControlPort is >= 0 and <= 2)
            return RefuseField("port", "请填写 1024 至 65535 之间没有被占用的端口，一般用 8189。");
        var hosts = UserInput.Text(request.Hosts).Replace('。', '.').Split([',', '，', '、', ';', '；', ' '], StringSplitOptions.RemoveEmptyEntries);
        if (hosts.Length > 8 || Array.Exists(hosts, host => Uri.CheckHostName(host) == UriHostNameType.Unknown))
            return RefuseField("hosts", "请只填域名或 IP 地址，不带 https:// 和端口；最多 8 个，用逗号隔开。");
        var machine = IPAddress.Loopback;
        if (node.Clustered && request.Machine is { Length: > 0 } typed && !(IPAddress.TryParse(UserInput.Text(typed), out machine) && IsHostAddress(machine)))
            return RefuseField("machine", "请填写集群中一台服务器的内网 IP 地址，例如 10.0.0.11。");
        var change = new SettingChange(
            request.Version,
            request.Enabled ? $"启用，{machine}，端口 {request.Port} {string.Join('、', hosts)}".TrimEnd() : "不启用"
        )
        {
            Values =
            {
                ["Media:Enabled"] = $"{request.Enabled}",
                ["Media:Port"] = $"{request.Port}",
                ["Media:Hosts"] = string.Join(',', hosts),
                ["Media:Machine"] = $"{machine}",
            },
            // The password is always new: a machine that is named by mistake must not learn the password of the running server.
            Secrets = { ["Media:Password"] = MediaConnection.NewPassword() },
        };
        return await settingsStore.Save(Group, change, ct);

        static Refusal RefuseField(string field, string why) => Refusal.OfField("media-setting", field, why);
        static bool IsHostAddress(IPAddress address) => address.GetAddressBytes() is not ([0, ..] or [169, 254, _, _] or [>= 224, _, _, _]);
    }
}
