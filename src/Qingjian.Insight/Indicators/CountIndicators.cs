using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Indicators;

/// <summary>Calculates the indicators of a year from the datasets that the plans name.</summary>
internal sealed class CountIndicators(IndicatorLaw law, Counter counter, IDivisions divisions, CallerContext caller, TimeProvider clock)
{
    private readonly DateOnly today = BeijingTime.DayOf(clock.GetUtcNow());

    public async Task<Outcome<ReadIndicators.View>> CountAll(ReadIndicators.Scope scope, CancellationToken ct)
    {
        var year = scope.Year ?? today.Year;
        var allPlans = law.ListPlans(LawPlaces.AppliesIn(caller.Current.DivisionCode));
        // The latest plan that had begun by the year, and the one before it.
        var begunPlans = allPlans.Where(plan => plan.From.Year <= year).Take(2).ToList();
        if (year > today.Year || (begunPlans.Count == 0 && allPlans.Count > 0 && year < today.Year))
            return Refusal.OfField("indicator-year", "year", "该年度尚未开始，或早于所有规划，请另选一年。");
        if (!divisions.ResolveArea(caller.Current, scope.Division).Try(out _, out var why))
            return why;
        var (lastDay, plans) = (year == today.Year ? today : new(year, 12, 31), new List<ReadIndicators.Plan>());
        foreach (var plan in begunPlans)
        {
            var readings = new List<IndicatorReading>();
            foreach (var indicator in plan.Body.Indicators)
                readings.Add(
                    await CountIndicator(
                        indicator,
                        plan.Body,
                        new(indicator.Measure, "county", indicator.Where, scope.Division, From: null, lastDay, scope.Segment),
                        ct
                    )
                );
            plans.Add(new(plan.Title, plan.Document, plan.Sha256, readings));
        }
        return new ReadIndicators.View(year, plans, clock.GetUtcNow());
    }

    private async Task<IndicatorReading> CountIndicator(Indicator indicator, IndicatorPlan plan, CountQuestion question, CancellationToken ct)
    {
        var lastDay = question.To!.Value;
        question = indicator.Span switch
        {
            IndicatorSpan.Standing => question with { To = null },
            IndicatorSpan.Quarter => question with { From = new(lastDay.Year, lastDay.Month - ((lastDay.Month - 1) % 3), 1) },
            IndicatorSpan.Year => question with { From = new(lastDay.Year, 1, 1) },
            _ => question with { From = plan.GetTermStart(lastDay.Year) },
        };
        var days = question.From is { } from ? $"{BeijingTime.InChinese(from)}至{BeijingTime.InChinese(lastDay)}" : "今天的现状";
        var reading = new IndicatorReading(
            indicator.Code,
            indicator.Name,
            indicator.Target,
            indicator.Unit,
            indicator.Binding,
            indicator.Uncounted ?? "",
            days,
            indicator.Reached
        );
        if (indicator.Dataset is not { } dataset)
            return reading;
        if (indicator.Span is IndicatorSpan.Standing && lastDay != today)
            return reading with { Definition = "该项指标按今天的现状统计，没有以往年度的数值" };
        if (!(await counter.Select(dataset, question, ct)).Try(out var selection, out var why) || !selection.Table().Try(out var table, out why))
            return reading with { Definition = why.Message };

        var (cell, measure) = (table.Total[0], table.Measures[0]);
        reading = reading with { Definition = measure.Definition, Cell = cell, Counties = table.Groups };
        if (cell.Value is null)
            return reading;
        var coverage = selection.DescribeCoverage(selection.Measures[0]);
        reading = reading with { Days = coverage is null ? days : $"{days}（{coverage}）" };
        // Compare exactly: 99.996 % is shown as 100, but does not meet a target of 100.
        var met = measure.How is Aggregate.Rate or Aggregate.Ratio ? 100 * cell.Part >= indicator.Target * cell.Whole : cell.Value >= indicator.Target;
        // The days without records may account for a count's shortfall.
        var mayBeIncomplete = coverage is not null && measure.How is Aggregate.Count or Aggregate.Sum;
        reading = reading with
        {
            Standing =
                met ? IndicatorStanding.Met
                : mayBeIncomplete ? IndicatorStanding.Incomplete
                : IndicatorStanding.Short,
        };
        return lastDay == today
            ? await AddForecast(
                reading,
                indicator,
                plan,
                question with
                {
                    By = null,
                },
                coverage is null ? null : selection.CountKnownDays(selection.Measures[0], []),
                ct
            )
            : reading;
    }

    private async Task<IndicatorReading> AddForecast(
        IndicatorReading reading,
        Indicator indicator,
        IndicatorPlan plan,
        CountQuestion question,
        int? knownDays,
        CancellationToken ct
    )
    {
        var (value, met) = (reading.Cell!.Value!.Value, reading.Standing is IndicatorStanding.Met);
        if (indicator.Forecast is { } measure && (await counter.Table(indicator.Dataset!, question with { Measures = measure }, ct)).Try(out var table, out _))
            return reading with
            {
                Forecast = table.Total[0].Value,
                ForecastBy = table.Measures[0].Definition,
                Standing = met && table.Total[0].Value < indicator.Target ? IndicatorStanding.AtRisk : reading.Standing,
            };
        if (indicator.Span is not IndicatorSpan.Plan)
            return indicator.Span is IndicatorSpan.Quarter ? reading : reading with { Forecast = value, ForecastBy = "按保持目前的水平估计" };

        var first = question.From!.Value;
        var elapsedDays = Math.Max(1, knownDays ?? (today.DayNumber - first.DayNumber + 1));
        decimal ProjectTo(DateOnly end) => Math.Floor(value * (elapsedDays + end.DayNumber - today.DayNumber - 1) / elapsedDays);
        return reading with
        {
            Forecast = ProjectTo(new(today.Year + 1, 1, 1)),
            ForecastBy = knownDays is null ? "按规划期开始以来的日均进度估计" : "按有数据期间的日均进度估计，不含无数据的期间",
            Standing = !met && ProjectTo(first.AddYears(plan.PlanYears)) >= indicator.Target ? IndicatorStanding.OnCourse : reading.Standing,
        };
    }
}
