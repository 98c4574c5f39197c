namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>A period in which a logger sent nothing, long enough to warrant an order.</summary>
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
