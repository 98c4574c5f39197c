using Npgsql;

namespace Qingjian.Host.Backup;

/// <summary>An empty PostgreSQL database for the time of a drill. One that a killed drill left is dropped by the next.</summary>
internal sealed class DrillDatabase(NpgsqlConnection server, string address) : IAsyncDisposable
{
    private const long DrillLockKey = 0x716A_6472_696C; // "qjdril"

    public string Address => address;

    /// <exception cref="UnfitStoreException">No server is named, or another drill runs on it.</exception>
    public static async Task<DrillDatabase> Make(string? connectionString, CancellationToken ct)
    {
        if (string.IsNullOrWhiteSpace(connectionString))
            throw new UnfitStoreException("还没有指定演练用的数据库服务器。请按备份手册设置，它的账号要能新建数据库。");
        var name = $"qingjian_drill_{Guid.NewGuid():N}";
        var settings = PostgresServers.ParseSettings(connectionString);
        (settings.Pooling, settings.CommandTimeout, settings.KeepAlive) = (false, 0, 30);
        var server = new NpgsqlConnection(settings.ToString());
        try
        {
            await server.OpenAsync(ct);
            if (!PostgresLock.TryTake(server, DrillLockKey))
                throw new UnfitStoreException("另一次演练正在使用这台数据库服务器。请等它结束。");
            await DropAll(server);
            await Run(server, $"CREATE DATABASE {name} TEMPLATE template0 ENCODING 'UTF8'");
            // Before PostgreSQL 15 whoever may connect may also create functions in it.
            await Run(server, $"REVOKE ALL ON DATABASE {name} FROM PUBLIC");
            return new DrillDatabase(server, new NpgsqlConnectionStringBuilder(connectionString) { Database = name }.ToString());
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await using (server)
            await DropAll(server);
    }

    private static async Task DropAll(NpgsqlConnection server)
    {
        const string ownDatabasesSql =
            "SELECT datname::text FROM pg_database WHERE datname ~ '^qingjian_drill_[0-9a-f]{32}$' AND pg_get_userbyid(datdba) = current_user";
        while (await Run(server, ownDatabasesSql) is string name)
        {
            // WITH (FORCE) would need PostgreSQL 13.
            await Run(server, $"SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE datname = '{name}' AND pg_has_role(usesysid, 'USAGE')");
            await Run(server, $"DROP DATABASE {name}");
        }
    }

    private static async Task<object?> Run(NpgsqlConnection server, string sql)
    {
        await using var command = new NpgsqlCommand(sql, server);
        return await command.ExecuteScalarAsync();
    }
}
