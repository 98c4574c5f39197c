using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Monitoring.Ingestion.Clustering;

/// <summary>The gateways and the lanes of a cluster on the page of the system administrator.</summary>
internal sealed class SharingPart(Node node, Colleagues colleagues) : IHealthSource
{
    public Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<HealthPart>>(node.Clustered && colleagues.HasLooked ? [DescribeGateways(), DescribeWorkers()] : []);

    private HealthPart DescribeGateways()
    {
        var gateways = colleagues.Gateways;
        var each = gateways.Select(one => one.Gateway!.Fault is null ? $"{one.Name} {one.Gateway.Connections} 条连接" : $"{one.Name} 不能保存报文");
        return new HealthPart("接入网关", HealthLevel.Sound, $"{gateways.Count} 个在运行", JoinSentence(each, "没有网关正在接收报文"))
        {
            OfHouse = true,
        }.WorsenIf(gateways.Count == 0, HealthLevel.Faulty, "请启动至少一个 Cluster:Roles 含 gateway 的程序；恢复后由数采仪补传。");
    }

    private HealthPart DescribeWorkers()
    {
        var workers = colleagues.Present.Where(one => one.Lanes is not null).ToList();
        var heldLaneCount = workers.SelectMany(one => one.Lanes!).Distinct().Count();
        var each = workers.Select(one => $"{one.Name} {one.Lanes!.Length} 组");
        return new HealthPart("数据入库和判定", HealthLevel.Sound, $"{heldLaneCount} / {LaneSet.Count} 组在处理", JoinSentence(each, "没有程序在处理报文"))
        {
            OfHouse = true,
        }
            .WorsenIf(heldLaneCount < LaneSet.Count, HealthLevel.Doubtful, "有程序刚启动或刚停止，半分钟内会重新分配；如问题持续，请检查各程序与数据库的连接。")
            .WorsenIf(workers.Count == 0, HealthLevel.Faulty, "请启动至少一个 Cluster:Roles 含 worker 的程序；已应答的报文不会丢失，启动后继续处理。");
    }

    private static string JoinSentence(IEnumerable<string> each, string none) => string.Join("，", each.DefaultIfEmpty(none)) + "。";
}
