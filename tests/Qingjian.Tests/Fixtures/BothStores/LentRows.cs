using System.Collections.Concurrent;
using System.Data.Common;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Qingjian.Tests.Fixtures.BothStores;

/// <summary>The rows of SQLite that a query reads, as PostgreSQL's COPY takes them.</summary>
internal sealed partial class LentRows
{
    private const int MaxRows = 3_000;
    private readonly Dictionary<string, (string Columns, string Lines)> tables = [];

    public static LentRows None { get; } = new() { Whole = false };

    /// <summary>Of the whole run, by table: why PostgreSQL did not take its rows, or null once it has taken some. A column of the wrong type refuses them
    /// always, a story that damages its rows on purpose only then.</summary>
    public static ConcurrentDictionary<string, string?> Refusals { get; } = new();

    /// <summary>Whether they are all that the query reads.</summary>
    public bool Whole { get; private set; } = true;

    public static LentRows Read(SqliteConnection from, string sql)
    {
        var rows = new LentRows();
        rows.Add(from, sql);
        return rows;
    }

    /// <summary>Puts them in the place of what these tables hold, within the open transaction.</summary>
    /// <returns>Whether PostgreSQL took them.</returns>
    public bool LendTo(DbConnection postgres)
    {
        // Without foreign keys and triggers: the rows are complete as they are.
        var empty = $"SET LOCAL session_replication_role = replica; {string.Concat(tables.Keys.Select(table => $"DELETE FROM {table};"))}";
        using (var command = new NpgsqlCommand(empty, (NpgsqlConnection)postgres))
            command.ExecuteNonQuery();
        foreach (var (table, (columns, lines)) in tables.Where(table => table.Value.Lines.Length > 0))
        {
            try
            {
                using (var copy = ((NpgsqlConnection)postgres).BeginTextImport($"COPY {table} ({columns}) FROM STDIN"))
                    copy.Write(lines);
                Refusals[table] = null;
            }
            catch (PostgresException fault)
            {
                if (!IsAboutNul(fault))
                    Refusals.TryAdd(table, $"PostgreSQL does not take the rows of {table}: {fault.MessageText} ({fault.Where})");
                return false;
            }
        }
        return true;
    }

    /// <summary>PostgreSQL keeps no U+0000 in a text, and the program says so to whoever sends one.</summary>
    public static bool IsAboutNul(Exception fault) => fault is PostgresException { SqlState: PostgresErrorCodes.CharacterNotInRepertoire };

    private void Add(SqliteConnection from, string sql)
    {
        foreach (var name in Named().Matches(sql).Select(found => found.Groups[1].Value).Where(name => !tables.ContainsKey(name)))
        {
            using var command = from.CreateCommand();
            command.CommandText = $"SELECT CASE type WHEN 'view' THEN sql ELSE '' END FROM sqlite_master WHERE name = '{name}'";
            if (command.ExecuteScalar() is not string view)
                continue;
            if (view.Length > 0)
            {
                Add(from, view);
                continue;
            }
            command.CommandText = $"SELECT * FROM {name} LIMIT {MaxRows}";
            using var rows = command.ExecuteReader();
            var (places, lines, count) = (Enumerable.Range(0, rows.FieldCount).ToList(), new StringBuilder(), 0);
            for (; rows.Read(); count++)
                lines.AppendJoin('\t', places.Select(place => Field(rows.GetValue(place)))).Append('\n');
            Whole &= count < MaxRows;
            tables[name] = (string.Join(", ", places.Select(place => $"\"{rows.GetName(place)}\"")), count < MaxRows ? lines.ToString() : "");
        }
    }

    private static string Field(object value) =>
        value switch
        {
            DBNull => @"\N",
            byte[] bytes => $@"\\x{Convert.ToHexString(bytes)}",
            string text => Special().Replace(text, sign => $"\\{sign.Value}"),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        };

    [GeneratedRegex(@"\b(?:FROM|JOIN) ""?(\w+)")]
    private static partial Regex Named();

    [GeneratedRegex(@"[\\\t\n\r]")]
    private static partial Regex Special();
}
