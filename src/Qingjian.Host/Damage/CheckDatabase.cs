namespace Qingjian.Host.Damage;

/// <summary>Finds damage in rows that nobody reads, while backups from before the damage still exist.</summary>
[Job("检查数据库是否损坏")]
internal sealed class CheckDatabase(MainDatabase database) : IRecurringJob
{
    public Task Run(CancellationToken ct) =>
        database.Kind == StorageKind.Postgres ? ReadTables(ct) : Task.Run(() => database.Damage.DetectDamage(database.Kind), ct);

    // Skips partitions: they store packets and readings, which have a check of their own.
    private async Task ReadTables(CancellationToken ct)
    {
        const string tables =
            "SELECT oid::regclass::text FROM pg_class " + "WHERE relkind = 'r' AND NOT relispartition AND relnamespace = current_schema()::regnamespace";
        try
        {
            foreach (var table in await database.Rows(tables, row => row.GetString(0), ct))
            {
                // No index contains ctid, so every page of the table is read.
                await using var read = database.Postgres.CreateCommand($"SELECT count(ctid) FROM {table}");
                read.CommandTimeout = 0;
                await read.ExecuteScalarAsync(ct);
            }
        }
        catch (Npgsql.PostgresException fault) when (database.Damage.IsMarkedBy(fault))
        {
            // The program now stops its work.
        }
    }
}
