using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

/// <summary>Migrations on a store of their own: all other tests start on a copy of a migrated one.</summary>
public sealed class MigrationTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("qingjian-migrations-").FullName;

    [Theory, InlineData(StorageKind.Embedded), InlineData(StorageKind.Postgres)]
    public async Task An_empty_store_is_migrated_once_and_a_changed_or_newer_one_is_refused(StorageKind kind)
    {
        var database = kind == StorageKind.Postgres ? PostgresServer.NewDatabase() : null;
        await PreparedInstallation.Migrate(kind, folder, database);
        var applied = await Applied();
        var other = kind == StorageKind.Postgres ? ".sqlite.sql" : ".postgres.sql";
        var files = Directory
            .EnumerateFiles(Path.Combine(HostFixture.Repository, "src"), "*.sql", SearchOption.AllDirectories)
            .Where(file => Path.GetFileName(Path.GetDirectoryName(file)) == "Migrations" && !file.EndsWith(other, StringComparison.Ordinal));
        applied.Count.ShouldBe(files.Count());

        await Task.Delay(5);
        await PreparedInstallation.Migrate(kind, folder, database);
        (await Applied()).ShouldBe(applied);

        await Change("UPDATE platform_migration SET digest = 'x' || digest WHERE module = 'matters' AND number = 1");
        (await Should.ThrowAsync<InvalidOperationException>(() => PreparedInstallation.Migrate(kind, folder, database))).Message.ShouldContain(
            "was changed after it ran"
        );
        await Change("UPDATE platform_migration SET digest = substr(digest, 2) WHERE module = 'matters' AND number = 1");
        await Change(
            "INSERT INTO platform_migration SELECT module, 9999, name, digest, applied_at FROM platform_migration WHERE module = 'matters' AND number = 1"
        );
        (await Should.ThrowAsync<UnfitStoreException>(() => PreparedInstallation.Migrate(kind, folder, database))).Message.ShouldContain("请使用新版本启动");
        await Change("UPDATE platform_migration SET module = 'tomorrow' WHERE number = 9999");
        (await Should.ThrowAsync<UnfitStoreException>(() => PreparedInstallation.Migrate(kind, folder, database))).Message.ShouldContain("tomorrow");

        async Task<List<string>> Applied()
        {
            await using var connection = await Open();
            await using var command = connection.CreateCommand();
            command.CommandText = "SELECT module, number, name, digest, applied_at FROM platform_migration ORDER BY module, number";
            await using var reader = await command.ExecuteReaderAsync();
            var rows = new List<string>();
            while (await reader.ReadAsync())
                rows.Add(string.Join('/', Enumerable.Range(0, reader.FieldCount).Select(reader.GetValue)));
            return rows;
        }

        async Task Change(string sql)
        {
            await using var connection = await Open();
            await using var command = connection.CreateCommand();
            command.CommandText = sql;
            (await command.ExecuteNonQueryAsync()).ShouldBe(1);
        }

        async Task<DbConnection> Open()
        {
            DbConnection connection = database is null
                ? new SqliteConnection($"Data Source={Path.Combine(folder, "house.db")};Pooling=False")
                : new NpgsqlConnection(database + ";Pooling=False");
            await connection.OpenAsync();
            return connection;
        }
    }

    public void Dispose()
    {
        SqliteConnection.ClearAllPools();
        Directory.Delete(folder, true);
    }
}
