using System.Data.Common;
using System.Globalization;
using System.Text.Json;
using Microsoft.Data.Sqlite;
using Npgsql;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Tests.Released;

/// <summary>Every row of a main database, to be looked for again after its migrations.</summary>
internal sealed class StoredRows
{
    private sealed record Table(IReadOnlyList<string> Columns, IReadOnlyList<string?[]> Rows);

    /// <summary>Where the rows of a released table lie now that a migration has moved them: a query that gives them under their old names.
    /// Only <c>position</c>, the place within the old table, may be left out. <c>table.column</c> is a list that lay there as JSON: its lines, each with the
    /// id of the row that had it.</summary>
    private static readonly Dictionary<string, string> Moved = new()
    {
        ["matters_step"] = """
            SELECT id, object_type, object_id, at, person_id, person_name, post, kind, title, reason, from_state, to_state, sha256 FROM platform_step
            """,
        ["registry_import"] = """
            SELECT i.*, COALESCE(part.rows, '[]') AS rows FROM registry_import i
            LEFT JOIN registry_import_part part ON part.import_id = i.id AND part.number = 0
            """,
        ["matters_counter"] = "SELECT series AS kind, division, year, last FROM platform_counter",
        ["matters_paper"] = "SELECT * FROM platform_paper",
        ["matters_paper_file"] = "SELECT * FROM platform_paper_file",
        ["matters_paper_number"] = "SELECT * FROM platform_paper_number",
        ["monitoring_order_step"] = """
            SELECT id, object_id AS order_id, at, person_id, person_name, post, kind, title, reason, from_state, to_state, path FROM platform_step
            WHERE object_type = 'order'
            """,
        ["monitoring_mark_step"] = """
            SELECT id, object_id AS mark_id, at, person_id, person_name, post, kind, title, reason FROM platform_step WHERE object_type = 'mark'
            """,
        ["monitoring_card.steps"] = "SELECT object_id AS id, at, person_name AS \"by\", title AS act, reason FROM platform_step WHERE object_type = 'card'",
        ["insight_report.steps"] = "SELECT object_id AS id, at, person_name AS who, post, title, reason FROM platform_step WHERE object_type = 'report'",
        ["monitoring_order_counter"] = "SELECT year, last FROM platform_counter WHERE series = 'order'",
        ["monitoring_control_counter"] = "SELECT year, last FROM platform_counter WHERE series = 'control'",
    };

    private readonly Dictionary<string, Table> tables = [];

    /// <summary>Reads all tables of the main database.</summary>
    /// <param name="folder">Data folder.</param>
    /// <param name="database">Connection string on PostgreSQL; null for SQLite.</param>
    public static async Task<StoredRows> Read(string folder, string? database)
    {
        await using var connection = await Open(folder, database);
        var found = new StoredRows();
        foreach (var name in await Names(connection))
            found.tables[name] = await Ask(connection, $"SELECT * FROM {name}");
        foreach (var list in Moved.Keys.Where(name => name.Contains('.', StringComparison.Ordinal)))
            found.TakeApart(list);
        return found;
    }

