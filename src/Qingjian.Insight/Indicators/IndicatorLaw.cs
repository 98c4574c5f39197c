using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Indicators;

/// <summary>The indicators of plans, as <c>law/plan-indicators</c> and the bureau's own sheets say.</summary>
internal sealed class IndicatorLaw(IOptions<StorageOptions> storage, OwnLaw ownLaw)
{
    private readonly LawTable<IndicatorPlan> plans = new(storage.Value, "plan-indicators", ownLaw);

    public bool HasOwn => plans.All.Any(plan => OwnLaw.IsUploaded(plan.Path));

    /// <summary>The indicators that the program can count: those of the shipped plans that name a dataset. Their targets do not bind other bureaus.</summary>
    public IReadOnlyList<Indicator> Countable =>
        [
            .. plans
                .All.Where(plan => !OwnLaw.IsUploaded(plan.Path))
                .OrderByDescending(plan => plan.From)
                .SelectMany(plan => plan.Body.Indicators)
                .Where(indicator => indicator.Dataset is not null)
                .DistinctBy(indicator => indicator.Name),
        ];

    /// <summary>The plans of a place, the latest first: the bureau's own where it has any.</summary>
    /// <param name="appliesHere">Whether the law file at a path applies to the place.</param>
    public List<LawVersion<IndicatorPlan>> ListPlans(Func<string, bool> appliesHere) =>
        [.. plans.All.Where(plan => HasOwn ? OwnLaw.IsUploaded(plan.Path) : appliesHere(plan.Path)).OrderByDescending(plan => plan.From)];
}

internal sealed record IndicatorPlan(int FirstYear, int PlanYears, IReadOnlyList<Indicator> Indicators)
{
    /// <summary>The first day of the term that contains a year. A plan without a successor starts again when its years are over.</summary>
    public DateOnly GetTermStart(int year) => new(year - ((year - FirstYear) % PlanYears), 1, 1);
}

/// <summary>Which days an indicator counts.</summary>
internal enum IndicatorSpan
{
    [Label("现状")]
    Standing,

    [Label("本季度")]
    Quarter,

    [Label("当年")]
    Year,

    [Label("规划期累计")]
    Plan,
}

/// <summary>One measure of a dataset, and its minimum target.</summary>
/// <param name="Binding">约束性; else 预期性.</param>
/// <param name="Forecast">The measure that predicts the value at the end of the year.</param>
/// <param name="Uncounted">Why it has no dataset, in Chinese.</param>
/// <param name="Reached">The baseline value before the plan, as printed in the plan.</param>
/// <param name="CountedAs">For an uploaded indicator: the name of the shipped indicator whose counting method it uses.</param>
internal sealed record Indicator(
    string Code,
    string Name,
    decimal Target,
    string Unit,
    bool Binding,
    string? Dataset = null,
    string? Measure = null,
    IndicatorSpan Span = IndicatorSpan.Standing,
    string? Where = null,
    string? Forecast = null,
    string? Uncounted = null,
    string? Reached = null,
    string? CountedAs = null
);
