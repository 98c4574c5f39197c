using Qingjian.Judgement.Patterns;

namespace Qingjian.Bench.Detection;

/// <summary>One way to falsify a factor for three to ten days.</summary>
/// <param name="Change">Takes chance, all true hours and those to be changed; gives what stands in their place.</param>
internal sealed record Manipulation(string Name, Func<Random, double?[], Range, IEnumerable<double?>> Change)
{
    private const int MinHours = 3 * 24,
        MaxHours = 10 * 24;

    public static readonly Manipulation[] Training =
    [
        new("diluted", (chance, all, at) => Times(all[at], chance.Between(0.3, 0.6))),
        new("step", (chance, all, at) => Times(all[at], chance.Between(0.5, 0.75))),
        new("drift", (chance, all, at) => Sinking(all[at], chance.Between(0.4, 0.6), chance.Next(72, 169))),
        new("diluted at night", (chance, all, at) => Daily(all, at, 22, 8, chance.Between(0.3, 0.6))),
        new("clipped", (chance, all, at) => Clipped(all[at], QuantileOf(all[at], chance.Between(0.55, 0.75)))),
        new("frozen", (_, all, at) => all[at].Select(_ => all[at.Start])),
        new("smooth", (chance, all, at) => Calmed(all[at], chance.Between(0.03, 0.12))),
        new("copied", (chance, all, at) => Earlier(all, at, chance.Next(10, 15))),
    ];

    /// <summary>It changes all watched factors alike instead of one.</summary>
    public bool Together { get; init; }

    /// <summary>A copy of the outlet with this manipulation, which begins on a counted day at least a week before the end. The outlet has values on
    /// each of the first three days, since nobody falsifies a plant that stands still. Null if no such days are found.</summary>
    public (Outlet Outlet, string Factor, int From, int Until)? Into(Outlet outlet, Random chance)
    {
        for (var tries = 0; tries < 20 && outlet.CountedFrom + Trial.Week <= outlet.Days; tries++)
        {
            var (code, from) = (outlet.Watched[chance.Next(outlet.Watched.Count)], chance.Next(24 * outlet.CountedFrom, 24 * (outlet.Days - Trial.Week + 1)));
            var hours = outlet.Factors.First(series => series.Factor == code).Hours;
            if (hours[from].Value is null || hours.Skip(from).Take(MinHours).Chunk(24).Any(day => day.Count(hour => hour.Value > 0) < 8))
                continue;
            var (until, seed) = (Math.Min(hours.Count, from + chance.Next(MinHours, MaxHours + 1)), chance.Next());
            var factors = outlet.Factors.Select(series =>
                series.Factor == code || (Together && outlet.Watched.Contains(series.Factor)) ? Changed(series, from..until, new Random(seed)) : series
            );
            return (outlet with { Factors = [.. factors] }, code, from, until);
        }
        return null;
    }

    // Gaps, flags and the cycle of the analyser stay as they are, so that they give nothing away.
    private FactorSeries Changed(FactorSeries series, Range range, Random chance)
    {
        var (hours, at) = (series.Hours.ToArray(), range.Start.Value);
        foreach (var value in Change(chance, [.. hours.Select(hour => (double?)hour.Value)], range))
        {
            var carried = hours[at].Sample is { } sample && sample == hours[at - 1].Sample ? hours[at - 1].Value : null;
            if (hours[at].Value is not null && (carried ?? Outlet.HourOf(at, value, series.LastDecimal.Scale).Value) is { } sent)
                hours[at] = hours[at] with { Value = sent, Measured = sent };
            at++;
        }
        return series with { Hours = hours };
    }

    public static IEnumerable<double?> Times(IEnumerable<double?> hours, double factor) => hours.Select(value => value * factor);

    public static IEnumerable<double?> Earlier(double?[] all, Range at, int days) => all.Skip(at.Start.Value - 24 * days).Take(all[at].Length);

    public static IEnumerable<double?> Daily(double?[] all, Range at, int fromHour, int length, double factor) =>
        all[at].Select((value, hour) => (at.Start.Value + hour + 24 - fromHour) % 24 < length ? value * factor : value);

    public static double QuantileOf(double?[] hours, double share)
    {
        var sorted = hours.OfType<double>().Order().ToList();
        return sorted[(int)(sorted.Count * share)];
    }

    private static IEnumerable<double?> Sinking(double?[] hours, double left, int within) =>
        hours.Select((value, at) => value * (1 - (1 - left) * Math.Min(1, (at + 1.0) / Math.Min(within, hours.Length))));

    private static IEnumerable<double?> Clipped(double?[] hours, double ceiling) => hours.Select(value => value > ceiling ? ceiling : value);

    private static IEnumerable<double?> Calmed(double?[] hours, double left)
    {
        var mean = hours.Average();
        return hours.Select(value => mean + (value - mean) * left);
    }
}
