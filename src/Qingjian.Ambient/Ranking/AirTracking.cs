using Qingjian.Ambient.Quality;

namespace Qingjian.Ambient.Ranking;

/// <summary>Compares the air of the year so far with its targets. Winter is dirtier than summer, so the rest of the year is projected from the same days of
/// last year.</summary>
internal sealed class AirTracking(AirEvaluation evaluation, QualityLaw law)
{
    /// <param name="days">Of this year and the one before.</param>
    public (TargetTrack Particles, TargetTrack GoodDays) Of(QualityTarget? target, QualityPeriod year, IReadOnlyList<DayMeans> days)
    {
        var (needed, rest) = (law.Limits(year.LawDay).Body.DaysOf(year), year.Length - year.Elapsed);
        var soFar = evaluation.OfDays(days.Where(day => year.Holds(day.Day)));
        var before = evaluation.OfDays(days.Where(day => day.Day.Year == year.From.Year - 1 && day.Day.AddYears(1) > year.To), yearsLater: 1);
        var restNeeded = QualityPeriod.Share(law.Limits(year.LawDay).Body.YearDays, rest, year.Length);
        return (Particles(target?.FineParticles, Fine(soFar), Fine(before)), GoodDays(target?.GoodDays, Good(soFar), Good(before)));

        TargetTrack Particles(decimal? max, List<decimal> values, List<decimal> former)
        {
            decimal? mean = values.Count == 0 ? null : Math.Round(values.Average(), 1);
            // Days that are deducted for sand and dust still count as monitored.
            var monitored = mean is null ? 0 : soFar.Count(day => day.Air.Values.ContainsKey(AirEvaluation.FineParticles));
            if (Open(max, mean, monitored) is { } open)
                return open;
            if (rest == 0)
                return new(mean <= max ? TargetStanding.Met : TargetStanding.Missed, max, mean, Say: $"PM2.5年均{mean:0.0}，目标{max:0.###}μg/m³。");
            var (pace, basis) = Pace(values, former);
            var expected = Math.Round((values.Sum() + pace * rest) / (values.Count + rest), 1);
            var allowed = Math.Floor(10 * (max!.Value * (values.Count + rest) - values.Sum()) / rest) / 10;
            var told = $"PM2.5至今{mean:0.0}，目标{max:0.###}μg/m³；";
            if (allowed < 0)
                return new(TargetStanding.Missed, max, mean, expected, Say: $"{told}其余{rest}天浓度再低也不能完成。");
            var say = $"{told}其余{rest}天平均不得高于{allowed:0.0}，{basis}预计全年{expected:0.0}。";
            return new(expected > max ? TargetStanding.Behind : TargetStanding.OnTrack, max, mean, expected, allowed, say);
        }

        TargetTrack GoodDays(int? min, List<decimal> values, List<decimal> former)
        {
            decimal? good = values.Count == 0 ? null : values.Sum();
            var told = $"优良天数{(rest == 0 ? "全年" : "至今")}{good}天，目标{min}天";
            if (good >= min)
                return new(TargetStanding.Met, min, good, Say: $"{told}。");
            if (Open(min, good, values.Count) is { } open)
                return open;
            var spare = good + rest - min;
            if (spare < 0)
                return new(TargetStanding.Missed, min, good, Say: rest == 0 ? $"{told}。" : $"{told}；其余{rest}天全部优良也不能完成。");
            var (pace, basis) = Pace(values, former);
            var expected = Math.Round(values.Sum() + pace * rest);
            var say = $"{told}；其余{rest}天中至多{spare}天不是优良，{basis}预计全年{expected}天。";
            return new(expected < min ? TargetStanding.Behind : TargetStanding.OnTrack, min, good, expected, spare, say);
        }

        TargetTrack? Open(decimal? aim, decimal? reached, int valid) =>
            aim is null ? new(TargetStanding.NoTarget, null, reached)
            : valid < needed ? new(TargetStanding.TooFew, aim, reached, Say: $"有效{valid}天，至少要{needed}天才能判断。")
            : null;

        (decimal Pace, string Basis) Pace(List<decimal> values, List<decimal> former) =>
            former.Count >= restNeeded ? (former.Average(), "按去年同期") : (values.Average(), "按今年至今的水平");
    }

    private static List<decimal> Fine(IEnumerable<AirOfDay> days) =>
        [.. days.Where(day => day.Assessed.ContainsKey(AirEvaluation.FineParticles)).Select(day => day.Assessed[AirEvaluation.FineParticles])];

    // Gives 1 for each good day and 0 for any other, so that the mean is the share of good days.
    private List<decimal> Good(IEnumerable<AirOfDay> days) => [.. days.Where(day => day.Air.Index is not null).Select(day => evaluation.IsGood(day) ? 1m : 0m)];
}
