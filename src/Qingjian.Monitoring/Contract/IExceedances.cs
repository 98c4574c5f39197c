namespace Qingjian.Monitoring.Contract;

/// <summary>Provides the verdicts on which clues and cases are based. Scoped to the caller of the present scope.</summary>
public interface IExceedances
{
    /// <summary>The given verdicts that the caller may see, the earliest first.</summary>
    Task<IReadOnlyList<ExceedanceCard>> ListCards(IReadOnlyCollection<string> verdictIds, CancellationToken ct);
}

/// <summary>One kept verdict.</summary>
/// <param name="Id">The verdict.</param>
/// <param name="OutletId">Outlet.</param>
/// <param name="EnterpriseId">Enterprise.</param>
/// <param name="Division">Division code of the outlet.</param>
/// <param name="Factor">HJ 212 code.</param>
/// <param name="Sentence">In Chinese.</param>
/// <param name="From">Beginning of its period.</param>
/// <param name="To">End, exclusive.</param>
/// <param name="Value">As it was compared.</param>
/// <param name="Limit">In the same unit.</param>
/// <param name="Exceeded">It found one hour or day above its limit, and waits for no review.</param>
/// <param name="Stands">The verdict has not been superseded.</param>
/// <param name="ValueNow">The value of the verdict that stands for its period now, itself or a later one; null where that is no exceedance.</param>
/// <param name="OrderNumber">The order that it went into; null for none.</param>
/// <param name="FileIds">The imported files whose values it judged.</param>
public sealed record ExceedanceCard(
    string Id,
    string OutletId,
    string EnterpriseId,
    string Division,
    string Factor,
    string Sentence,
    DateTimeOffset From,
    DateTimeOffset To,
    decimal? Value,
    decimal? Limit,
    bool Exceeded,
    bool Stands,
    decimal? ValueNow,
    string? OrderNumber,
    IReadOnlyList<string> FileIds
);
