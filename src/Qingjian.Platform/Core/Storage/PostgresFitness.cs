using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>What a PostgreSQL server must be and have switched on, so that what is committed survives a power cut and a silent disk fault
/// is seen.</summary>
public static class PostgresFitness
{
    /// <summary>The oldest version that a single program can work with. All SQL is compatible with it.</summary>
    internal const int OldestMajor = 12;

    private const int RecommendedMajor = 15;

    /// <summary>The warning for the administrator about a version that works but is not recommended; otherwise null.</summary>
    public static string? DescribeOldVersion(Version version) =>
        version.Major < RecommendedMajor
            ? $"PostgreSQL {version} 版本较旧：可以单机使用，但只做过部分测试，也不能组成集群。建议升级到 {RecommendedMajor} 或更新的版本。"
            : null;

    /// <summary>Refuses an old server for a cluster, whose leases end by <c>idle_session_timeout</c>. Fail-over was never tried below 15.</summary>
    /// <exception cref="UnfitStoreException">The server is too old.</exception>
    public static void EnsureFitForCluster(Version version)
    {
        if (version.Major < RecommendedMajor)
            throw new UnfitStoreException(
                $"PostgreSQL 的版本是 {version}，集群需要 {RecommendedMajor} 或更新的版本。请先升级数据库，或去掉 Cluster:Roles，单机运行。"
            );
    }

    /// <summary>Before version 15 every user may create functions beside ours, which the program would then call with its own rights.
    /// The owner of the database cannot forbid that himself.</summary>
    /// <exception cref="UnfitStoreException">Nobody has forbidden it yet.</exception>
    public static void EnsurePrivateSchema(NpgsqlConnection connection)
    {
        const string openSchemaSql =
            "SELECT quote_ident(current_user) FROM pg_namespace WHERE nspname = 'public' AND has_schema_privilege('public', oid, 'CREATE')";
        using var command = new NpgsqlCommand(openSchemaSql, connection);
        if (connection.PostgreSqlVersion.Major < 15 && command.ExecuteScalar() is string user)
            throw new UnfitStoreException(
                $"该版本的 PostgreSQL 默认允许任何数据库用户在清鉴的库中建表和函数。请以数据库管理员（postgres）连接到库 {connection.Database}，"
                    + $"执行 REVOKE CREATE ON SCHEMA public FROM PUBLIC; GRANT CREATE ON SCHEMA public TO {user}; 然后再试。"
            );
    }

    /// <summary>Refuses a server that cannot guarantee that committed data survive.</summary>
    /// <param name="connection">Open; settings of its role and database count.</param>
    /// <exception cref="UnfitStoreException">The server is too old, or a setting is off.</exception>
    public static void EnsureFit(NpgsqlConnection connection)
    {
        if (connection.PostgreSqlVersion.Major < OldestMajor)
            throw new UnfitStoreException($"PostgreSQL 的版本是 {connection.PostgreSqlVersion}，需要 {OldestMajor} 或更新的版本。请先升级数据库。");
        if (Show("server_encoding") is not "UTF8" and var encoding)
            throw new UnfitStoreException(
                $"数据库 {connection.Database} 的编码是 {encoding}，需要 UTF8，否则有的汉字无法保存。"
                    + "请另建一个库（CREATE DATABASE 库名 OWNER 用户名 TEMPLATE template0 ENCODING 'UTF8';）；如已有数据，请用 pg_dump 和 pg_restore 转入。"
            );
        if (!IsOn("data_checksums"))
            throw new UnfitStoreException(
                "PostgreSQL 未打开数据校验（data_checksums），无法发现磁盘造成的数据损坏。"
                    + "请停止 PostgreSQL，以其系统用户执行 pg_checksums --enable -D 其数据目录，再启动 PostgreSQL 和清鉴。"
            );
        foreach (var setting in (string[])["fsync", "full_page_writes", "synchronous_commit"])
            if (!IsOn(setting))
                throw new UnfitStoreException(
                    $"PostgreSQL 的 {setting} 未打开，断电会丢失已应答的报文。"
                        + $"请执行 ALTER SYSTEM SET {setting} = on; SELECT pg_reload_conf();（并检查该用户和数据库有没有单独的设置），再启动清鉴。"
                );

        bool IsOn(string setting) => Show(setting) is "on" or "remote_apply";

        object? Show(string setting)
        {
            using var show = new NpgsqlCommand("SHOW " + setting, connection);
            return show.ExecuteScalar();
        }
    }
}
