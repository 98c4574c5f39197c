using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Indicators;

/// <summary>Calculates the indicators of a year from the datasets that the plans name.</summary>
internal sealed class CountIndicators(IndicatorLaw law, Counter counter, IDivisions divisions, CallerContext caller, TimeProvider clock)
{
    private readonly DateOnly today = BeijingTime.DayOf(clock.GetUtcNow());

    public async Task<Outcome<ReadIndicators.View>> All(ReadIndicators.Scope scope, CancellationToken ct)
    {
        var year = scope.Year ?? today.Year;
        var all = law.Of(LawPlaces.HoldsIn(caller.Current.DivisionCode));
        // The latest plan that had begun by the year, and the one before it.
        var begun = all.Where(plan => plan.From.Year <= year).Take(2).ToList();
        if (year > today.Year || (begun.Count == 0 && all.Count > 0 && year < today.Year))
            return Refusal.OfField("indicator-year", "year", "这一年还没有开始，或者早于所有规划，请另选一年。");
        if (!divisions.Within(caller.Current, scope.Division).Try(out _, out var why))
            return why;
        var (last, plans) = (year == today.Year ? today : new(year, 12, 31), new List<ReadIndicators.Plan>());
        foreach (var plan in begun)
        {
            var readings = new List<IndicatorReading>();
            foreach (var indicator in plan.Body.Indicators)
                readings.Add(
                    await Read(indicator, plan.Body, new(indicator.Measure, "county", indicator.Where, scope.Division, null, last, scope.Segment), ct)
                );
            plans.Add(new(plan.Title, plan.Document, plan.Sha256, readings));
        }
        return new ReadIndicators.View(year, plans, clock.GetUtcNow());
    }

    private async Task<IndicatorReading> Read(Indicator indicator, IndicatorPlan plan, CountQuestion question, CancellationToken ct)
    {
        var last = question.To!.Value;
        question = indicator.Span switch
        {
            IndicatorSpan.Standing => question with { To = null },
            IndicatorSpan.Quarter => question with { From = new(last.Year, last.Month - ((last.Month - 1) % 3), 1) },
            IndicatorSpan.Year => question with { From = new(last.Year, 1, 1) },
            _ => question with { From = plan.TermOf(last.Year) },
        };
        var days = question.From is { } from ? $"{BeijingTime.InChinese(from)}至{BeijingTime.InChinese(last)}" : "今天的现状";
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
        if (indicator.Span is IndicatorSpan.Standing && last != today)
            return reading with { Definition = "这项指标按今天的现状统计，没有以往年度的数值" };
        if (!(await counter.Select(dataset, question, ct)).Try(out var rows, out var why) || !rows.Table().Try(out var table, out why))
            return reading with { Definition = why.Message };

        var (cell, measure) = (table.Total[0], table.Measures[0]);
        reading = reading with { Definition = measure.Definition, Cell = cell, Counties = table.Groups };
        if (cell.Value is null)
            return reading;
        var known = rows.Brief(rows.Measures[0]);
        reading = reading with { Days = known is null ? days : $"{days}（{known}）" };
        // Compare exactly: 99.996 % is shown as 100, but does not meet a target of 100.
        var met = measure.How is Aggregate.Rate or Aggregate.Ratio ? 100 * cell.Part >= indicator.Target * cell.Whole : cell.Value >= indicator.Target;
        // The days without records may account for a count's shortfall.
        var open = known is not null && measure.How is Aggregate.Count or Aggregate.Sum;
        reading = reading with
        {
            Standing =
                met ? IndicatorStanding.Met
                : open ? IndicatorStanding.Incomplete
                : IndicatorStanding.Short,
        };
        return last == today
            ? await Foreseen(reading, indicator, plan, question with { By = null }, known is null ? null : rows.KnownDaysOf(rows.Measures[0], []), ct)
            : reading;
    }

    private async Task<IndicatorReading> Foreseen(
        IndicatorReading reading,
        Indicator indicator,
        IndicatorPlan plan,
        CountQuestion question,
        int? knownDays,
        CancellationToken ct
    )
    {
        var (value, met) = (reading.Cell!.Value!.Value, reading.Standing is IndicatorStanding.Met);
        if (
            indicator.Forecast is { } measure
            && (await counter.Table(indicator.Dataset!, question with { Measures = measure }, ct)).Try(out var table, out _)
        )
            return reading with
            {
                Forecast = table.Total[0].Value,
                ForecastBy = table.Measures[0].Definition,
                Standing = met && table.Total[0].Value < indicator.Target ? IndicatorStanding.AtRisk : reading.Standing,
            };
        if (indicator.Span is not IndicatorSpan.Plan)
            return indicator.Span is IndicatorSpan.Quarter ? reading : reading with { Forecast = value, ForecastBy = "按保持目前的水平估计" };

        var first = question.From!.Value;
        var run = Math.Max(1, knownDays ?? (today.DayNumber - first.DayNumber + 1));
        decimal By(DateOnly end) => Math.Floor(value * (run + end.DayNumber - today.DayNumber - 1) / run);
        return reading with
        {
            Forecast = By(new(today.Year + 1, 1, 1)),
            ForecastBy = knownDays is null ? "按规划期开始以来的日均进度估计" : "按有数据的时间的日均进度估计，不含没有数据的时间",
            Standing = !met && By(first.AddYears(plan.PlanYears)) >= indicator.Target ? IndicatorStanding.OnCourse : reading.Standing,
        };
    }
}
