using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The gateway on the page of the system administrator.</summary>
internal sealed class GatewayPart(GatewayHealth health, GatewayTraffic traffic, Node node) : IHealthSource
{
    private const int SlowMillis = 2000;

    public Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct) => Task.FromResult(node.HasAnyRole(NodeRoles.Gateway) ? BuildParts() : []);

    private IReadOnlyList<HealthPart> BuildParts()
    {
        if (health.Fault is { } fault)
            return
            [
                new("数采仪接入", HealthLevel.Faulty, "不能保存报文", fault)
                {
                    Advice = "报文无法保存时不予应答，恢复后由数采仪补传。请检查磁盘空间和数据库。",
                    Grave = true,
                },
            ];
        if (traffic.Last.AnswerMillis is > SlowMillis and var slowest)
            return
            [
                new("数采仪接入", HealthLevel.Faulty, "应答过慢", $"上一分钟最慢的应答耗时 {slowest / 1000.0:0.0} 秒。")
                {
                    Advice = "数采仪未收到应答会反复重发。请查看磁盘、数据库和备库是否过忙。",
                },
            ];
        return
        [
            new("数采仪接入", HealthLevel.Sound, $"{health.Packets} 条报文", $"启动以来保存的报文；另有 {health.UnansweredByReason.Values.Sum()} 条未应答。"),
        ];
    }
}
