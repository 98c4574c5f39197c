namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The state of one gateway, and its counts since its start.</summary>
/// <param name="Fault">Why it cannot store; null while it can.</param>
internal sealed record GatewayReport(
    int Port,
    int Connections,
    long Packets,
    long Answers,
    long Commits,
    string? Fault,
    IReadOnlyDictionary<string, long> Unanswered,
    IReadOnlyDictionary<string, long> Closed
)
{
    public static GatewayReport Of(GatewayService gateway, GatewayHealth health) =>
        new(gateway.Port, gateway.Connections, health.Packets, health.Answers, health.Commits, health.Fault, health.UnansweredByReason, health.ClosedByReason);
}
