using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Indicators;

/// <summary>The indicators of plans, as <c>law/plan-indicators</c> and the bureau's own sheets say.</summary>
internal sealed class IndicatorLaw(IOptions<StorageOptions> storage, OwnLaw own)
{
    private readonly LawTable<IndicatorPlan> plans = new(storage.Value, "plan-indicators", own);

    public bool HasOwn => plans.All.Any(plan => OwnLaw.Has(plan.Path));

    /// <summary>What the program can count: the indicators of the shipped plans that name a dataset. Their targets bind nobody else.</summary>
    public IReadOnlyList<Indicator> Countable =>
        [
            .. plans
                .All.Where(plan => !OwnLaw.Has(plan.Path))
                .OrderByDescending(plan => plan.From)
                .SelectMany(plan => plan.Body.Indicators)
                .Where(indicator => indicator.Dataset is not null)
                .DistinctBy(indicator => indicator.Name),
        ];

    /// <summary>The plans of a place, the latest first: the bureau's own where it has any.</summary>
    /// <param name="holds">Says of a path whether its file holds there.</param>
    public List<LawVersion<IndicatorPlan>> Of(Func<string, bool> holds) =>
        [.. plans.All.Where(plan => HasOwn ? OwnLaw.Has(plan.Path) : holds(plan.Path)).OrderByDescending(plan => plan.From)];
}

internal sealed record IndicatorPlan(int FirstYear, int PlanYears, IReadOnlyList<Indicator> Indicators)
{
    /// <summary>Beginning of the term that a year lies in: a plan that none has followed begins again when its years are over.</summary>
    public DateOnly TermOf(int year) => new(year - ((year - FirstYear) % PlanYears), 1, 1);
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

/// <summary>One measure of a dataset, and the least that it is to reach.</summary>
/// <param name="Binding">约束性; else 预期性.</param>
/// <param name="Forecast">The measure that says how it will stand at the end of the year.</param>
/// <param name="Uncounted">Why it has no dataset, in Chinese.</param>
/// <param name="Reached">What the plan says was reached before it, as it is printed.</param>
/// <param name="CountedAs">Of an uploaded one: the name of the shipped indicator whose way of counting it took.</param>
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
