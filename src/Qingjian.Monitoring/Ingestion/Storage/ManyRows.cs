namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>Plain SQL for a row of each logger or outlet, on both engines.</summary>
internal static class ManyRows
{
    // SQLite looks each parameter up by its name, so a longer statement costs more a row.
    private const int MaxSqliteValues = 150,
        MaxPostgresValues = 800;

    /// <summary>Writes the rows with few statements. Call it inside a transaction, or each waits for the disk.</summary>
    /// <param name="db">The installation.</param>
    /// <param name="into">Table and columns.</param>
    /// <param name="rows">All of the same length, each key once.</param>
    /// <param name="onConflict">What follows <c>ON CONFLICT</c>.</param>
    /// <param name="ct">Cancels.</param>
    public static async Task Upsert(this DbContext db, string into, IReadOnlyList<object?[]> rows, string onConflict, CancellationToken ct)
    {
        if (rows.Count == 0)
            return;
        var width = rows[0].Length;
        foreach (var batch in rows.Chunk((db.Database.IsSqlite() ? MaxSqliteValues : MaxPostgresValues) / width))
        {
            var placeholders = batch.Select((_, row) => $"({string.Join(',', Enumerable.Range(row * width, width).Select(at => $"{{{at}}}"))})");
            var sql = $"INSERT INTO {into} VALUES {string.Join(',', placeholders)} ON CONFLICT {onConflict}";
            await db.Database.ExecuteSqlRawAsync(sql, batch.SelectMany(row => row).Select(value => value!), ct);
        }
    }
}
