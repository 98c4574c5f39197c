using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Patterns.Scoring;

/// <summary>A row of the measured table that turns a budget of false alarms into a threshold.</summary>
/// <param name="Groundless">Groundless clues per 100 outlets and month.</param>
/// <param name="ClueFrom">The score from which a clue may be raised within that budget.</param>
public sealed record ClueBudget(decimal Groundless, decimal ClueFrom);

/// <summary>The numbers by which <see cref="ScoreMatters"/> weighs hits.</summary>
/// <param name="Causes">A check belongs to the first that names it.</param>
/// <param name="Budgets">From the smallest budget to the greatest.</param>
/// <param name="DefaultBudget">The budget of a bureau that has set none.</param>
/// <param name="FurtherDay">What each further day of a check counts, as a share of its first.</param>
/// <param name="Rise">What a rise counts, as a share of a fall.</param>
/// <param name="NearFrom">Share of the limit from which values are near it.</param>
/// <param name="AtLimit">How many times a hit counts when the values before it had reached the limit.</param>
/// <param name="Operating">What a hit on a flow, on oxygen or on a condition counts, as a share of one on a pollutant.</param>
/// <param name="OperatingChecks">The checks to which that applies: those that an honest change of production sets off.</param>
/// <param name="CountOnce">Checks whose statistic is of many days already, so that further days add nothing.</param>
public sealed record MatterScoring(
    IReadOnlyList<AnomalyCause> Causes,
    IReadOnlyList<ClueBudget> Budgets,
    decimal DefaultBudget,
    decimal FurtherDay,
    decimal Rise,
    decimal NearFrom,
    decimal AtLimit,
    decimal Operating,
    IReadOnlyList<string> OperatingChecks,
    IReadOnlyList<string> CountOnce
)
{
    internal static MatterScoring Read(LawNode node) =>
        new(
            [.. node.Items("causes").Select(AnomalyCause.Read)],
            [.. node.Items("budgets").Select(row => new ClueBudget(row.Number("groundless"), row.Number("clue_from"))).OrderBy(row => row.Groundless)],
            node.Number("budget"),
            node.Number("further_day"),
            node.Number("rise"),
            node.Number("near_from"),
            node.Number("at_limit"),
            node.Number("operating"),
            [.. node.Texts("operating_checks")],
            [.. node.Texts("count_once")]
        );
}
