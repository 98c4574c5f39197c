using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Vocabulary;

namespace Qingjian.Tests.Judgement;

/// <summary>An outlet of water with 44 quiet days behind it: COD of 35 ± 3 mg/L, ammonia, pH, flow and temperature.</summary>
internal static class QuietOutlet
{
    internal const string Cod = "w01018",
        Ammonia = "w21003",
        Ph = "w01001",
        Flow = "w00000",
        Temperature = "w01010";

    private const int Past = 44 * 24;

    internal static readonly DateTime Onset = Given.First.AddHours(Past);

    /// <summary>Its series up to so many days after the onset.</summary>
    internal static FactorSeries[] Over(int days)
    {
        FactorSeries Of(string factor, double mean, double deviation, int seed, decimal? limit = null)
        {
            var chance = new Random(seed);
            double Next() => mean + 2 * deviation * (chance.NextDouble() + chance.NextDouble() + chance.NextDouble() - 1.5);
            return new(factor, Medium.Water, limit, 0.01m, [.. Enumerable.Range(0, Past + 24 * days).Select(at => Hour(at, Next()))]);
        }
        return [Of(Cod, 35, 3, 11, 100), Of(Ammonia, 4, 0.4, 257, 15), Of(Ph, 7.3, 0.05, 3301), Of(Flow, 50, 4, 47017), Of(Temperature, 12, 0.5, 500009)];
    }

    /// <summary>Changes a factor from an hour on. Hours are counted from the onset; NaN is no value.</summary>
    internal static FactorSeries[] With(this FactorSeries[] outlet, string factor, Func<int, double, double> change, int from = 0)
    {
        SeriesHour Changed(SeriesHour hour, int at) => at - Past < from ? hour : Hour(at, change(at - Past, (double?)hour.Value ?? double.NaN));
        return Array.ConvertAll(outlet, series => series.Factor == factor ? series with { Hours = [.. series.Hours.Select(Changed)] } : series);
    }

    internal static FactorSeries[] Always(this FactorSeries[] outlet, string factor, Func<int, double, double> change) => outlet.With(factor, change, -Past);

    internal static double ValueOf(this FactorSeries[] outlet, string factor, int hour) =>
        (double)outlet.First(series => series.Factor == factor).Hours[Past + hour].Value!;

    internal static double HalvedAtNight(int hour, double value) => (hour + Past) % 24 is >= 22 or < 6 ? value / 2 : value;

    internal static IReadOnlyList<PatternHit> Hits(this FactorSeries[] outlet, PatternRule? rule = null) =>
        FindPatterns.FindHits(outlet, Onset, rule ?? Given.Newest);

    internal static IReadOnlyList<ScoredMatter> Scored(this FactorSeries[] outlet, PatternRule rule) =>
        ScoreMatters.Of(outlet.Hits(rule), outlet[0].Hours[^1].Start.AddHours(3), rule);

    private static SeriesHour Hour(int at, double value) => new(Given.First.AddHours(at), double.IsNaN(value) ? null : Math.Round(value.ToDecimal(), 2));
}
