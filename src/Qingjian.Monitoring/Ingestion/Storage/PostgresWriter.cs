using System.Collections.Concurrent;
using Npgsql;

namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>The writing connection of a native store in this program; its durability settings are verified. A standalone program holds the store's advisory
/// lock exclusively. The programs of a cluster share the lock, which keeps a standalone program out, and take turns within their transactions.</summary>
internal sealed class PostgresWriter : IDisposable
{
    public const string Raw = "raw",
        Readings = "readings";

    private const string SchemaLock = "qingjian.schema";

    // Command time-outs in seconds. When a command takes longer, the server is assumed to be frozen.
    private const int RawTimeout = 5,
        DefaultTimeout = 30;

    // Keep-alive settings, so that the server notices within a minute when a program's machine loses power.
    private const string KeepAliveOptions = "-c tcp_keepalives_idle=30 -c tcp_keepalives_interval=10 -c tcp_keepalives_count=3 -c tcp_user_timeout=60000";

    // No server time-out ends a session whose program froze in the middle of a COPY or a message, so a program that waits for its lock ends the session.
    private const string EndFrozenSql = """
        SELECT pg_terminate_backend(a.pid) FROM pg_locks l JOIN pg_stat_activity a ON a.pid = l.pid
        WHERE l.locktype = 'advisory' AND l.granted AND l.objsubid = 1 AND a.datname = current_database()
            AND ((l.classid::bigint << 32) | l.objid::bigint) IN (SELECT hashtextextended(turn, 0) FROM unnest($1) turn)
            AND a.wait_event_type = 'Client' AND a.state_change < clock_timestamp() - interval '5 seconds'
        """;

    private const int MaxWaits = 15;

    private readonly ConcurrentDictionary<string, bool> partitions = new(StringComparer.Ordinal);
    private readonly bool shared;
    private readonly int timeoutSeconds;
    private long tryAgainAt;

    /// <param name="store"><see cref="Raw"/> or <see cref="Readings"/>.</param>
    /// <param name="cluster">The main database, where other programs write to this store too.</param>
    /// <exception cref="UnfitStoreException">A setting would weaken what an answer promises, or a program writes that does not take turns with this
    /// one.</exception>
    public PostgresWriter(PostgresServers source, string store, MainDatabase? cluster = null)
    {
        (shared, Turn, timeoutSeconds) = (cluster is not null, $"qingjian.{store}.turn", cluster is not null && store == Raw ? RawTimeout : DefaultTimeout);
        Connection = cluster?.OpenOwnSession($"qingjian {store}", KeepAliveOptions, CancellationToken.None).GetAwaiter().GetResult() ?? source.OpenConnection();
        try
        {
            PostgresFitness.EnsureFit(Connection);
            Run("SET client_min_messages = warning");
            var key = KeyOf(Connection, store);
            if (!(shared ? Scalar("SELECT pg_try_advisory_lock_shared($1)", key) is true : PostgresLock.TryTake(Connection, key)))
                throw PostgresLock.BuildLockError(Connection, key);
        }
        catch
        {
            Connection.Dispose();
            throw;
        }
    }

    public NpgsqlConnection Connection { get; }

    /// <summary>Whoever holds this lock numbers what is new in the store.</summary>
    public string Turn { get; }

    /// <summary>Waits until no session writes either store that does not take turns with this program.</summary>
    /// <exception cref="UnfitStoreException">Such a session is still writing.</exception>
    public static async Task WaitForTurn(PostgresServers source, bool shared, Action<string> say, CancellationToken ct)
    {
        await using var connection = await source.OpenConnectionAsync(ct);
        long[] keys = [KeyOf(connection, Raw), KeyOf(connection, Readings)];
        if (!shared)
        {
            await PostgresLock.WaitUntilFree(connection, keys, PostgresLock.MaxWait, say, ct);
            return;
        }
        await using var join = connection.Command("SELECT min(key) FROM unnest($1) key WHERE NOT pg_try_advisory_xact_lock_shared(key)", keys);
        for (var waited = 0; await join.ExecuteScalarAsync(ct) is long heldKey; waited++)
        {
            if (waited >= PostgresLock.MaxWait.TotalSeconds)
                throw PostgresLock.BuildLockError(connection, heldKey);
            if (waited == 0)
                say($"数据库正由一个单独运行的清鉴写入。请先停止它，再按集群启动；最多等待 {PostgresLock.MaxWait.TotalSeconds:0} 秒。");
            await Task.Delay(TimeSpan.FromSeconds(1), ct);
        }
    }

    private static long KeyOf(NpgsqlConnection connection, string store)
    {
        using var number = new NpgsqlCommand($"SELECT hashtext('qingjian.{store}')::bigint", connection);
        return (long)number.ExecuteScalar()!;
    }

    public NpgsqlCommand Command(string sql, params object[] values)
    {
        var command = Connection.Command(sql, values);
        if (shared)
            command.CommandTimeout = timeoutSeconds;
        return command;
    }

    /// <returns>Rows changed.</returns>
    public int Run(string sql, params object[] values)
    {
        using var command = Command(sql, values);
        return command.ExecuteNonQuery();
    }

    public object? Scalar(string sql, params object[] values)
    {
        using var command = Command(sql, values);
        return command.ExecuteScalar();
    }

    public NpgsqlBinaryImporter Copy(string sql)
    {
        var copy = Connection.BeginBinaryImport(sql);
        if (shared)
            copy.Timeout = TimeSpan.FromSeconds(timeoutSeconds);
        return copy;
    }

    /// <summary>Begins a transaction that holds these locks until it ends.</summary>
    public NpgsqlTransaction Begin(params string[] lockNames)
    {
        var transaction = Connection.BeginTransaction();
        try
        {
            TakeLocks(lockNames);
            return transaction;
        }
        catch
        {
            transaction.Dispose();
            throw;
        }
    }

