namespace Qingjian.Monitoring.Contract;

/// <summary>When officers were at an enterprise, as supplied by the module that stores inspections. For the bureau's own checks: an enterprise is never shown
/// what is derived from these times.</summary>
public interface IInspectionTimes
{
    /// <summary>Inspections that began in a stretch of time and were not discarded, oldest first; no end while the record is open.</summary>
    Task<IReadOnlyList<(DateTimeOffset From, DateTimeOffset? To)>> ListPeriods(
        string enterpriseId,
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken ct
    );
}
