using System.Diagnostics;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Advisory locks: one program at a time writes what a lock stands for. A lock lives as long as the session that took it.</summary>
public static class PostgresLock
{
    /// <summary>How long a start waits for the lock of a session that may be dead: longer than the server takes to notice.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(80);

    // Without these settings the server keeps the session of a machine that lost power for two hours. Keepalives end an idle dead connection after a minute;
    // the last setting ends one that died while the server was sending. The settings may stay on a pooled session, where they do no harm.
    private const string KeepAliveSql = """
        SET tcp_keepalives_idle = 30; SET tcp_keepalives_interval = 10; SET tcp_keepalives_count = 3; SET tcp_user_timeout = 60000;
        """;

    /// <summary>Takes a lock for the session of this connection; false when another session has it.</summary>
    /// <param name="connection">Open, and kept open as long as the lock is needed.</param>
    /// <param name="key">Number of the lock.</param>
    public static bool TryTake(NpgsqlConnection connection, long key)
    {
        using (var watch = new NpgsqlCommand(KeepAliveSql, connection))
            watch.ExecuteNonQuery();
        using var take = new NpgsqlCommand("SELECT pg_try_advisory_lock($1)", connection) { Parameters = { new() { Value = key } } };
        return take.ExecuteScalar() is true;
    }

    /// <summary>Waits until nobody holds any of the locks.</summary>
    /// <param name="connection">An open connection for the queries.</param>
    /// <param name="keys">Numbers of the locks.</param>
    /// <param name="timeout">How long to wait before giving up.</param>
    /// <param name="notify">Called once with a Chinese message that says which session is being waited for.</param>
    /// <param name="ct">Cancels.</param>
    /// <exception cref="UnfitStoreException">A lock is still held after the timeout.</exception>
    public static async Task WaitUntilFree(NpgsqlConnection connection, long[] keys, TimeSpan timeout, Action<string> notify, CancellationToken ct)
    {
        var since = Stopwatch.GetTimestamp();
        var notified = false;
        while (FindHolder(connection, keys) is { } holder)
        {
            if (Stopwatch.GetElapsedTime(since) >= timeout)
                throw LockHeldError(holder);
            if (!notified)
                notify(
                    $"数据库正由另一个会话写入（{holder}）。它可能是断电前留下的，PostgreSQL 会在一分钟左右将其清除；最多等待 {timeout.TotalSeconds:0} 秒。"
                );
            notified = true;
            await Task.Delay(TimeSpan.FromSeconds(1), ct);
        }
    }

    /// <summary>The refusal when a lock could not be taken, with who holds it and what to do.</summary>
    public static UnfitStoreException BuildLockError(NpgsqlConnection connection, long key) =>
        FindHolder(connection, [key]) is { } holder ? LockHeldError(holder) : new("另一个清鉴刚才还在写该 PostgreSQL 数据库，现已释放。请再启动一次。");

    private static UnfitStoreException LockHeldError(Holder holder) =>
        new(
            $"另一个清鉴正在写该 PostgreSQL 数据库（{holder}）。请先停止它。"
                + $"如该服务器已断电或断网，请先在数据库中执行 SELECT pg_terminate_backend({holder.Pid}); 再启动本系统。"
        );

    private static Holder? FindHolder(NpgsqlConnection connection, long[] keys)
    {
        // A lock of one number shows as its two halves, with objsubid 1.
        using var find = new NpgsqlCommand(
            """
            SELECT l.pid, coalesce(host(a.client_addr), '') FROM pg_locks l LEFT JOIN pg_stat_activity a ON a.pid = l.pid
            WHERE l.locktype = 'advisory' AND l.granted AND l.objsubid = 1 AND l.database = (SELECT oid FROM pg_database WHERE datname = current_database())
                AND ((l.classid::bigint << 32) | l.objid::bigint) = ANY ($1) LIMIT 1
            """,
            connection
        )
        {
            Parameters = { new() { Value = keys } },
        };
        using var row = find.ExecuteReader();
        return row.Read() ? new Holder(row.GetInt32(0), row.GetString(1)) : null;
    }

    private sealed record Holder(int Pid, string Address)
    {
        public override string ToString() => Address.Length == 0 ? $"会话 {Pid}" : $"来自 {Address}，会话 {Pid}";
    }
}