    /// <summary>Within a transaction: waits for these locks, in their order. A standalone program holds all of them.</summary>
    /// <exception cref="StoreException">The holder of the locks is waiting too, for example for standbys that are all gone.</exception>
    public void TakeLocks(params string[] lockNames)
    {
        if (!shared)
            return;
        for (var waits = 0; waits < MaxWaits; waits++)
            try
            {
                using var take = new NpgsqlBatch(Connection)
                {
                    BatchCommands =
                    {
                        new("SAVEPOINT turn"),
                        new("SET LOCAL lock_timeout = '1s'"),
                        new("SELECT pg_advisory_xact_lock(hashtextextended(turn, 0)) FROM unnest($1) turn") { Parameters = { new() { Value = lockNames } } },
                        new("SET LOCAL lock_timeout = 0"),
                        new("RELEASE turn"),
                    },
                };
                take.ExecuteNonQuery();
                return;
            }
            catch (PostgresException busy) when (busy.SqlState == PostgresErrorCodes.LockNotAvailable)
            {
                Run("ROLLBACK TO turn; RELEASE turn; SELECT pg_stat_clear_snapshot()");
                Run(EndFrozenSql, [lockNames]);
            }
        throw new StoreException("PostgreSQL: another program does not come to the end of its commit", 0);
    }

    /// <summary>Creates the tables of a store. In a cluster this is done only when a table is missing, because even a statement that finds its table present
    /// waits for the other writers and makes them wait.</summary>
    /// <param name="sql">Creates whatever is missing.</param>
    /// <param name="tables">The tables most recently added to that SQL.</param>
    public void EnsureTables(string sql, IEnumerable<string> tables)
    {
        if (shared && tables.All(Exists))
            return;
        using var transaction = Begin(SchemaLock);
        if (!shared || !tables.All(Exists))
            Run(sql);
        transaction.Commit();
    }

    /// <summary>Makes the partition of a month when it is not there. It is made beside the table and then attached, which waits for nobody who only reads:
    /// a backup reads for hours.</summary>
    /// <param name="table">Partitioned by range over Beijing time since 1970.</param>
    /// <param name="divisor">1 where the table counts milliseconds, 1000 where it counts seconds.</param>
    public void EnsurePartition(string table, Month month, long divisor)
    {
        var name = NameOf(table, month);
        if (partitions.TryAdd(name, true) && !Exists(name))
            Attach(table, name, FormatRange(month, divisor), "");
    }

    /// <summary>As <see cref="EnsurePartition(string, Month, long)"/> for a table with a default partition: the month's rows in the default partition move into
    /// the new one, because PostgreSQL refuses a partition whose rows are stored elsewhere. While the default partition is being read the new one cannot be
    /// created; the rows stay there and it is tried again in a minute.</summary>
    /// <param name="rest">The default partition.</param>
    /// <param name="column">By which the table is partitioned, in milliseconds.</param>
    public void EnsurePartition(string table, Month month, string rest, string column)
    {
        var name = NameOf(table, month);
        if (Environment.TickCount64 < tryAgainAt || !partitions.TryAdd(name, true) || Exists(name))
            return;
        try
        {
            Attach(
                table,
                name,
                FormatRange(month, 1),
                $"""
                SET LOCAL lock_timeout = '200ms';
                LOCK TABLE {rest} IN ACCESS EXCLUSIVE MODE;
                WITH moved AS (DELETE FROM {rest} WHERE {column} >= {month.StartLocal} AND {column} < {month.Next.StartLocal} RETURNING *)
                    INSERT INTO {name} SELECT * FROM moved;
                """
            );
        }
        catch (PostgresException busy) when (busy.SqlState == PostgresErrorCodes.LockNotAvailable)
        {
            partitions.TryRemove(name, out _);
            tryAgainAt = Environment.TickCount64 + 60_000;
        }
    }

    // Queries the catalogue itself: its cache in this session may not know yet what was created during the wait for a lock.
    private bool Exists(string name) =>
        Scalar("SELECT EXISTS (SELECT FROM pg_class WHERE relname = $1::name AND relnamespace = to_regnamespace('monitoring'))", name.Split('.')[1]) is true;

    private void Attach(string table, string name, string range, string fillSql)
    {
        using var transaction = Begin(Turn);
        if (shared && Exists(name))
            return;
        using var attach = Command(
            $"CREATE TABLE {name} (LIKE {table} INCLUDING ALL); {fillSql} ALTER TABLE {table} ATTACH PARTITION {name} FOR VALUES {range};"
        );
        attach.CommandTimeout = DefaultTimeout;
        attach.ExecuteNonQuery();
        transaction.Commit();
    }

    private static string NameOf(string table, Month month) => $"{table}_{month.Year:0000}_{month.Number:00}";

    private static string FormatRange(Month month, long divisor) => $"FROM ({month.StartLocal / divisor}) TO ({month.Next.StartLocal / divisor})";

    /// <summary>After partitions were dropped: they are made anew when late data ask for them. Called from any thread.</summary>
    public void Forget(IReadOnlyList<string> dropped)
    {
        foreach (var name in dropped)
            partitions.TryRemove($"monitoring.{name}", out _);
    }

    public void Dispose()
    {
        // A connection that goes back to the pool must not take the lock, settings or staging tables along.
        try
        {
            if (!shared)
                Run("SELECT pg_advisory_unlock_all(); RESET ALL; DISCARD TEMP");
        }
        catch (NpgsqlException) { }
        catch (InvalidOperationException) { }
        Connection.Dispose();
    }
}
