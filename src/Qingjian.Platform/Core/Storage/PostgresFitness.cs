using Npgsql;

namespace Qingjian.Platform.Storage;

/// <summary>What a PostgreSQL server must be and have switched on, so that what is committed survives a power cut and a silent disk fault
/// is seen.</summary>
public static class PostgresFitness
{
    private const int OldestMajor = 15;

    /// <summary>Refuses a server that cannot keep the promise.</summary>
    /// <param name="connection">Open; settings of its role and database count.</param>
    /// <exception cref="UnfitStoreException">The server is too old, or a setting is off.</exception>
    public static void Demand(NpgsqlConnection connection)
    {
        if (connection.PostgreSqlVersion.Major < OldestMajor)
            throw new UnfitStoreException($"PostgreSQL 的版本是 {connection.PostgreSqlVersion}，需要 {OldestMajor} 或更新的版本。请先升级数据库。");
        if (!IsOn("data_checksums"))
            throw new UnfitStoreException(
                "PostgreSQL 没有打开数据校验（data_checksums），磁盘悄悄写坏的数据会发现不了。"
                    + "请停止 PostgreSQL，以它的系统用户执行 pg_checksums --enable -D 它的数据目录，再启动 PostgreSQL 和清鉴。"
            );
        foreach (var setting in (string[])["fsync", "full_page_writes", "synchronous_commit"])
            if (!IsOn(setting))
                throw new UnfitStoreException(
                    $"PostgreSQL 的 {setting} 没有打开，断电会丢失已应答的报文。"
                        + $"请执行 ALTER SYSTEM SET {setting} = on; SELECT pg_reload_conf();（并检查这个用户和数据库有没有单独的设置），再启动清鉴。"
                );

        bool IsOn(string setting)
        {
            using var show = new NpgsqlCommand("SHOW " + setting, connection);
            return show.ExecuteScalar() is "on" or "remote_apply";
        }
    }
}
