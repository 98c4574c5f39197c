namespace Qingjian.Registry.Grids;

/// <summary>巡查覆盖率: on how many of the last days the latest round was no older than it may be.</summary>
internal static class Coverage
{
    /// <summary>Per cent of the days, rounded down: only a grid that was never late has 100.</summary>
    /// <param name="rounds">When rounds began.</param>
    /// <param name="everyDays">The most days allowed between two rounds.</param>
    /// <param name="days">Days looked at, each up to the hour of <paramref name="now"/>.</param>
    /// <param name="now">End of the last day.</param>
    public static int CalculatePercent(IReadOnlyCollection<DateTimeOffset> rounds, int everyDays, int days, DateTimeOffset now)
    {
        var covered = Enumerable.Range(0, days).Select(back => now.AddDays(-back)).Count(day => rounds.Any(at => at <= day && at >= day.AddDays(-everyDays)));
        return covered * 100 / days;
    }
}
