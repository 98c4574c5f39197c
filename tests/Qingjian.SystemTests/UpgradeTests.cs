using System.Formats.Tar;
using System.IO.Compression;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Qingjian.Host;
using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Storage;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Released;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>R25: the released installation is opened by this program, which is killed in the middle of its migrations, or of the move to PostgreSQL.</summary>
[Trait("run", "full")]
public sealed class UpgradeTests(ITestOutputHelper output) : IDisposable
{
    private readonly DirectoryInfo folders = Directory.CreateTempSubdirectory("qingjian-upgrade-");
    private readonly Random random = new(25);

    private sealed record Released(string Folder, string? Database, StoredRows Rows)
    {
        public string[] Settings =>
            [
                $"--Storage:Folder={Folder}",
                $"--Storage:LawFolder={Checkout.Root}/law",
                $"--Storage:Kind={(Database is null ? StorageKind.Embedded : StorageKind.Postgres)}",
                $"--Storage:ConnectionString={Database}",
                "--Logging:LogLevel:Default=Warning",
            ];
    }

    [Fact]
    public Task Killed_migrations_resume_and_lose_nothing_on_sqlite() => KillAndResume(StorageKind.Embedded);

    [Fact]
    [Trait("run", "long")]
    public Task Killed_migrations_resume_and_lose_nothing_on_postgresql() => KillAndResume(StorageKind.Postgres);

    private async Task KillAndResume(StorageKind kind)
    {
        Released installation;
        var kills = 0;
        do
        {
            installation = await Unpack(kind);
            await using var app = CompositionRoot.Build(installation.Settings);
            var migrations = app.Services.GetRequiredService<Migrations>();
            var left = new List<int> { (await migrations.LoadState(default)).Waiting.Count };
            // A kill that comes too late for the last migration does not count.
            for (var turn = Campaign.Size(2, 5); turn > 0 && left[^1] > 0; turn--)
            {
                await KillAfter(installation, random.Next(1, Math.Max(2, left[^1] / turn)));
                left.Add((await migrations.LoadState(default)).Waiting.Count);
                kills += left[^1] > 0 ? 1 : 0;
            }
            await migrations.Run(default);
            (await installation.Rows.LostIn(installation.Folder, installation.Database)).ShouldBeEmpty();
            output.WriteLine($"{kind}: migrations left before and after each kill {string.Join(' ', left)}; rows lost 0");
        } while (kills < Campaign.Size(2, 25));

        // The released data grow older each day, and the program would take that for a jump of the clock.
        (await CommandLine.Run(["confirm-date", $"{BeijingTime.DayOf(DateTimeOffset.UtcNow):O}", .. installation.Settings])).ShouldBe(0);
        await using (var program = HostProcess.Start(installation.Folder, Ports.Free(), installation.Settings))
        {
            await program.Ready();
            (await program.Stop()).ShouldBe(0, program.Said);
        }
        (await CommandLine.Run(["check", .. installation.Settings])).ShouldBe(0);
        (await CommandLine.Run(["can-undo", .. installation.Settings])).ShouldBe(1, "the start that came to its end migrated nothing, but the killed ones did");
        await NewerDataAreRefusedUntouched(installation);
    }

    [Fact]
    [Trait("run", "long")]
    public async Task A_killed_move_is_run_again_and_loses_nothing()
    {
        var (installation, database) = (await Unpack(StorageKind.Embedded), PostgresServer.NewDatabase());
        await using (var app = CompositionRoot.Build(installation.Settings))
            await app.Services.GetRequiredService<Migrations>().Run(default);
        var rows = await StoredRows.Read(installation.Folder, null);
        await using var target = new NpgsqlConnection($"{database};Pooling=False");
        await target.OpenAsync();
        var kills = 0;
        do
        {
            await using var move = HostProcess.Start(installation.Folder, Ports.Free(), command: ["move", "--to", database]);
            await Patience.Until(() => move.HasExited || move.Said.Contains("最后一遍", StringComparison.Ordinal), "it carries", () => move.Said);
            await Task.Delay(random.Next(100, 400 * (kills + 1)));
            await move.Kill();
            move.Said.ShouldNotContain("无法");
            // The database session ends a moment after the process, and that releases its lock.
            await using var others = new NpgsqlCommand("SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND usename = user", target);
            await Patience.Until(() => others.ExecuteScalar() is 1L, "its sessions end");
        } while (MoveMarks.IsUnderWay(target) && ++kills < Campaign.Size(1, 20));
        if (MoveMarks.IsUnderWay(target))
            (await CommandLine.Run(["move", "--to", database, .. installation.Settings])).ShouldBe(0);
        (await rows.LostIn(installation.Folder, database)).Where(line => !line.StartsWith("platform_migration", StringComparison.Ordinal)).ShouldBeEmpty();
        output.WriteLine($"move killed {kills} times; rows lost 0");
    }

    // To the program they are what its own data are to an older one.
    private static async Task NewerDataAreRefusedUntouched(Released installation)
    {
        await using var app = CompositionRoot.Build([.. installation.Settings, "--Urls=http://127.0.0.1:0", "--Gateway:Address=127.0.0.1", "--Gateway:Port=0"]);
        await using (var connection = await app.Services.GetRequiredService<MainDatabase>().Open(default))
        {
            await using var newer = connection.CreateCommand();
            newer.CommandText = "INSERT INTO platform_migration VALUES ('platform', 9999, '9999-later.sql', '', 0)";
            await newer.ExecuteNonQueryAsync();
        }
        await File.AppendAllTextAsync(Path.Combine(installation.Folder, "versions"), "2030-01-01T00:00:00Z 9.0\n");
        (await Should.ThrowAsync<UnfitStoreException>(app.Start)).Message.ShouldContain("请使用新版本启动");
        ProgramVersions.Read(installation.Folder)[^1].Version.ShouldBe("9.0");
    }

    private static async Task KillAfter(Released installation, int migrations)
    {
        string[] settings = [.. installation.Settings, $"--Logging:LogLevel:{typeof(Migrations).FullName}=Information"];
        await using var program = HostProcess.Start(installation.Folder, Ports.Free(), settings);
        using var limit = new CancellationTokenSource(Patience.Limit);
        // A migration takes a few milliseconds.
        while (Regex.Count(program.Said, "Migrated ") < migrations)
        {
            program.HasExited.ShouldBeFalse(program.Said);
            await Task.Delay(2, limit.Token);
        }
        await program.Kill();
    }

    private async Task<Released> Unpack(StorageKind kind)
    {
        var (from, folder) = (Path.Combine(Checkout.Root, "tests", "released", "1"), folders.CreateSubdirectory(NewId.Make()).FullName);
        var archive = Path.Combine(from, kind == StorageKind.Embedded ? "sqlite.tar.gz" : "postgres-folder.tar.gz");
        await using (var packed = new GZipStream(File.OpenRead(archive), CompressionMode.Decompress))
            await TarFile.ExtractToDirectoryAsync(packed, folder, overwriteFiles: false);
        var database = kind == StorageKind.Postgres ? PostgresServer.Restore(Path.Combine(from, "postgres.dump")) : null;
        return new Released(folder, database, await StoredRows.Read(folder, database));
    }

    public void Dispose()
    {
        Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        folders.Delete(true);
    }
}
