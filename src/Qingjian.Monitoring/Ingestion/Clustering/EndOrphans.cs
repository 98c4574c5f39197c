using Qingjian.Monitoring.Ingestion.Gateway.Commands;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Clustering;

/// <summary>Closes the conversations of gateways that are gone. The worker of the first lane sees to it.</summary>
internal sealed class EndOrphans(Node node, OwnLanes ownLanes, Colleagues colleagues, Conversations conversations, ILogger<EndOrphans> log)
    : ClusterLoop(node.Clustered && node.HasAnyRole(NodeRoles.Worker), TimeSpan.FromSeconds(10), log)
{
    protected override Task Step(CancellationToken ct) =>
        ownLanes.Mine.Has(0) && colleagues.Present.Select(each => each.Name).ToList() is { Count: > 0 } present
            ? conversations.Interrupt(
                row => row.Gateway == null || !present.Contains(row.Gateway),
                "网关已停止，命令中断；请重新发送",
                "网关停止后关闭未完成的命令",
                ct
            )
            : Task.CompletedTask;
}
