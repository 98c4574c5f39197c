using System.Globalization;
using Qingjian.Judgement.Patterns;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Detection;

/// <summary>An outlet at which nobody cheats, with the troubles of a real one. Every clue that it raises is groundless.</summary>
internal sealed class SimulatedOutlet
{
    public const string Group = "simulated outlets";

    private const int HistoryDays = 70,
        Week = 7 * 24;

    private readonly OutletKind kind;
    private readonly Random chance;
    private readonly int hours;
    private readonly double[] load,
        rain;
    private readonly bool[] stopped,
        unmarked,
        offline,
        calibrated;

    private SimulatedOutlet(OutletKind kind, int days, Random chance)
    {
        (this.kind, this.chance, hours) = (kind, chance, 24 * days);
        var (level, noise) = (chance.Levels(hours, kind.LoadChanges, () => chance.Between(0.65, 1)), chance.Wander(hours, 0.05, 5));
        var (swing, peak) = (kind.Swing * chance.Between(0.5, 1.5), kind.PeakHour + chance.Between(-3, 3));
        load = Each(at => level[at] * (1 + swing * Math.Cos(Math.Tau * (at - peak) / 24)) * (at / 24 % 7 >= 5 ? kind.Weekend : 1) * Math.Exp(noise[at]));
        rain = Fading(chance.Events(hours, kind.Rains, 4, 48), 12);
        // One stop in ten is sent without its flag.
        var marked = chance.Events(hours, 0.9 * kind.Stops, 12, Week);
        stopped = Each(at => marked[at] || at % 24 < kind.Works.From || at % 24 >= kind.Works.Until);
        unmarked = chance.Events(hours, 0.1 * kind.Stops, 12, Week);
        offline = chance.Events(hours, chance.Between(0.3, 2), 1, 30);
        var (weekday, visits) = (chance.Next(5), Enumerable.Range(0, days).Select(_ => chance.Next(9, 17)).ToList());
        calibrated = Each(at => at / 24 % 7 == weekday && at % 24 == visits[at / 24]);
    }

    /// <summary>So many outlets, of the kinds in turn, each with ten weeks of history before the days that count.</summary>
    public static IEnumerable<Outlet> Many(IReadOnlyList<OutletKind> kinds, int count, int days, int seed)
    {
        var seeds = new Random(seed);
        for (var at = 0; at < count; at++)
            yield return new SimulatedOutlet(kinds[at % kinds.Count], HistoryDays + days, new Random(seeds.Next())).Made();
    }

    private Outlet Made()
    {
        List<FactorSeries> pollutants = [.. kind.Pollutants.Select(Concentration)];
        var factors = kind.Medium == Medium.Air ? OfStack(pollutants) : OfOutfall(pollutants);
        return new(kind.Name, Group, factors, [.. kind.Pollutants.Select(pollutant => pollutant.Code)], HistoryDays);
    }

    private List<FactorSeries> OfStack(List<FactorSeries> pollutants)
    {
        var (speed, air, draught) = (chance.Between(8, 16), chance.Between(6, 11), chance.Wander(hours, 0.4, 12));
        var velocity = Sent("a01011", 2, Each(at => unmarked[at] ? chance.Between(0, 0.6) : speed * load[at] * (1 + 0.025 * chance.Normal())));
        var oxygen = Sent("a19001", 2, Each(at => unmarked[at] ? chance.Between(20.5, 20.9) : air + 4 * (1 - load[at]) + draught[at] + 0.15 * chance.Normal()));
        SeriesHour Beside(SeriesHour hour, int at) => hour with { Oxygen = oxygen.Hours[at].Value, Velocity = velocity.Hours[at].Value };
        return [.. pollutants.Append(velocity).Append(oxygen).Select(series => series with { Hours = [.. series.Hours.Select(Beside)] })];
    }

    private List<FactorSeries> OfOutfall(List<FactorSeries> pollutants)
    {
        var (size, acidity) = (chance.Between(10, 300), chance.Between(6.8, 8));
        var (slow, fast) = (chance.Wander(hours, 0.15, Week), chance.Wander(hours, chance.Between(0.03, 0.1), 4));
        return
        [
            .. pollutants,
            Sent("w00000", 2, Each(at => unmarked[at] ? 0 : size * load[at] * (1 + 0.6 * rain[at]) * (1 + 0.05 * chance.Normal()))),
            Sent("w01001", 2, Each(at => acidity + slow[at] + fast[at])),
        ];
    }

    private FactorSeries Concentration(Pollutant pollutant)
    {
        var limit = (double)pollutant.Limit;
        var (usual, noise, withLoad) = (
            limit * chance.Between(0.25, 0.8),
            pollutant.Noise * chance.Between(0.6, 1.5),
            pollutant.WithLoad * chance.Between(0.5, 1.5)
        );
        var (fast, slow) = (chance.Wander(hours, noise, chance.Between(2, 10)), chance.Wander(hours, chance.Between(0.05, 0.18), 24 * chance.Between(3, 15)));
        var (input, upset) = (chance.Levels(hours, kind.InputChanges, () => 0.1 * chance.Normal()), Fading(chance.Events(hours, 1.5, 1, 8), 2));
        var stuck = chance.Events(hours, 0.12, 3, 20);
        var (values, error, drift) = (new double[hours], 0.0, 0.0);
        for (var at = 0; at < hours; at++)
        {
            // The analyser drifts, and each calibration takes the error back in one step.
            (error, drift) = calibrated[at] ? (0.01 * chance.Normal(), 0.04 * chance.Normal() / Week) : (error + drift, drift);
            var value = usual * Math.Pow(load[at] / 0.8, withLoad) * Math.Exp(fast[at] + slow[at] + input[at]) / (1 + 0.5 * rain[at]);
            // Near the limit the operator doses more.
            value -= 0.6 * Math.Max(0, value - 0.85 * limit);
            value *= Math.Exp(0.7 * upset[at] + error + 0.3 * noise * chance.Normal());
            var held = at > 0 && (stuck[at] || at % kind.AnalysisHours != 0 || (unmarked[at] && kind.Medium == Medium.Water));
            values[at] = held ? values[at - 1] : value * (unmarked[at] ? 0.02 : 1);
        }
        var series = Sent(pollutant.Code, pollutant.Decimals, values);
        SeriesHour Sampled(SeriesHour hour, int at) =>
            kind.AnalysisHours == 1 ? hour : hour with { Sample = (at / kind.AnalysisHours).ToString(CultureInfo.InvariantCulture) };
        return series with { Limit = pollutant.Limit, Hours = [.. series.Hours.Select(Sampled)] };
    }

    private FactorSeries Sent(string code, int decimals, double[] values) =>
        new(
            code,
            kind.Medium,
            null,
            Outlet.StepOf(decimals),
            Each(at =>
                offline[at] ? Outlet.HourOf(at, null, decimals)
                : stopped[at] ? Outlet.HourOf(at, 0, decimals) with { Value = null, Flag = 'F', MarkedStopped = true }
                : calibrated[at] ? Outlet.HourOf(at, values[at], decimals) with { Value = null, Flag = 'C' }
                : Outlet.HourOf(at, values[at], decimals)
            )
        );

    private T[] Each<T>(Func<int, T> of) => [.. Enumerable.Range(0, hours).Select(of)];

    // Rises towards one during an event and falls back after it.
    private double[] Fading(bool[] events, double memory)
    {
        var level = 0.0;
        return Each(at => level += ((events[at] ? 1 : 0) - level) / memory);
    }
}
