namespace Qingjian.Platform.Core.Storage;

/// <summary>After a restore, serial numbers go on above 100,000 plus the minutes that have passed of their year. The floor comes from the clock,
/// because the restored data know neither the series that began after the backup nor an earlier restore of the same backup.</summary>
public static class SerialFloor
{
    /// <summary>The counter that holds the floor of each year.</summary>
    internal const string Series = "restore-floor";

    // Above what a series reaches in a year, and low enough for six digits until the year ends.
    private const int BaseNumber = 100_000;

    // An order is numbered in the year of the day that was judged, so January still takes numbers of the year before.
    private const int DaysBack = 31;

    // A series without a year is counted under the year 0, and its minutes from the start of this one.
    private const int FirstYear = 2026;

    /// <summary>Raises the floor of each year whose numbers may have been given since the backup, and that of the series without a year.</summary>
    public static async Task Raise(MainDatabase database, DateTimeOffset backupAt, DateTimeOffset now, CancellationToken ct)
    {
        for (var year = BeijingTime.DayOf(backupAt).AddDays(-DaysBack).Year; year <= BeijingTime.DayOf(now).Year; year++)
            await RaiseYear(year, since: year);
        await RaiseYear(0, since: FirstYear);

        Task RaiseYear(int year, int since) =>
            database.Execute(
                """
                INSERT INTO platform_counter (series, division, year, last) VALUES (@p0, '', @p1, @p2)
                ON CONFLICT (series, division, year) DO UPDATE SET last = excluded.last WHERE excluded.last > platform_counter.last
                """,
                ct,
                Series,
                year,
                BaseNumber + (int)(now - new DateTimeOffset(since, 1, 1, 0, 0, 0, BeijingTime.Offset)).TotalMinutes
            );
    }
}
