namespace Qingjian.Monitoring.Judging.Spans;

/// <summary>Amount of one factor of an outlet, in kg; for the flow in m³.</summary>
/// <param name="OutletId">Outlet.</param>
/// <param name="Factor">HJ 212 code.</param>
/// <param name="Day">Day; the last one of a sum.</param>
/// <param name="Measured">As measured.</param>
/// <param name="Substituted">Put in place of what was missing.</param>
internal sealed record CountedAmount(string OutletId, string Factor, DateOnly Day, decimal Measured, decimal Substituted);

/// <summary>The counted amounts that judging needs from the counting feature.</summary>
internal interface IYearAmounts
{
    /// <summary>Sums of a stretch, one for each outlet and factor.</summary>
    Task<IReadOnlyList<CountedAmount>> ListSums(DateOnly first, DateOnly last, string? enterpriseId, CancellationToken ct);

    /// <summary>The days of one outlet and factor, in order.</summary>
    Task<IReadOnlyList<CountedAmount>> ListDays(string outletId, string factor, DateOnly first, DateOnly last, CancellationToken ct);
}
