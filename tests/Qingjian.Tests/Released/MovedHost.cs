using System.Formats.Tar;
using System.IO.Compression;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;
using Qingjian.Host.Moving;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Released;

/// <summary>The released SQLite installation, moved to PostgreSQL in two passes. Only one of the two databases can ever be served, and never half of
/// one.</summary>
public sealed class MovedHost() : ReleasedHost(StorageKind.Postgres)
{
    public override string Answers => PathOf("answers-sqlite.json.gz");

    protected override async Task<string?> Furnish()
    {
        await using (var packed = new GZipStream(File.OpenRead(PathOf("sqlite.tar.gz")), CompressionMode.Decompress))
            await TarFile.ExtractToDirectoryAsync(packed, Folder, overwriteFiles: false);
        await PreparedInstallation.Migrate(StorageKind.Embedded, Folder, null);
        var database = PostgresServer.NewDatabase();
        string[] settings = ["--to", database, $"--Storage:Folder={Folder}"];
        using var fresh = new MainDatabase(
            Options.Create(
                new StorageOptions
                {
                    Kind = StorageKind.Postgres,
                    Folder = Folder,
                    ConnectionString = database,
                }
            )
        );
        using var old = new MainDatabase(Options.Create(new StorageOptions { Folder = Folder }));
        using (var running = new MainDatabase(Options.Create(new StorageOptions { Folder = Folder })))
        {
            running.LockFolder();
            (await MoveToPostgres.Run(settings, TextWriter.Null)).ShouldBe(MoveToPostgres.RunAgain);
        }
        (await Should.ThrowAsync<UnfitStoreException>(() => fresh.VerifyUsable(default))).Message.ShouldContain("仍在迁入");

        await using (var connection = new SqliteConnection(old.SqliteConnectionString))
        {
            await connection.OpenAsync();
            await using var work = connection.CreateCommand();
            work.CommandText = "INSERT INTO platform_inbox VALUES ('moved', 7, 7); UPDATE sqlite_sequence SET seq = 900000 WHERE name = 'platform_outbox'";
            await work.ExecuteNonQueryAsync();
        }
        await Ask(fresh.Postgres, "UPDATE registry_enterprise SET name = '改过' WHERE id = (SELECT min(id) FROM registry_enterprise)");
        await using var said = new StringWriter();
        (await MoveToPostgres.Run(settings, said)).ShouldBe(0);
        said.ToString().ShouldContain("上次迁移之后没有变化");
        said.ToString().ShouldContain((await File.ReadAllLinesAsync(Path.Combine(Folder, "evidence", "checkpoint")))[2]);
        (await Should.ThrowAsync<UnfitStoreException>(() => old.VerifyUsable(default))).Message.ShouldContain("已经迁到");
        (await Ask(fresh.Postgres, "SELECT nextval(pg_get_serial_sequence('platform_outbox', 'position'))")).ShouldBe(900_001L);
        Lost =
        [
            .. (await (await StoredRows.Read(Folder, null)).LostIn(Folder, database)).Where(line =>
                !line.StartsWith("platform_migration", StringComparison.Ordinal)
            ),
        ];
        return database;
    }

    private static async Task<object?> Ask(PostgresServers database, string sql)
    {
        await using var command = database.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }
}

[Trait("run", "full")]
public sealed class ReleasedDataMoved(MovedHost host) : Format1Tests(host), IClassFixture<MovedHost>;
