using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;

/// <summary>Records that a period was imported or changed. The database itself adds the row (<c>0390-past-change</c>).</summary>
internal sealed class PastChange
{
    public long Position { get; init; }
    public required string OutletId { get; init; }
    public PeriodKind Kind { get; init; }
    public DateTimeOffset Time { get; init; }
}
