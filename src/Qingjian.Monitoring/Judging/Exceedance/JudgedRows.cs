using System.Data.Common;
using Microsoft.EntityFrameworkCore.Storage;
using Npgsql;
using Qingjian.Judgement.Limits;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>Packed verdicts in the main database, in plain SQL both engines understand, in the transaction of the context.</summary>
internal sealed class JudgedRows(MonitoringDb db)
{
    private const int RowsAtOnce = 200;

    // The hours of a year.
    private const int MaxSlotsNamed = 9000;

    /// <summary>Rows of some outlets in a stretch of slots (inclusive), by outlet and slot.</summary>
    public async Task<Dictionary<(string OutletId, int Slot), JudgedRow>> Read(
        LimitPeriod period,
        IReadOnlyCollection<string>? outlets,
        int from,
        int through,
        CancellationToken ct
    )
    {
        ModuleDb.NotePlainRead("monitoring_judged");
        var found = new Dictionary<(string, int), JudgedRow>();
        if (outlets is { Count: 0 } || through < from)
            return found;
        await using var command = await CreateCommand("", ct);
        // Rows are stored by slot. When the slots are listed, the rows of other outlets in between are not read; SQLite keeps the order of a cross join.
        var listsSlots = outlets is not null && (long)through - from < MaxSlotsNamed;
        command.CommandText = $"""
            SELECT o.outlet_id, j.slot, l.codes, j.body
            FROM {(listsSlots ? "monitoring_judged_outlet o CROSS JOIN monitoring_judged j" : "monitoring_judged j CROSS JOIN monitoring_judged_outlet o")}
            CROSS JOIN monitoring_judged_layout l WHERE o.no = j.outlet AND l.no = j.layout AND j.period = @period
            AND j.slot {(listsSlots ? $"IN ({string.Join(',', Enumerable.Range(from, through - from + 1))})" : "BETWEEN @from AND @through")}
            {(outlets is null ? "" : $"AND o.outlet_id {BuildInClause(command, outlets)}")}
            """;
        Add(command, "@period", (int)period);
        Add(command, "@from", from);
        Add(command, "@through", through);
        await using var reader = await command.ExecuteReaderAsync(ct);
        while (await reader.ReadAsync(ct))
        {
            var row = JudgedRow.Read(reader.GetString(0), period, reader.GetInt32(1), reader.GetString(2), (byte[])reader.GetValue(3));
            found[(row.OutletId, row.Slot)] = row;
        }
        return found;
    }

    /// <summary>Ids of the outlets that were ever judged.</summary>
    public Task<List<string>> ListOutlets(CancellationToken ct) =>
        db.Database.SqlQuery<string>($"SELECT outlet_id AS \"Value\" FROM monitoring_judged_outlet").ToListAsync(ct);

    /// <summary>The first slot that has a row, or null.</summary>
    public async Task<int?> FindFirstSlot(LimitPeriod period, CancellationToken ct)
    {
        await using var command = await CreateCommand("SELECT min(slot) FROM monitoring_judged WHERE period = @period", ct);
        Add(command, "@period", (int)period);
        return await command.ExecuteScalarAsync(ct) is { } value and not DBNull
            ? Convert.ToInt32(value, System.Globalization.CultureInfo.InvariantCulture)
            : null;
    }

    /// <summary>Writes rows, replacing any earlier row of the same outlet and slot. Call inside a transaction.</summary>
    /// <param name="rows">Rows.</param>
    /// <param name="batch">Id of the audit record, whose evidence entry holds the root.</param>
    /// <param name="book">Digest of the rulebook.</param>
    /// <param name="root">Root over the digests of the verdicts.</param>
    /// <param name="verdicts">How many verdicts.</param>
    /// <param name="ct">Cancels.</param>
    public async Task Write(IReadOnlyList<JudgedRow> rows, string batch, string book, string root, int verdicts, CancellationToken ct)
    {
        if (rows.Count == 0)
            return;
        var outlets = await EnsureNumbers("monitoring_judged_outlet", "outlet_id", rows.Select(row => row.OutletId), ct);
        var layouts = await EnsureNumbers("monitoring_judged_layout", "codes", rows.Select(row => row.Layout), ct);
        var number = await InsertBatch(batch, book, root, verdicts, ct);
        db.NotePlainWrite("monitoring_judged");
        foreach (var rowChunk in rows.Chunk(RowsAtOnce))
        {
            await using var command = await CreateCommand("", ct);
            var sql = new StringBuilder("INSERT INTO monitoring_judged (period, slot, outlet, layout, batch, body) VALUES ");
            for (var at = 0; at < rowChunk.Length; at++)
            {
                if (at > 0)
                    sql.Append(',');
                sql.Append(
                    System.Globalization.CultureInfo.InvariantCulture,
                    $"({(int)rowChunk[at].Period},{rowChunk[at].Slot},{outlets[rowChunk[at].OutletId]},{layouts[rowChunk[at].Layout]},{number},@b{at})"
                );
                Add(command, $"@b{at}", rowChunk[at].ToBytes());
            }
            sql.Append(" ON CONFLICT (period, slot, outlet) DO UPDATE SET layout = excluded.layout, batch = excluded.batch, body = excluded.body");
            command.CommandText = sql.ToString();
            await command.ExecuteNonQueryAsync(ct);
        }
    }

