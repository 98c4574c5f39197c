using Npgsql;

namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>Deletes old months: a partition is dropped as a whole, which costs nothing however many rows it has.</summary>
internal static class PostgresPartitions
{
    /// <summary>Drops the monthly partitions that ended before a moment; a month that is only partly past stays.</summary>
    /// <param name="table">Partitioned by <see cref="PostgresWriter"/>.</param>
    /// <param name="beforeLocal">Milliseconds of Beijing time since 1970.</param>
    /// <returns>Names of the partitions dropped.</returns>
    /// <exception cref="PostgresException">Somebody reads one of them.</exception>
    public static IReadOnlyList<string> DropBefore(PostgresServers source, string table, long beforeLocal, IReadOnlySet<Month>? sparedMonths = null)
    {
        var expiredNames = new List<string>();
        using (
            var command = source.CreateCommand("SELECT c.relname FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid WHERE i.inhparent = to_regclass($1)")
        )
        {
            command.Parameters.Add(new() { Value = table });
            using var rows = command.ExecuteReader();
            while (rows.Read())
                if (ParseMonth(rows.GetString(0)) is { } month && month.Next.StartLocal <= beforeLocal && sparedMonths?.Contains(month) != true)
                    expiredNames.Add(rows.GetString(0));
        }
        if (expiredNames.Count == 0)
            return expiredNames;
        using var connection = source.OpenConnection();
        foreach (var name in expiredNames)
        {
            // A drop that waits, for example for a backup, blocks everybody else who needs the table. So it times out and is tried again in an hour.
            using var transaction = connection.BeginTransaction();
            using var drop = new NpgsqlCommand($"SET LOCAL lock_timeout = '200ms'; DROP TABLE IF EXISTS monitoring.{name}", connection);
            drop.ExecuteNonQuery();
            transaction.Commit();
        }
        return expiredNames;
    }

    // Reads the month from a partition name such as raw_chunk_2026_07.
    private static Month? ParseMonth(string name) =>
        name.Length > 8
        && int.TryParse(name.AsSpan(name.Length - 7, 4), NumberStyles.None, CultureInfo.InvariantCulture, out var year)
        && name[^3] == '_'
        && int.TryParse(name.AsSpan(name.Length - 2), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number is >= 1 and <= 12
            ? new Month(year, number)
            : null;
}
