using System.Net;
using System.Net.Sockets;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Faults;

/// <summary>One table of the main database becomes unreadable while the program runs.</summary>
public abstract class DamagedDatabaseTests(HostFixture host)
{
    private protected MainDatabase Store => host.Services.GetRequiredService<MainDatabase>();

    [Fact]
    public async Task All_work_stops_and_every_page_says_to_restore_also_after_a_restart()
    {
        using var admin = await host.As(Role.SystemAdministrator);
        await admin.Read("/api/backups");
        var port = host.Services.GetRequiredService<GatewayService>().Port;
        await DamageTable("platform_backup");

        await SaysToRestore(admin.GetAsync("/api/backups"));
        await NothingIsServed();
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (await Listens(port) || !host.Services.GetRequiredService<Dispatcher>().ExecuteTask!.IsCompleted)
            await Task.Delay(50, patience.Token);
        (await CommandLine.Run(["check", .. host.CommandSettings])).ShouldBe(4);
        (await CommandLine.Run(["backup", host.BackupFolder, "--plain", .. host.CommandSettings])).ShouldBe(4);

        await NothingIsServed();

        // SQLite is checked at each start, as a folder has to be that was copied while it was written.
        if (Store.Kind == StorageKind.Embedded)
            File.Delete(Path.Combine(host.Folder, DatabaseDamage.MarkFileName));
        await host.Restart();
        await NothingIsServed();
        host.Services.GetRequiredService<GatewayService>().Port.ShouldBe(0);
        host.Services.GetRequiredService<Dispatcher>().ExecuteTask.ShouldBeNull();
    }

    private protected abstract Task DamageTable(string table);

    private async Task NothingIsServed()
    {
        using var visitor = host.Stranger();
        await SaysToRestore(visitor.PostAsJsonAsync("/api/public/complaints", new { }));
        foreach (var path in (string[])["/", "/sign-in", "/api/session", "/health/ready"])
            await SaysToRestore(visitor.GetAsync(path));
        await visitor.Read("/health/live");
    }

    private static async Task SaysToRestore(Task<HttpResponseMessage> call)
    {
        using var answer = await call;
        answer.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
        (await answer.Content.ReadAsStringAsync()).ShouldContain("从备份恢复");
    }

    private static async Task<bool> Listens(int port)
    {
        using var logger = new TcpClient();
        try
        {
            await logger.ConnectAsync(IPAddress.Loopback, port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}

[Trait("run", "full")]
public sealed class DamagedDatabaseOnSqlite(SqliteHost host) : DamagedDatabaseTests(host), IClassFixture<SqliteHost>
{
    private protected override async Task DamageTable(string table)
    {
        var page = (await Store.Rows("SELECT rootpage FROM sqlite_master WHERE name = @p0", row => row.GetInt64(0), default, table)).Single();
        var size = (await Store.Rows("PRAGMA page_size", row => row.GetInt32(0), default)).Single();
        await Store.Execute("PRAGMA wal_checkpoint(TRUNCATE)", default);
        using (var file = File.OpenHandle(Path.Combine(Store.Folder, "house.db"), FileMode.Open, FileAccess.Write, FileShare.ReadWrite))
            await RandomAccess.WriteAsync(file, new byte[size], (page - 1) * size);
        // Open connections have the whole page in memory.
        using var pooled = new SqliteConnection(Store.SqliteConnectionString);
        SqliteConnection.ClearPool(pooled);
    }
}

[Trait("run", "full")]
public sealed class DamagedDatabaseOnPostgres(PostgresHost host) : DamagedDatabaseTests(host), IClassFixture<PostgresHost>
{
    // The server is shared with other tests, so a view stands in for a page that fails its check sum.
    private protected override Task DamageTable(string table) =>
        Store.Execute(
            $"""
            ALTER TABLE {table} RENAME TO whole;
            CREATE FUNCTION unreadable() RETURNS SETOF whole LANGUAGE plpgsql AS 'BEGIN RAISE data_corrupted; END';
            CREATE VIEW {table} AS SELECT * FROM unreadable()
            """,
            default
        );
}
