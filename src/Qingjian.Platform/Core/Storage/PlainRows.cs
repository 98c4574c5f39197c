using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Plain SQL for what start-up reads before the ports open, because Entity Framework takes seconds for its first query. One text serves both engines,
/// with values written as <c>@p0</c>, <c>@p1</c>. No caller's area applies. A statement is sent again if PostgreSQL ended the connection, so it must do no harm
/// when it runs twice.</summary>
public static class PlainRows
{
    private const int Retries = 4;

    /// <summary>The rows of a query.</summary>
    public static async Task<List<T>> Rows<T>(this MainDatabase database, string sql, Func<DbDataReader, T> read, CancellationToken ct, params object[] values)
    {
        for (var attempt = 0; ; attempt++)
            try
            {
                await using var connection = await database.Open(ct);
                await using var command = CreateCommand(connection, sql, values);
                await using var reader = await command.ExecuteReaderAsync(ct);
                List<T> rows = [];
                while (await reader.ReadAsync(ct))
                    rows.Add(read(reader));
                return rows;
            }
            catch (NpgsqlException lost) when (lost.IsTransient && attempt < Retries)
            {
                await Task.Delay(PrepareRetry(attempt, database), ct);
            }
    }

    /// <summary>Whether a query has a row.</summary>
    public static async Task<bool> Any(this MainDatabase database, string sql, CancellationToken ct, params object[] values) =>
        (await database.Rows($"{sql} LIMIT 1", _ => "", ct, values)).Count > 0;

    /// <summary>Runs a statement that is nobody's action: it leaves no audit record.</summary>
    public static Task Execute(this MainDatabase database, string sql, CancellationToken ct, params object[] values) => database.Rows(sql, _ => "", ct, values);

    /// <summary>A text that may be absent.</summary>
    public static string? TextOrNull(this DbDataReader row, int column) => row.IsDBNull(column) ? null : row.GetString(column);

    /// <summary>A member of an enumeration, as <see cref="ModelConventions"/> stores it.</summary>
    public static T ReadEnum<T>(this DbDataReader row, int column)
        where T : struct, Enum => Enum.Parse<T>(row.GetString(column), ignoreCase: true);

    /// <summary>An instant, as <see cref="ModelConventions"/> stores it.</summary>
    public static DateTimeOffset Instant(this DbDataReader row, int column) => DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(column));

    /// <summary>A day that may be absent, as <see cref="ModelConventions"/> stores it.</summary>
    public static DateOnly? DayOrNull(this DbDataReader row, int column) =>
        row.TextOrNull(column) is { } day ? DateOnly.ParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture) : null;

    /// <summary>The rows of a query, for a caller that cannot await.</summary>
    internal static List<T> RowsSync<T>(this MainDatabase database, string sql, Func<DbDataReader, T> read)
    {
        for (var attempt = 0; ; attempt++)
            try
            {
                using DbConnection connection =
                    database.Kind == StorageKind.Embedded ? new SqliteConnection(database.SqliteConnectionString) : database.Postgres.CreateConnection();
                connection.Open();
                using var command = CreateCommand(connection, sql, []);
                using var reader = command.ExecuteReader();
                List<T> rows = [];
                while (reader.Read())
                    rows.Add(read(reader));
                return rows;
            }
            catch (NpgsqlException lost) when (lost.IsTransient && attempt < Retries)
            {
                Thread.Sleep(PrepareRetry(attempt, database));
            }
    }

    // After a restart of the server every pooled connection is dead, so the pool is cleared.
    private static TimeSpan PrepareRetry(int attempt, MainDatabase database)
    {
        database.Postgres.Clear();
        return TimeSpan.FromSeconds(Math.Min(attempt, 1));
    }

    private static DbCommand CreateCommand(DbConnection connection, string sql, object[] values)
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var value in values)
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = ($"@p{command.Parameters.Count}", value);
            command.Parameters.Add(parameter);
        }
        return command;
    }
}