    /// <summary>Removes rows. Call inside a transaction.</summary>
    public async Task Remove(IReadOnlyList<JudgedRow> rows, CancellationToken ct)
    {
        var outlets = await EnsureNumbers("monitoring_judged_outlet", "outlet_id", rows.Select(row => row.OutletId), ct);
        db.NotePlainWrite("monitoring_judged");
        foreach (var outletRows in rows.GroupBy(row => (row.Period, row.OutletId)))
        {
            await using var command = await CreateCommand(
                $"DELETE FROM monitoring_judged WHERE period = @period AND outlet = @outlet AND slot IN ({string.Join(',', outletRows.Select(row => row.Slot))})",
                ct
            );
            Add(command, "@period", (int)outletRows.Key.Period);
            Add(command, "@outlet", outlets[outletRows.Key.OutletId]);
            await command.ExecuteNonQueryAsync(ct);
        }
    }

    private async Task<int> InsertBatch(string batch, string book, string root, int verdicts, CancellationToken ct)
    {
        await using var command = await CreateCommand(
            "INSERT INTO monitoring_judged_batch (object_id, book, root, verdicts, judged_at) VALUES (@id, @book, @root, @verdicts, @at) RETURNING no",
            ct
        );
        foreach (
            var (name, value) in new (string, object)[]
            {
                ("@id", batch),
                ("@book", book),
                ("@root", root),
                ("@verdicts", verdicts),
                ("@at", db.Now.ToUnixTimeMilliseconds()),
            }
        )
            Add(command, name, value);
        return Convert.ToInt32(await command.ExecuteScalarAsync(ct), System.Globalization.CultureInfo.InvariantCulture);
    }

    // Only values without a number are inserted: in PostgreSQL even an insert that does nothing uses up a number, and the numbers would run out.
    private async Task<Dictionary<string, int>> EnsureNumbers(string table, string column, IEnumerable<string> values, CancellationToken ct)
    {
        var (numbers, wanted) = (new Dictionary<string, int>(StringComparer.Ordinal), values.Distinct().ToList());
        await Fetch();
        wanted.RemoveAll(numbers.ContainsKey);
        if (wanted.Count == 0)
            return numbers;
        await db.Upsert($"{table} ({column})", wanted.ConvertAll<object?[]>(value => [value]), $"({column}) DO NOTHING", ct);
        await Fetch();
        return numbers;

        async Task Fetch()
        {
            await using var select = await CreateCommand("", ct);
            select.CommandText = $"SELECT {column}, no FROM {table} WHERE {column} {BuildInClause(select, wanted)}";
            await using var rows = await select.ExecuteReaderAsync(ct);
            while (await rows.ReadAsync(ct))
                numbers[rows.GetString(0)] = rows.GetInt32(1);
        }
    }

    // Uses one parameter however many values there are, because both engines limit the number of parameters.
    private static string BuildInClause(DbCommand command, IReadOnlyCollection<string> values)
    {
        var postgres = command is NpgsqlCommand;
        Add(command, "@among", postgres ? values.ToArray() : JsonSerializer.Serialize(values));
        return postgres ? "= ANY(@among)" : "IN (SELECT value FROM json_each(@among))";
    }

    private async Task<DbCommand> CreateCommand(string sql, CancellationToken ct)
    {
        if (db.Database.GetDbConnection().State != System.Data.ConnectionState.Open)
            await db.Database.OpenConnectionAsync(ct);
        var command = db.Database.GetDbConnection().CreateCommand();
        command.CommandText = sql;
        command.Transaction = db.Database.CurrentTransaction?.GetDbTransaction();
        return command;
    }

    private static void Add(DbCommand command, string name, object value)
    {
        var parameter = command.CreateParameter();
        (parameter.ParameterName, parameter.Value) = (name, value);
        command.Parameters.Add(parameter);
    }
}
