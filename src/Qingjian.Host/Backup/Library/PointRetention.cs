namespace Qingjian.Host.Backup.Library;

/// <summary>Decides which restore points a library retains. Only days that have a point count, so neither a long shutdown nor a wrong clock empties the
/// library.</summary>
internal static class PointRetention
{
    private const int WholeDays = 2,
        Days = 7,
        Weeks = 4,
        Months = 12;

    /// <summary>Retains all points of the last two days, and the last point of each of 7 days, 4 weeks and 12 months.</summary>
    /// <param name="points">In the order in which they were made.</param>
    public static HashSet<T> SelectRetained<T>(IEnumerable<T> points, Func<T, DateOnly> dayOf)
    {
        var newest = points.Reverse().ToList();
        return
        [
            .. newest.GroupBy(dayOf).Take(WholeDays).SelectMany(day => day),
            .. LastOfEach(day => day.DayNumber, Days),
            // Day 0 is a Monday.
            .. LastOfEach(day => day.DayNumber / 7, Weeks),
            .. LastOfEach(day => day.Year * 12 + day.Month, Months),
        ];

        IEnumerable<T> LastOfEach(Func<DateOnly, int> period, int max) => newest.DistinctBy(point => period(dayOf(point))).Take(max);
    }
}