    /// <summary>Runs statements that add rows to the main database.</summary>
    public static async Task Add(string folder, string? database, string sql)
    {
        await using var connection = await Open(folder, database);
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>The tables that have no row.</summary>
    public IEnumerable<string> Empty => tables.Where(table => table.Value.Rows.Count == 0).Select(table => table.Key);

    /// <summary>What the rows of a table have in one column.</summary>
    public IEnumerable<string> Values(string table, string column) => Lines(tables[table], [column]);

    private void TakeApart(string list)
    {
        var (name, column) = (list.Split('.')[0], list.Split('.')[1]);
        if (!tables.TryGetValue(name, out var whole) || !whole.Columns.Contains(column))
            return;
        var (id, place) = (whole.Columns.ToList().IndexOf("id"), whole.Columns.ToList().IndexOf(column));
        var lines = whole.Rows.SelectMany(row => JsonElement.Parse(row[place]!).EnumerateArray().Select(line => (Id: row[id], Line: line))).ToList();
        var fields = lines.SelectMany(each => each.Line.EnumerateObject()).Select(field => field.Name).Distinct().ToList();
        tables[list] = new(
            ["id", .. fields.Select(ModelConventions.ToSnakeCase)],
            [.. lines.Select(each => (string?[])[each.Id, .. fields.Select(field => Text(each.Line.GetProperty(field)))])]
        );
        tables[name] = new([.. whole.Columns.Where((_, at) => at != place)], [.. whole.Rows.Select(row => row.Where((_, at) => at != place).ToArray())]);
    }

    /// <summary>Looks for these rows in the same installation later. More tables, columns and rows are fine.</summary>
    /// <returns>A sentence for each table that is not whole.</returns>
    public async Task<IReadOnlyList<string>> LostIn(string folder, string? database)
    {
        await using var connection = await Open(folder, database);
        var there = await Names(connection);
        var lost = new List<string>();
        foreach (var (name, old) in tables)
        {
            var moved = Moved.GetValueOrDefault(name);
            if (moved is null && !there.Contains(name))
            {
                lost.Add($"{name} is gone. If its rows were moved, say in {nameof(StoredRows)}.{nameof(Moved)} where they lie.");
                continue;
            }
            var now = await Ask(connection, moved ?? $"SELECT * FROM {name}");
            var columns = old.Columns.Where(column => moved is null || column != "position").ToList();
            if (columns.Except(now.Columns).ToList() is { Count: > 0 } gone)
            {
                lost.Add($"{name} has no {string.Join(", ", gone)} any more.");
                continue;
            }
            var missing = Lines(old, columns).ToList();
            var kept = Lines(now, columns).CountBy(line => line).ToDictionary();
            missing.RemoveAll(line => kept.TryGetValue(line, out var left) && left > 0 && (kept[line] = left - 1) >= 0);
            if (missing.Count > 0)
                lost.Add($"{name}: {missing.Count} of {old.Rows.Count} rows are gone or changed, such as {missing[0]}");
        }
        return lost;
    }

    private static IEnumerable<string> Lines(Table table, List<string> columns)
    {
        var places = columns.Select(column => table.Columns.ToList().IndexOf(column)).ToList();
        return table.Rows.Select(row => string.Join(" | ", places.Select(place => row[place] ?? "NULL")));
    }

    private static async Task<DbConnection> Open(string folder, string? database)
    {
        DbConnection connection = database is null
            ? new SqliteConnection($"Data Source={Path.Combine(folder, "house.db")};Pooling=False")
            : new NpgsqlConnection($"{database};Pooling=False");
        await connection.OpenAsync();
        return connection;
    }

    private static async Task<HashSet<string>> Names(DbConnection connection) =>
        [
            .. (
                await Ask(
                    connection,
                    connection is SqliteConnection
                        ? "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%' AND name NOT LIKE 'platform_search_pairs%'"
                        : "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"
                )
            ).Rows.Select(row => row[0]!),
        ];

    private static async Task<Table> Ask(DbConnection connection, string sql)
    {
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await using var reader = await command.ExecuteReaderAsync();
        var rows = new List<string?[]>();
        while (await reader.ReadAsync())
            rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(place => Text(reader.GetValue(place)))]);
        return new Table([.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetName)], rows);
    }

    private static string? Text(object value) =>
        value switch
        {
            JsonElement { ValueKind: JsonValueKind.Null } => null,
            JsonElement { ValueKind: JsonValueKind.String } text when text.TryGetDateTimeOffset(out var at) => Text(at.ToUnixTimeMilliseconds()),
            DBNull => null,
            bool yes => yes ? "1" : "0",
            byte[] bytes => Convert.ToHexString(bytes),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture),
        };
}
