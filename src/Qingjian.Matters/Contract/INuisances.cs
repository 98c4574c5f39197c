namespace Qingjian.Matters.Contract;

/// <summary>What people complained of, without who they are. Scoped to the caller of the present scope.</summary>
public interface INuisances
{
    /// <summary>Complaints of smell and smoke, or of sewage, that came in a stretch of time and were not declined; the earliest first.</summary>
    Task<IReadOnlyList<ReportedNuisance>> ListReceived(Medium medium, DateTimeOffset since, DateTimeOffset until, CancellationToken ct);
}

/// <summary>One complaint.</summary>
/// <param name="Id">Object id.</param>
/// <param name="Number">Its number.</param>
/// <param name="Kind">Chinese: 气味, 黑烟, 污水.</param>
/// <param name="At">When it came.</param>
/// <param name="Division">Division code.</param>
/// <param name="EnterpriseId">Whom it is about, where that is known.</param>
/// <param name="Place">Where it was marked on the map.</param>
public sealed record ReportedNuisance(string Id, string Number, string Kind, DateTimeOffset At, string Division, string? EnterpriseId, Coordinates? Place);
