namespace Qingjian.Monitoring.Contract;

/// <summary>The findings at one outlet score high enough for an enforcement officer to look into them (异常综合得分达到提示值). This is a clue, never a
/// violation.</summary>
/// <param name="SuspicionId">The id of the suspicion.</param>
/// <param name="OutletId">Outlet (排放口).</param>
/// <param name="EnterpriseId">Enterprise.</param>
/// <param name="Division">Division code of the outlet.</param>
/// <param name="Summary">Chinese sentence with the gravest findings.</param>
/// <param name="From">Beginning of the first window.</param>
/// <param name="To">End of the last, exclusive.</param>
/// <param name="Score">Combined score, 0 to 1.</param>
/// <param name="Codes">Codes of the checks that hit.</param>
/// <param name="FileId">The table of evidence; null when it could not be stored.</param>
[StoredName("Qingjian.Monitoring.Contract.AnomalySuspected")]
public sealed record AnomalySuspected(
    string SuspicionId,
    string OutletId,
    string EnterpriseId,
    string Division,
    string Summary,
    DateTimeOffset From,
    DateTimeOffset To,
    decimal Score,
    IReadOnlyList<string> Codes,
    string? FileId
);
