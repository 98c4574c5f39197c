using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The state of the gateway itself: whether it can store, what it did, what it did not answer and why. In a cluster, of all gateways
/// together. Enterprises may not read it.</summary>
internal static class GatewayStatus
{
    /// <param name="Fault">Why nothing is answered at present; null when all is well.</param>
    /// <param name="Backlog">Commits not yet made into readings.</param>
    internal sealed record View(
        bool Degraded,
        string? Fault,
        int Port,
        int Connections,
        long Packets,
        long Answers,
        long Commits,
        long Backlog,
        IReadOnlyList<Reason> Unanswered,
        IReadOnlyList<Reason> Closed,
        long RawBytes,
        long ReadingBytes
    );

    internal sealed record Reason(string Code, string Text, long Times);

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapGet("/gateway", ReadStatus).Requires(Permission.ReadSettings).WithTags("monitors").WithSummary("数据接收网关的状态");

    private static Ok<View> ReadStatus(GatewayService gateway, GatewayHealth health, Node node, Colleagues colleagues, IRawStore raw, IReadingStore readings)
    {
        List<GatewayReport> all = node.Clustered ? [.. colleagues.Gateways.Select(each => each.Gateway!)] : [GatewayReport.Of(gateway, health)];
        var fault =
            all.Count == 0 ? "没有正在运行的网关，数采仪会在恢复后补传；请联系系统管理员"
            : all.Exists(each => each.Fault is not null) ? "存储暂不可用，报文未应答，数采仪会自动重发；请检查磁盘与数据库"
            : null;
        return TypedResults.Ok(
            new View(
                fault is not null,
                fault,
                all.FirstOrDefault()?.Port ?? 0,
                all.Sum(each => each.Connections),
                all.Sum(each => each.Packets),
                all.Sum(each => each.Answers),
                all.Sum(each => each.Commits),
                Math.Max(0, gateway.Backlog),
                SumByReason(all.SelectMany(each => each.Unanswered), code => code == "store" ? "存储失败" : RefusalReasons.WordOf(code)),
                SumByReason(all.SelectMany(each => each.Closed), DescribeCloseReason),
                raw.BytesOnDisk(),
                readings.BytesOnDisk()
            )
        );
    }

    private static List<Reason> SumByReason(IEnumerable<KeyValuePair<string, long>> counts, Func<string, string> wordOf) =>
        [
            .. counts
                .GroupBy(each => each.Key)
                .Select(same => new Reason(same.Key, wordOf(same.Key), same.Sum(each => each.Value)))
                .OrderByDescending(r => r.Times),
        ];

    private static string DescribeCloseReason(string reason) =>
        reason switch
        {
            "slow-accept" => "来源限速",
            "connections-all" => "连接总数已满",
            "connections-address" => "同一地址连接过多",
            "third-connection" => "同一 MN 第三条连接",
            "unsent" => "对端不接收应答",
            "no-frame" => "连接后无有效报文",
            "idle" => "长时间无报文",
            "frame-unfinished" => "报文未在时限内收完",
            "bad-frames" => "连续错误报文",
            "stray-bytes" => "无报文的杂乱数据",
            "stop" => "系统停止",
            _ => "内部故障",
        };
}
