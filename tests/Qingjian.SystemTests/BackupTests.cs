using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.SystemTests.Loggers;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>R23: an installation is backed up while loggers send, by the command and, encrypted, by its schedule; then its disk and the first backup disk are
/// wiped. Restored, it has everything that was answered before each backup began, and runs.</summary>
[Trait("run", "full")]
public sealed class BackupTests(ITestOutputHelper output) : IDisposable
{
    private const int Loggers = 4,
        FileBytes = 10_000_000;
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("qingjian-backup-");

    [Fact]
    public async Task A_running_house_on_sqlite()
    {
        using var city = await DemoFolder.Make();
        await CopyAndRestore(city.Path, Campaign.Size(2, 500), () => null);
    }

    [Fact]
    [Trait("run", "long")]
    public Task A_running_house_on_postgresql() => CopyAndRestore(Folder("city"), 1, () => PostgresServer.NewDatabase());

    private static string[] On(string? database) => database is null ? [] : ["--Storage:Kind=Postgres", $"--Storage:ConnectionString={database}"];

    private string Folder(string name) => folder.CreateSubdirectory(name).FullName;

    private async Task CopyAndRestore(string city, int files, Func<string?> newDatabase)
    {
        var (copy, key, settings) = (Path.Combine(folder.FullName, "copy"), Path.Combine(folder.FullName, "backup.key"), On(newDatabase()));
        MasterKey.Create(key);
        string[] schedule =
        [
            $"--Backup:Folder={Folder("first")}",
            $"--Backup:SecondFolder={Folder("second")}",
            $"--Backup:Key={key}",
            "--Backup:OffForTests=false",
            "--Backup:Every=0:0:0.001",
        ];
        HashSet<string> beforeCopy,
            beforePoint;
        var digests = new Dictionary<string, byte[]>();
        await using (var host = HostProcess.Start(city, Ports.Free(), [.. settings, .. schedule, "--Demo:Enabled=true"]))
        {
            await host.Ready();
            using var inspector = await Desk.Of("zhifa1", host);
            using var admin = await Desk.Of("xitong", host);
            using var cancellation = new CancellationTokenSource();
            var loggers = Checkout
                .Plants.Take(Loggers)
                .Select((plant, place) => new ResendingLogger(plant, host.GatewayPort, place, Loggers, window: 4, pause: TimeSpan.FromMilliseconds(100)))
                .ToList();
            var running = loggers.ConvertAll(logger => Task.Run(() => logger.Run(cancellation.Token)));
            while (digests.Count < files)
            {
                var table = Encoding.ASCII.GetBytes("a,b\n1," + Convert.ToBase64String(RandomNumberGenerator.GetBytes(FileBytes * 3 / 4)));
                digests[await inspector.Upload("water.csv", table)] = SHA256.HashData(table);
            }
            await Patience.Until(() => loggers.TrueForAll(logger => logger.Answered > 20), "answers before the copy", () => host.Said);

            var full = await ScheduledPoint(admin);
            beforeCopy = Answered();
            await Ends(0, city, settings, ["backup", copy, "--plain"], "已备份到");
            beforePoint = Answered();
            beforePoint.Count.ShouldBeGreaterThan(beforeCopy.Count, "packets were answered while the copy was made");
            var next = await ScheduledPoint(admin);
            output.WriteLine($"{beforeCopy.Count} and {beforePoint.Count} packets answered before the marks\n{full.ToJsonString()}\n{next.ToJsonString()}");
            await cancellation.CancelAsync();
            await Task.WhenAll(running);

            HashSet<string> Answered() => [.. loggers.SelectMany(logger => logger.AnsweredFrames).Select(Encoding.ASCII.GetString)];
        }
        foreach (var disk in new[] { city, Folder("first") })
        {
            Directory.Delete(disk, true);
            Directory.CreateDirectory(disk);
        }

        await Restore(Folder("plain"), newDatabase(), ["restore", copy], beforeCopy);
        var (restored, database) = (Folder("restored"), newDatabase());
        string[] fromSecond = ["restore", Path.Combine(Folder("second"), "auto"), $"--Backup:Key={key}"];
        await Restore(restored, database, fromSecond, beforePoint);
        await Ends(4, restored, On(database), fromSecond, "不是空的");

        await using var again = HostProcess.Start(restored, Ports.Free(), [.. On(database), "--Demo:Enabled=true"]);
        await again.PagesOpen();
        await Ends(0, restored, On(database), ["confirm-restore"], "已确认为正式系统");
        await again.GatewayOpen();
        using var officer = await Desk.Of("jiankong", again);
        await Patience.Until(
            async () => (await officer.Get("/health"))["status"]!.ToString() == "healthy" && (long)(await officer.Get("/api/gateway"))["backlog"]! == 0,
            "the restored house is healthy and makes readings of all packets",
            () => again.Said
        );
        using var keeper = await Desk.Of("xitong", again);
        var listed = (await keeper.Get("/api/backups"))["backups"]!.AsArray();
        listed.Count(row => row!["madeBy"]!.ToString() == "恢复时补记").ShouldBe(1, "the restored backup is listed");
        using var uploader = await Desk.Of("zhifa1", again);
        foreach (var (file, digest) in digests)
            SHA256.HashData(await uploader.Download($"/api/files/{file}")).ShouldBe(digest);
        (await again.Stop()).ShouldBe(0, again.Said);
    }

    private static async Task<JsonNode> ScheduledPoint(Desk admin)
    {
        var mark = DateTimeOffset.UtcNow.AddMilliseconds(-1);
        await Patience.Until(() => admin.Press("/api/jobs/Host-BackUpOnSchedule/run"), "the job is free");
        JsonNode? line = null;
        await Patience.Until(
            async () =>
            {
                line = (await admin.Get("/api/backups"))["backups"]!.AsArray().FirstOrDefault(row => row!["runs"] is not null);
                return line is not null && (DateTimeOffset)line["at"]! >= mark;
            },
            "a scheduled backup"
        );
        (line!["fault"] ?? line["secondFault"]).ShouldBeNull();
        return line;
    }

    private async Task Restore(string into, string? database, string[] command, HashSet<string> answered)
    {
        output.WriteLine(await Ends(0, into, On(database), command, "存证日志完好"));
        await using var source = database is null ? null : new PostgresServers(database + ";Pooling=False");
        using IRawStore store = source is null ? new SqliteRawStore(into) : new PostgresRawStore(source);
        answered.Except(Frames(store)).Count().ShouldBe(0, "answered before the backup began and not in the restored house");
    }

    private static HashSet<string> Frames(IRawStore store)
    {
        var frames = new HashSet<string>();
        for (var at = 0L; store.Next(at) is { } chunk; at = chunk.Last)
            foreach (var packet in chunk)
                frames.Add(Encoding.ASCII.GetString(packet.Frame));
        return frames;
    }

    private static async Task<string> Ends(int code, string data, string[] settings, string[] command, string saying)
    {
        var program = await Errand.Run(data, Ports.Free(), settings, command);
        program.Code.ShouldBe(code, program.Said);
        program.Said.ShouldContain(saying);
        return program.Said;
    }

    public void Dispose()
    {
        Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        folder.Delete(true);
    }
}
