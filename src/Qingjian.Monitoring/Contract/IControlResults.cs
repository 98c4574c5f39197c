using Qingjian.Judgement.Electricity;

namespace Qingjian.Monitoring.Contract;

/// <summary>How the stops and limits of a warning were kept, by the enterprises that the caller may see.</summary>
public interface IControlResults
{
    /// <summary>One line for each enterprise under each order of these <see cref="WarningStage"/>s, by enterprise and time.</summary>
    Task<IReadOnlyList<ControlKept>> Of(IReadOnlyCollection<string> stageIds, CancellationToken ct);
}

/// <param name="Measure">停产, 限产至70%.</param>
/// <param name="Received">The enterprise has acknowledged the order.</param>
/// <param name="Metered">It has a meter of production; without one only a visit tells.</param>
/// <param name="Result">Null while no day is assessed.</param>
public sealed record ControlKept(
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
