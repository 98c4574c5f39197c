using System.Data.Common;
using System.Diagnostics;
using Npgsql;

namespace Qingjian.Bench.Whole;

/// <summary>How often rows are copied, and what differs. In all SQL <c>one</c> is the row and <c>n</c> the copy.</summary>
/// <param name="Batches">Queries that each give some copies as rows, the oldest first.</param>
/// <param name="Differs">SQL for a column, given its name and whether it is text; null where it stays.</param>
internal sealed record Series(IEnumerable<string> Batches, Func<string, bool, string?> Differs);

/// <summary>Copies rows of the main database within their table, by SQL that both engines understand.</summary>
internal sealed class Copies(DbConnection db)
{
    private readonly List<string> dropped = [];

    public bool OnPostgres => db is NpgsqlConnection;

    /// <summary>An id with six of its digits replaced by a number; for 0 the id itself.</summary>
    public static string Tagged(string column, string number, int after = 0) =>
        $"CASE WHEN {number} = 0 THEN one.{column} ELSE substr(one.{column}, 1, {after}) || substr(CAST(1000000 + {number} AS TEXT), 2) "
        + $"|| substr(one.{column}, {after + 7}) END";

    /// <summary>The numbers from one down to another, as <c>r(i)</c>.</summary>
    public static string Down(int from, int to) => $"WITH RECURSIVE r(i) AS (SELECT {from} UNION ALL SELECT i - 1 FROM r WHERE i > {to})";

    /// <summary>A day or an instant <c>n.days</c> earlier; null for a column that is neither.</summary>
    public string? Earlier(string column, bool text) =>
        text
            ? column == "day" || (column.EndsWith("_on", StringComparison.Ordinal) && column != "nobody_in_on")
                ? DayBefore(column)
                : null
            : column is "at" or "since" or "step_since" or "shows_from" || column.EndsWith("_at", StringComparison.Ordinal)
                ? $"one.{column} - CAST(n.days AS BIGINT) * 86400000"
                : null;

    /// <param name="table">The table.</param>
    /// <param name="where">Which of its rows are copied.</param>
    /// <param name="series">How often, and what differs.</param>
    /// <param name="own">SQL for columns, before what the series says.</param>
    public async Task Rows(string table, string where, Series series, params (string Column, string Sql)[] own)
    {
        var watch = Stopwatch.StartNew();
        await Run($"CREATE TEMP TABLE one AS SELECT * FROM {table} WHERE {where}");
        var columns = (await Columns(table)).FindAll(column => column.Name != "position");
        var values = columns.Select(column =>
            Array.Find(own, each => each.Column == column.Name).Sql ?? series.Differs(column.Name, column.Text) ?? $"one.\"{column.Name}\""
        );
        var insert = $"INSERT INTO {table} ({string.Join(", ", columns.Select(column => $"\"{column.Name}\""))}) SELECT {string.Join(", ", values)}";
        var rows = 0L;
        await DropIndexes(table, keys: false);
        await Run("BEGIN");
        // Now and then a tag equals the digits that it replaces.
        var fresh = columns.Contains(("id", true)) && series.Differs("id", true) is { } id ? $"{id} <> one.id" : "TRUE";
        foreach (var batch in series.Batches)
            rows += await Run($"{insert} FROM ({batch}) n CROSS JOIN one WHERE {fresh} ON CONFLICT DO NOTHING");
        await Run("COMMIT; DROP TABLE one");
        Console.WriteLine($"{table}: {rows:n0} more in {watch.Elapsed.TotalSeconds:0} s");
    }

    /// <summary>PostgreSQL makes an index several times faster than it fills one row by row.</summary>
    /// <param name="table">It goes without them until <see cref="MakeIndexes"/>.</param>
    /// <param name="keys">The unique ones too, where no copy can repeat a row.</param>
    public async Task DropIndexes(string table, bool keys)
    {
        if (!OnPostgres)
            return;
        var indexes = $"FROM pg_index LEFT JOIN pg_constraint c ON conindid = indexrelid WHERE indrelid = '{table}'::regclass AND ({keys} OR NOT indisunique)";
        var make = await Value(
            $"SELECT string_agg(coalesce('ALTER TABLE {table} ADD CONSTRAINT ' || conname || ' ' || pg_get_constraintdef(c.oid), "
                + $"replace(pg_get_indexdef(indexrelid), ' ON ONLY ', ' ON ')), ';') {indexes}"
        );
        if (make.Length == 0)
            return;
        // The search indexes rely on having no statistics, which their definition does not say.
        var settings = await Value(
            "SELECT string_agg(';ALTER INDEX ' || indexrelid::regclass || ' ALTER COLUMN ' || attnum || ' SET STATISTICS 0', '') "
                + $"FROM pg_index JOIN pg_attribute ON attrelid = indexrelid WHERE indrelid = '{table}'::regclass AND attstattarget = 0 AND NOT indisunique"
        );
        dropped.Add(make + settings);
        await Run(
            await Value($"SELECT string_agg(coalesce('ALTER TABLE {table} DROP CONSTRAINT ' || conname, 'DROP INDEX ' || indexrelid::regclass), ';') {indexes}")
        );
    }

    public async Task MakeIndexes()
    {
        var watch = Stopwatch.StartNew();
        foreach (var make in dropped)
            await Run(make);
        dropped.Clear();
        Console.WriteLine($"indexes made in {watch.Elapsed.TotalSeconds:0} s");
    }

    public async Task<int> Run(string sql)
    {
        await using var command = db.CreateCommand();
        (command.CommandText, command.CommandTimeout) = (sql, 0);
        return await command.ExecuteNonQueryAsync();
    }

    public async Task<string> Value(string sql)
    {
        await using var command = db.CreateCommand();
        command.CommandText = sql;
        return $"{await command.ExecuteScalarAsync()}";
    }

    private string DayBefore(string column) =>
        OnPostgres ? $"CAST(CAST(one.{column} AS DATE) - CAST(n.days AS INTEGER) AS TEXT)" : $"date(one.{column}, -n.days || ' days')";

    private async Task<List<(string Name, bool Text)>> Columns(string table)
    {
        await using var command = db.CreateCommand();
        command.CommandText = $"SELECT * FROM {table} LIMIT 0";
        await using var none = await command.ExecuteReaderAsync();
        return
        [
            .. Enumerable
                .Range(0, none.FieldCount)
                .Select(at => (none.GetName(at), none.GetDataTypeName(at).Equals("text", StringComparison.OrdinalIgnoreCase))),
        ];
    }
}
