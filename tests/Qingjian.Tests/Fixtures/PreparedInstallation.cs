using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Qingjian.Host;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Tests.Fixtures;

/// <summary>One empty installation of each kind, migrated once a run. Every test host starts on a copy, so that a host costs the same however many migrations
/// there are.</summary>
internal static class PreparedInstallation
{
    private static readonly Lazy<Task<byte[]>> File = new(MakeFile);
    private static readonly Lazy<Task<string>> Database = new(MakeDatabase);

    /// <summary>Puts a copy into an empty data folder.</summary>
    /// <returns>The connection string of the copy on PostgreSQL; null for SQLite.</returns>
    public static async Task<string?> Copy(StorageKind kind, string folder)
    {
        if (kind == StorageKind.Postgres)
            return PostgresServer.NewDatabase(await Database.Value);
        await System.IO.File.WriteAllBytesAsync(Path.Combine(folder, "house.db"), await File.Value);
        return null;
    }

    /// <summary>Runs the migrations of all modules on a store, and nothing else of the program.</summary>
    public static async Task Migrate(StorageKind kind, string folder, string? database)
    {
        await using var app = CompositionRoot.Build([], builder =>
        {
            builder.Configuration.AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Storage:Kind"] = kind.ToString(),
                    ["Storage:Folder"] = folder,
                    ["Storage:LawFolder"] = Path.Combine(HostFixture.Repository, "law"),
                    ["Storage:ConnectionString"] = database,
                }
            );
            builder.Logging.SetMinimumLevel(LogLevel.Warning);
        });
        await app.Services.GetRequiredService<Migrations>().Run(default);
    }

    private static async Task<byte[]> MakeFile()
    {
        var folder = Directory.CreateTempSubdirectory("qingjian-prepared-").FullName;
        try
        {
            await Migrate(StorageKind.Embedded, folder, null);
            var whole = Path.Combine(folder, "whole.db");
            await using (var connection = new SqliteConnection($"Data Source={Path.Combine(folder, "house.db")};Pooling=False"))
            {
                await connection.OpenAsync();
                // What still lies in the write-ahead log comes along.
                await using var command = connection.CreateCommand();
                command.CommandText = $"VACUUM INTO '{whole}'";
                await command.ExecuteNonQueryAsync();
            }
            return await System.IO.File.ReadAllBytesAsync(whole);
        }
        finally
        {
            SqliteConnection.ClearAllPools();
            Directory.Delete(folder, true);
        }
    }

    private static async Task<string> MakeDatabase()
    {
        var database = PostgresServer.NewDatabase();
        var folder = Directory.CreateTempSubdirectory("qingjian-prepared-").FullName;
        try
        {
            await Migrate(StorageKind.Postgres, folder, database);
        }
        finally
        {
            Directory.Delete(folder, true);
        }
        return new Npgsql.NpgsqlConnectionStringBuilder(database).Database!;
    }
}
