namespace Qingjian.Judgement.Patterns;

/// <summary>The hours in which a source plainly stands still, although nobody marked them.</summary>
internal static class Standstill
{
    private const double Usual = 0.75,
        Cooling = 0.5;

    internal static HashSet<DateTime> Of(IReadOnlyList<FactorSeries> factors, PatternRule? rule)
    {
        if (rule is not { Learning.WithoutStops: true })
            return [];
        var (air, still) = (rule.Patterns["P01"]["oxygen_below"], rule.Patterns["P01"]["velocity_above"]);
        // No water flows, or the stack holds air that does not move.
        bool Stands(FactorSeries series, SeriesHour hour) =>
            series.Factor == Course.WaterFlow ? hour.Value <= 0m : hour.Oxygen >= air && hour.Velocity <= still;
        var plain = factors.SelectMany(series => series.Hours.Where(hour => Stands(series, hour))).Select(hour => hour.Start);
        return [.. plain, .. rule.Beside is { } beside ? Idle(factors, (double)beside.IdleShare, (double)air, rule.Learning.Days) : []];
    }

    /// <summary>The signals that show the load of a source: its flow, and the velocity in its stack.</summary>
    internal static List<Signal> Loads(IReadOnlyList<FactorSeries> factors) =>
        [.. Signal.Of(factors, Course.WaterFlow), .. Signal.Of(factors, Course.GasFlow), .. Signal.Of(factors, Course.Velocity, hour => hour.Velocity)];

    // A load that goes on, or oxygen that shows a fire, says that the source runs. Air at the probe of a stack under load is therefore no standstill.
    private static IEnumerable<DateTime> Idle(IReadOnlyList<FactorSeries> factors, double share, double air, int days)
    {
        var (loads, oxygen) = (Loads(factors), Signal.Of(factors, Course.Oxygen, hour => hour.Oxygen).FirstOrDefault());
        var pollutants = factors.Where(series => Course.IsPollutant(series.Factor)).SelectMany(series => Signal.Of(factors, series.Factor)).ToList();
        var usual = new Dictionary<(Signal, DateTime), double>();
        return factors.SelectMany(series => series.Hours).Select(hour => hour.Start).Distinct().Where(IsIdle);

        double Before(Signal signal, DateTime hour, double quantile) =>
            usual.TryGetValue((signal, hour.Date), out var known)
                ? known
                : usual[(signal, hour.Date)] = Robust.Quantile([.. signal.Between(hour.Date.AddDays(-days), hour.Date).Where(value => value > 0)], quantile);

        bool IsIdle(DateTime hour)
        {
            if (oxygen?.At(hour) < air)
                return false;
            var fireOut = oxygen?.At(hour) >= air && Before(oxygen, hour, 1 - Usual) < air;
            var known = loads.FindAll(load => load.At(hour) is not null);
            if (known.Count > 0)
                return known.TrueForAll(load => load.At(hour) <= (fireOut ? Cooling : share) * Before(load, hour, Usual));
            known = pollutants.FindAll(pollutant => pollutant.At(hour) is not null);
            return fireOut || (known.Count > 1 && known.TrueForAll(pollutant => pollutant.At(hour) <= share * Before(pollutant, hour, Usual)));
        }
    }
}
