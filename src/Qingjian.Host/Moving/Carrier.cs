using System.Diagnostics;
using Npgsql;

namespace Qingjian.Host.Moving;

/// <summary>Copies the tables in one pass of a move to PostgreSQL. The checksums of a part are committed with its rows, so a killed pass resumes after its last
/// committed part.</summary>
internal sealed class Carrier(NpgsqlConnection target, TextWriter output) : ITableCopier
{
    private const string ProgressTable = $"{MoveMarks.Schema}.carried";

    /// <summary>Creates the schema that marks a move in progress, and the table that records what was copied.</summary>
    public const string Schema = $"""
        CREATE SCHEMA {MoveMarks.Schema};
        CREATE TABLE {ProgressTable} (part TEXT NOT NULL, stamp TEXT, name TEXT NOT NULL, count BIGINT NOT NULL, sum TEXT NOT NULL);
        """;

    private static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(5);
    private (string Name, string? Stamp, long Rows, long Written) part = ("", null, 0, 0);
    private long steps,
        lastReportAt;

    public NpgsqlConnection Target => target;

    /// <summary>Row count and checksum of each table over all parts so far, as read from the new database.</summary>
    public SortedDictionary<string, RowSum> Tables { get; } = new(StringComparer.Ordinal);

    public void CopyPart(string name, string? stamp, Action carry)
    {
        (part, lastReportAt) = ((name, stamp, 0, 0), Stopwatch.GetTimestamp());
        if (stamp is not null && TryLoadSavedSums())
        {
            output.WriteLine($"{name}：{part.Rows:N0} 行，上次迁移之后没有变化");
            return;
        }
        using var transaction = target.BeginTransaction();
        Run($"DELETE FROM {ProgressTable} WHERE part = $1", name);
        carry();
        transaction.Commit();
        output.WriteLine($"{name}：{part.Rows:N0} 行，这次写入 {part.Written:N0} 行，读回相符");
    }

    public void CopyRows(TableRows tableRows)
    {
        steps = 0;
        var mirror = new Mirror(target, tableRows, () => ReportProgress(tableRows.Table));
        var (storedSum, written) = mirror.Run();
        foreach (var column in mirror.Replaced)
            output.WriteLine($"注意：{column} 里有 PostgreSQL 存不了的字符 U+0000，已换成 U+FFFD。这样的行如果有存证，全面核验会指出它。");
        var sum = storedSum.Sum.ToString(CultureInfo.InvariantCulture);
        Run($"INSERT INTO {ProgressTable} VALUES ($1, nullif($2, ''), $3, $4, $5)", part.Name, part.Stamp ?? "", tableRows.Table, storedSum.Rows, sum);
        Add(tableRows.Table, storedSum);
        part.Written += written;
    }

    public void Run(string sql) => Run(sql, []);

    private void Run(string sql, params object[] values)
    {
        using var command = CreateCommand(sql, values);
        command.ExecuteNonQuery();
    }

    private NpgsqlCommand CreateCommand(string sql, object[] values)
    {
        var command = new NpgsqlCommand(sql, target);
        foreach (var value in values)
            command.Parameters.Add(new() { Value = value });
        return command;
    }

    private bool TryLoadSavedSums()
    {
        using var find = CreateCommand($"SELECT name, count, sum FROM {ProgressTable} WHERE part = $1 AND stamp = $2", [part.Name, part.Stamp!]);
        using var rows = find.ExecuteReader();
        while (rows.Read())
            Add(rows.GetString(0), new(rows.GetInt64(1), UInt128.Parse(rows.GetString(2), CultureInfo.InvariantCulture)));
        return rows.HasRows;
    }

    private void Add(string table, RowSum sum)
    {
        Tables[table] = Tables.GetValueOrDefault(table) + sum;
        part.Rows += sum.Rows;
    }

    private void ReportProgress(string table)
    {
        if (++steps % 16 != 0 || Stopwatch.GetElapsedTime(lastReportAt) < ReportInterval)
            return;
        lastReportAt = Stopwatch.GetTimestamp();
        output.WriteLine($"  {part.Name} · {table}：已比对、写入或读回 {steps:N0} 行……");
    }
}
