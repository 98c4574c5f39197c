using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Platform.Files.Media;

/// <summary>Reports whether this process can reach the media server. An installation without a media server has no such health part.</summary>
internal sealed class MediaHealth(IOptions<MediaOptions> options, MediaServer server, MediaConnection connection, MediaProcess process, Node node)
    : IHealthSource
{
    public const string NotInstalled = "服务器上未安装 MediaMTX。请机房人员将 1.17 版的 mediamtx 文件放到 /usr/local/bin，无需重启。";

    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct)
    {
        if (!server.Enabled || !node.HasAnyRole(NodeRoles.Web | NodeRoles.Worker))
            return [];
        var advice = await GetAdvice(ct);
        var part = new HealthPart(
            "视频服务",
            HealthLevel.Sound,
            advice is null ? "运行中" : "未应答",
            $"实时画面和视频连线使用 {options.Value.Port} 端口（UDP 和 TCP）。"
        )
        {
            Path = "/settings?open=media",
        };
        if (advice is not null)
            return [part.WorsenIf(condition: true, HealthLevel.Faulty, advice)];
        var ports = await ListUnwantedPorts(ct);
        return
        [
            part.WorsenIf(
                ports.Length > 0,
                HealthLevel.Doubtful,
                $"该版本 MediaMTX 另外开放了不需要的端口（{ports}）。请机房人员换用 1.17 版，或用防火墙挡住它们。"
            ),
        ];
    }

    private async Task<string> ListUnwantedPorts(CancellationToken ct)
    {
        try
        {
            using var answer = await connection.Send(MediaPort.Control, HttpMethod.Get, "v3/config/global/get", body: null, ct);
            return string.Join(
                '、',
                MediaConfiguration.ListUnwantedServers(await MediaConnection.Read<Dictionary<string, JsonElement>>(answer, ct)).Distinct()
            );
        }
        catch (MediaServerException)
        {
            // The media server has just stopped, which the next health check reports.
            return "";
        }
    }

    /// <summary>What the administrator has to do; null while the media server runs or is switched off.</summary>
    public async Task<string?> GetAdvice(CancellationToken ct)
    {
        var settings = options.Value;
        if (!settings.Enabled || await server.CheckAvailable(ct) is null)
            return null;
        if (node.Clustered && settings.Password.Length == 0)
            return "各个程序没有共同的视频服务密码。请重新保存一次本项设置；如写在配置文件中，请加上 Media:Password。";
        if (!MediaProcess.IsThisMachine(settings.Machine))
            return $"无法连接 {settings.Machine} 的 {settings.ControlPort} 至 {settings.ControlPort + 2} 端口。请检查那台服务器上的清鉴、MediaMTX 和防火墙。";
        return process switch
        {
            { Installed: null } => NotInstalled,
            { Failure: { } failure } when failure.Contains("already in use", StringComparison.Ordinal) =>
                $"端口被其他程序占用，请更换端口或停止该程序：{failure}",
            { Failure: { } failure } => $"MediaMTX 未能启动，请确认其为 1.17 版、可以执行：{failure}",
            _ => node.Clustered ? "正在启动，请稍候。如有多台服务器，请填写运行视频服务的那一台的内网地址。" : "正在启动，请稍候。",
        };
    }
}
