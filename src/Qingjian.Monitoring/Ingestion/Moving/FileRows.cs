using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Moving;

/// <summary>The rows of month files, one by one.</summary>
internal static class FileRows
{
    public static IEnumerable<T> ReadRows<T>(this SqliteFile file, string sql, Func<SqliteStatement, T> read)
    {
        using var row = file.Prepare(sql);
        while (row.Step())
            yield return read(row);
    }

    /// <summary>Reads the rows of all months, oldest first.</summary>
    public static IEnumerable<T> ReadRows<T>(this MonthFiles files, string sql, Func<SqliteStatement, T> read)
    {
        foreach (var month in files.List())
        {
            using var lease = files.Rent(month);
            foreach (var row in lease?.File.ReadRows(sql, read) ?? [])
                yield return row;
        }
    }

    public static List<string> ReadStations(this SqliteFile file) => [.. file.ReadRows("SELECT mn FROM station ORDER BY no", row => row.Text(0))];
}
