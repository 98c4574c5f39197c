using Qingjian.Ambient.Quality;

namespace Qingjian.Ambient.Ranking;

/// <summary>Compares the air of the year so far with its targets. Winter is dirtier than summer, so the rest of the year is projected from the same days of
/// last year.</summary>
internal sealed class AirTracking(AirEvaluation evaluation, QualityLaw law)
{
    /// <param name="days">Of this year and the one before.</param>
    public (TargetTrack Particles, TargetTrack GoodDays) TrackYear(QualityTarget? target, QualityPeriod year, IReadOnlyList<DayMeans> days)
    {
        var (needed, remainingDays) = (law.Limits(year.LawDay).Body.CountNeededDays(year), year.Length - year.Elapsed);
        var soFar = evaluation.EvaluateDays(days.Where(day => year.Contains(day.Day)));
        var lastYearRest = evaluation.EvaluateDays(days.Where(day => day.Day.Year == year.From.Year - 1 && day.Day.AddYears(1) > year.To), yearsLater: 1);
        var restNeeded = QualityPeriod.Prorate(law.Limits(year.LawDay).Body.YearDays, remainingDays, year.Length);
        return (
            TrackParticles(target?.FineParticles, ListFineParticles(soFar), ListFineParticles(lastYearRest)),
            TrackGoodDays(target?.GoodDays, ListGoodFlags(soFar), ListGoodFlags(lastYearRest))
        );

        TargetTrack TrackParticles(decimal? max, List<decimal> values, List<decimal> lastYearValues)
        {
            decimal? mean = values.Count == 0 ? null : Math.Round(values.Average(), 1);
            // Days that are deducted for sand and dust still count as monitored.
            var monitored = mean is null ? 0 : soFar.Count(day => day.Air.Values.ContainsKey(AirEvaluation.FineParticles));
            if (TrackUndecidable(max, mean, monitored) is { } undecidable)
                return undecidable;
            if (remainingDays == 0)
                return new(mean <= max ? TargetStanding.Met : TargetStanding.Missed, max, mean, Say: $"PM2.5年均{mean:0.0}，目标{max:0.###}μg/m³。");
            var (pace, basis) = EstimatePace(values, lastYearValues);
            var expected = Math.Round((values.Sum() + pace * remainingDays) / (values.Count + remainingDays), 1);
            var allowed = Math.Floor(10 * (max!.Value * (values.Count + remainingDays) - values.Sum()) / remainingDays) / 10;
            var summary = $"PM2.5至今{mean:0.0}，目标{max:0.###}μg/m³；";
            if (allowed < 0)
                return new(TargetStanding.Missed, max, mean, expected, Say: $"{summary}其余{remainingDays}天浓度再低也无法完成目标。");
            var message = $"{summary}其余{remainingDays}天平均不得高于{allowed:0.0}，{basis}预计全年{expected:0.0}。";
            return new(expected > max ? TargetStanding.Behind : TargetStanding.OnTrack, max, mean, expected, allowed, message);
        }

        TargetTrack TrackGoodDays(int? min, List<decimal> values, List<decimal> lastYearValues)
        {
            decimal? good = values.Count == 0 ? null : values.Sum();
            var summary = $"优良天数{(remainingDays == 0 ? "全年" : "至今")}{good}天，目标{min}天";
            if (good >= min)
                return new(TargetStanding.Met, min, good, Say: $"{summary}。");
            if (TrackUndecidable(min, good, values.Count) is { } undecidable)
                return undecidable;
            var spare = good + remainingDays - min;
            if (spare < 0)
                return new(
                    TargetStanding.Missed,
                    min,
                    good,
                    Say: remainingDays == 0 ? $"{summary}。" : $"{summary}；其余{remainingDays}天全部优良也不能完成。"
                );
            var (pace, basis) = EstimatePace(values, lastYearValues);
            var expected = Math.Round(values.Sum() + pace * remainingDays);
            var message = $"{summary}；其余{remainingDays}天中至多{spare}天不是优良，{basis}预计全年{expected}天。";
            return new(expected < min ? TargetStanding.Behind : TargetStanding.OnTrack, min, good, expected, spare, message);
        }

        TargetTrack? TrackUndecidable(decimal? targetValue, decimal? reached, int valid) =>
            targetValue is null ? new(TargetStanding.NoTarget, Target: null, reached)
            : valid < needed ? new(TargetStanding.TooFew, targetValue, reached, Say: $"有效{valid}天，至少需{needed}天才能判断。")
            : null;

        (decimal Pace, string Basis) EstimatePace(List<decimal> values, List<decimal> lastYearValues) =>
            lastYearValues.Count >= restNeeded ? (lastYearValues.Average(), "按去年同期") : (values.Average(), "按今年至今的水平");
    }

    private static List<decimal> ListFineParticles(IEnumerable<AirOfDay> days) =>
        [.. days.Where(day => day.Assessed.ContainsKey(AirEvaluation.FineParticles)).Select(day => day.Assessed[AirEvaluation.FineParticles])];

    // Gives 1 for each good day and 0 for any other, so that the mean is the share of good days.
    private List<decimal> ListGoodFlags(IEnumerable<AirOfDay> days) =>
        [.. days.Where(day => day.Air.Index is not null).Select(day => evaluation.IsGood(day) ? 1m : 0m)];
}
