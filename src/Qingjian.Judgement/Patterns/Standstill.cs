namespace Qingjian.Judgement.Patterns;

/// <summary>The hours in which a source plainly stands still, although nobody marked them.</summary>
internal static class Standstill
{
    private const double UsualQuantile = 0.75,
        CoolingShare = 0.5;

    internal static HashSet<DateTime> FindHours(IReadOnlyList<FactorSeries> factors, PatternRule? rule)
    {
        if (rule is not { Learning.WithoutStops: true })
            return [];
        var (airOxygen, stillVelocity) = (rule.Patterns["P01"]["oxygen_below"], rule.Patterns["P01"]["velocity_above"]);
        // No water flows, or the stack holds air that does not move.
        bool IsStopped(FactorSeries series, SeriesHour hour) =>
            series.Factor == Course.WaterFlow ? hour.Value <= 0m : hour.Oxygen >= airOxygen && hour.Velocity <= stillVelocity;
        var obviousHours = factors.SelectMany(series => series.Hours.Where(hour => IsStopped(series, hour))).Select(hour => hour.Start);
        return [.. obviousHours, .. rule.Beside is { } beside ? FindIdleHours(factors, (double)beside.IdleShare, (double)airOxygen, rule.Learning.Days) : []];
    }

    /// <summary>The signals that show the load of a source: its flow, and the velocity in its stack.</summary>
    internal static List<Signal> LoadSignals(IReadOnlyList<FactorSeries> factors) =>
        [
            .. Signal.Extract(factors, Course.WaterFlow),
            .. Signal.Extract(factors, Course.GasFlow),
            .. Signal.Extract(factors, Course.Velocity, hour => hour.Velocity),
        ];

    // A load that goes on, or oxygen that shows a fire, says that the source runs. Air at the probe of a stack under load is therefore no standstill.
    private static IEnumerable<DateTime> FindIdleHours(IReadOnlyList<FactorSeries> factors, double share, double airOxygen, int days)
    {
        var (loads, oxygen) = (LoadSignals(factors), Signal.Extract(factors, Course.Oxygen, hour => hour.Oxygen).FirstOrDefault());
        var pollutants = factors.Where(series => Course.IsPollutant(series.Factor)).SelectMany(series => Signal.Extract(factors, series.Factor)).ToList();
        var usual = new Dictionary<(Signal, DateTime), double>();
        return factors.SelectMany(series => series.Hours).Select(hour => hour.Start).Distinct().Where(IsIdle);

        double PastQuantile(Signal signal, DateTime hour, double quantile) =>
            usual.TryGetValue((signal, hour.Date), out var known)
                ? known
                : usual[(signal, hour.Date)] = Robust.Quantile([.. signal.Between(hour.Date.AddDays(-days), hour.Date).Where(value => value > 0)], quantile);

        bool IsIdle(DateTime hour)
        {
            if (oxygen?.At(hour) < airOxygen)
                return false;
            var fireOut = oxygen?.At(hour) >= airOxygen && PastQuantile(oxygen, hour, 1 - UsualQuantile) < airOxygen;
            var known = loads.FindAll(load => load.At(hour) is not null);
            if (known.Count > 0)
                return known.TrueForAll(load => load.At(hour) <= (fireOut ? CoolingShare : share) * PastQuantile(load, hour, UsualQuantile));
            known = pollutants.FindAll(pollutant => pollutant.At(hour) is not null);
            return fireOut || (known.Count > 1 && known.TrueForAll(pollutant => pollutant.At(hour) <= share * PastQuantile(pollutant, hour, UsualQuantile)));
        }
    }
}
