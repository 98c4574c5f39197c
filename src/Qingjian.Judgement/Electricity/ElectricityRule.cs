using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Electricity;

/// <summary>Settings of electricity monitoring (用电监控) in force on a day. Shares are of rated power or of the baseline, 0 to 1.</summary>
/// <param name="Rule">The law file.</param>
/// <param name="OffShare">Below this share of rated power a device is off.</param>
/// <param name="IdleShare">Below this share a device idles; from this share on it runs.</param>
/// <param name="Hysteresis">A new state counts once it has lasted this long, and then counts from its beginning.</param>
/// <param name="Holds">The longest time for which one reading stays valid; after that the power is unknown.</param>
/// <param name="Unsynchronised">Production without treatment is a finding from this length on.</param>
/// <param name="BaselineDays">Normal days that make the baseline of a control order.</param>
/// <param name="BaselineLeastDays">With fewer there is no baseline.</param>
/// <param name="LookBackDays">How far back normal days are looked for.</param>
/// <param name="NormalShare">A day below this share of the median day is no normal day: the plant stood still.</param>
/// <param name="CoveredShare">Share of a day that readings must cover.</param>
/// <param name="StopShare">The share of the baseline that a stopped plant may still use.</param>
/// <param name="LimitTolerance">The share of the baseline that is added to a limit as tolerance.</param>
/// <param name="PartlyShare">Share of the demanded reduction from which an order was carried out in part.</param>
/// <param name="ClueAgainDays">The number of days after a clue before another of the same kind is raised.</param>
public sealed record ElectricityRule(
    Rule Rule,
    decimal OffShare,
    decimal IdleShare,
    TimeSpan Hysteresis,
    TimeSpan Holds,
    TimeSpan Unsynchronised,
    int BaselineDays,
    int BaselineLeastDays,
    int LookBackDays,
    decimal NormalShare,
    decimal CoveredShare,
    decimal StopShare,
    decimal LimitTolerance,
    decimal PartlyShare,
    int ClueAgainDays
)
{
    /// <summary>Days one order to stop or limit production may last; null in a version that sets no end.</summary>
    public int? LongestOrderDays { get; init; }

    internal static ElectricityRule Read(LawNode node, Rule rule) =>
        new(
            rule,
            node.Number("off_share"),
            node.Number("idle_share"),
            TimeSpan.FromMinutes(node.Integer("hysteresis_minutes")),
            TimeSpan.FromMinutes(node.Integer("holds_minutes")),
            TimeSpan.FromMinutes(node.Integer("unsynchronised_minutes")),
            node.Integer("baseline_days"),
            node.Integer("baseline_least_days"),
            node.Integer("look_back_days"),
            node.Number("normal_share"),
            node.Number("covered_share"),
            node.Number("stop_share"),
            node.Number("limit_tolerance"),
            node.Number("partly_share"),
            node.Integer("clue_again_days")
        )
        {
            LongestOrderDays = node.IntegerOr("longest_order_days"),
        };
}
