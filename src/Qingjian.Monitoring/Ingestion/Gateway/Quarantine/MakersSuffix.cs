namespace Qingjian.Monitoring.Ingestion.Gateway.Quarantine;

/// <summary>A maker's own suffix that an engineer has allowed.</summary>
internal sealed class MakersSuffix
{
    /// <summary>The suffix as it stands on the wire.</summary>
    public required string Id { get; init; }
    public required string AddedBy { get; init; }
    public required DateTimeOffset AddedAt { get; init; }
    public required string Note { get; init; }
}
