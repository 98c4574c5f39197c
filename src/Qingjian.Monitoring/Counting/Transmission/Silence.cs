namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>A stretch of time in which a logger said nothing, long enough for an order.</summary>
internal sealed class Silence : IDivisionScoped, IOfEnterprise
{
    public required string Id { get; init; }
    public required string MonitorId { get; init; }
    public required string Mn { get; init; }
    public string? EnterpriseId { get; init; }
    public required string Division { get; init; }
    public required string OutletId { get; init; }
    public DateTimeOffset Since { get; init; }
    public DateTimeOffset? EndedAt { get; set; }
}
