using System.Diagnostics;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Bench.Whole;

/// <summary>The hours and days of the demo city's last week, for every copy of the city and every week before. They count as judged.</summary>
internal sealed class PastReadings(Copies copies, MainDatabase store, DateOnly today, int weeks)
{
    private const long Week = 7 * 86_400;
    private static readonly PeriodKind[] Kinds = [PeriodKind.Hour, PeriodKind.Day];
    private readonly long end = new DateTimeOffset(today, TimeOnly.MinValue, TimeSpan.Zero).ToUnixTimeSeconds();

    public async Task Grow()
    {
        var watch = Stopwatch.StartNew();
        var rows = copies.OnPostgres ? await Partitions() : Files();
        Console.WriteLine($"readings: {rows:n0} more in {watch.Elapsed.TotalSeconds:0} s");
    }

    private long Files()
    {
        List<StoredReading> last;
        using (var stored = new SqliteReadingStore(store.Folder))
            last = [.. Kinds.SelectMany(kind => stored.ReadAll(kind, end - Week, end + Week)).OrderBy(reading => reading.Time)];
        var names = last.Select(reading => reading.Mn)
            .Distinct()
            .ToDictionary(mn => mn, mn => Enumerable.Range(0, Place.Cities).Select(city => city == 0 ? mn : $"A{city}{mn[2..]}").ToList());
        var all =
            from week in Enumerable.Range(0, weeks + 1).Reverse()
            from reading in last
            where week == 0 || reading.Time < end
            select reading with
            {
                Time = reading.Time - week * Week,
            };
        var rows = 0L;
        using var months = new MonthFiles(store.Folder, "readings");
        foreach (var month in all.GroupBy(reading => Month.OfLocal(reading.Time * 1000)))
        {
            using var file = new SqliteReadingFile(months.PathOf(month.Key));
            file.Begin();
            foreach (var slot in month.GroupBy(reading => (reading.Kind, reading.Time)))
                for (var city = 0; city < Place.Cities; city++)
                    foreach (var reading in slot)
                        if (city > 0 || reading.Time < end - Week - 86_400)
                        {
                            file.Write(new IncomingReading(names[reading.Mn][city], reading.Kind, reading.Time, reading.Parts[0]));
                            rows++;
                        }
            file.Commit();
        }
        return rows;
    }

    private async Task<long> Partitions()
    {
        using (var writer = new PostgresWriter(store.Postgres, PostgresWriter.Readings))
            foreach (var kind in Kinds)
                for (var at = end - (weeks + 1) * Week; at < end; at += Week)
                    writer.EnsurePartition($"monitoring.reading_{(int)kind}", Month.OfLocal(at * 1000), 1000);
        var (cities, stations) = (Growth.Cities(Place.Cities), await copies.Value("SELECT count(*) FROM monitoring.reading_station"));
        await copies.Rows("monitoring.reading_station", "TRUE", cities, ("no", $"one.no + n.i * {stations}"));
        await copies.Run($"DELETE FROM monitoring.reading WHERE time < {end - Week}");
        await copies.Rows("monitoring.reading", "kind IN (3, 4)", cities, ("station", $"one.station + n.i * {stations}"));
        await copies.Run($"CREATE TEMP TABLE week AS SELECT * FROM monitoring.reading WHERE kind IN (3, 4) AND time < {end} ORDER BY time, station");
        await copies.DropIndexes("monitoring.reading", keys: true);
        var rows = 0L;
        for (var week = weeks; week > 0; week--)
            rows += await copies.Run($"INSERT INTO monitoring.reading SELECT time - {week * Week}, station, 0, kind, parts FROM week");
        return rows;
    }
}
