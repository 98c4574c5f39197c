using Qingjian.Judgement.Patterns;

namespace Qingjian.Bench.Detection;

/// <summary>The hours of a real or simulated outlet. Days and hours are numbered from <see cref="Origin"/>, which is a Monday.</summary>
/// <param name="Group">Where its values come from; the figures are given for each group.</param>
/// <param name="Factors">All over the same whole days.</param>
/// <param name="Watched">Codes of the factors into which manipulations are laid.</param>
/// <param name="CountedFrom">First day that counts. The earlier ones are its history.</param>
internal sealed record Outlet(string Name, string Group, IReadOnlyList<FactorSeries> Factors, IReadOnlyList<string> Watched, int CountedFrom)
{
    public static readonly DateTime Origin = new(2027, 1, 4);

    private const int HistoryDays = 92;

    public int Days => Factors[0].Hours.Count / 24;

    /// <summary>What the check of the night after a day finds. It is given nothing of later days.</summary>
    public IReadOnlyList<PatternHit> HitsOf(int day, PatternRule rule)
    {
        var hours = (24 * Math.Max(0, day + 1 - HistoryDays))..(24 * (day + 1));
        var known = Factors.Select(series => series with { Hours = series.Hours.Take(hours).ToList() }).ToList();
        return FindPatterns.MergeAcrossFactors(FindPatterns.FindHits(known, Origin.AddDays(day), rule));
    }

    public static decimal StepOf(int decimals) => new(1, 0, 0, false, (byte)decimals);

    public static SeriesHour HourOf(int hour, double? value, int decimals)
    {
        var sent = value is { } number ? Math.Round((decimal)number, decimals) : (decimal?)null;
        return new(Origin.AddHours(hour), sent) { Measured = sent, Received = sent is not null };
    }
}
