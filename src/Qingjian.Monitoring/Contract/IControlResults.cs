using Qingjian.Judgement.Electricity;

namespace Qingjian.Monitoring.Contract;

/// <summary>How the enterprises that the caller may see complied with the stops and limits of a warning.</summary>
public interface IControlResults
{
    /// <summary>One line for each enterprise under each order of these <see cref="WarningStage"/>s, by enterprise and time.</summary>
    Task<IReadOnlyList<ControlCompliance>> ListResults(IReadOnlyCollection<string> stageIds, CancellationToken ct);
}

/// <param name="Measure">停产, 限产至70%.</param>
/// <param name="Received">The enterprise has acknowledged the order.</param>
/// <param name="Metered">The enterprise has a production meter; without one, compliance can be checked only by a visit.</param>
/// <param name="Result">Null while no day is assessed.</param>
public sealed record ControlCompliance(
    string OrderId,
    string OrderNumber,
    ControlLevel? Level,
    string Measure,
    string EnterpriseId,
    string EnterpriseName,
    bool Received,
    bool Metered,
    ControlResult? Result
);
