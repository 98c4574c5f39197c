namespace Qingjian.Cases.Quality.Statistics;

/// <summary>A distribution of day counts as grouped by the database: each value with its frequency.</summary>
internal sealed class DaySpread(IEnumerable<(int Days, int Cases)> counts)
{
    private readonly List<(int Days, int Cases)> sorted = [.. counts.OrderBy(each => each.Days)];

    public int Cases => sorted.Sum(each => each.Cases);

    /// <summary>The middle value, or the mean of the two middle values; null if there are none.</summary>
    public decimal? Median => (ValueAtRank((Cases + 1) / 2) + ValueAtRank(Cases / 2 + 1)) / 2m;

    /// <summary>The 90th percentile: the least value that nine in ten do not exceed; null if there are none.</summary>
    public int? P90 => ValueAtRank((int)Math.Ceiling(Cases * 0.9m));

    private int? ValueAtRank(int rank)
    {
        foreach (var (days, cases) in sorted)
            if ((rank -= cases) <= 0)
                return days;
        return null;
    }
}
