using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Line.Gateway.Past;

/// <summary>历史监测数据: values of an outlet that no logger sent to this house, from a list of another system. They are shown and compared; nothing is judged
/// by them.</summary>
internal sealed class PastReading : IScoped, IOfEnterprise
{
    public required string OutletId { get; init; }
    public PeriodKind Kind { get; init; }

    /// <summary>Start of the period.</summary>
    public DateTimeOffset Time { get; init; }
    public required string Division { get; init; }
    public required string? EnterpriseId { get; init; }

    /// <summary>数据标记 of all values; N when the list has none.</summary>
    public char Flag { get; set; } = 'N';

    /// <summary>Values by factor, in its unit at the outlet.</summary>
    public required IReadOnlyDictionary<string, decimal> Figures { get; set; }
    public required string MadeBy { get; set; }
    public DateTimeOffset MadeAt { get; set; }
}
