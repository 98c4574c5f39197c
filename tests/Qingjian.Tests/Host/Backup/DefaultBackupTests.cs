using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Host;
using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Evidence;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Backup;

/// <summary>A host whose settings of backups are those of a new installation, but for the zero with which earlier versions turned the schedule off.</summary>
public abstract class BackingUpHost(StorageKind kind) : HostFixture(kind)
{
    protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Backup:OffForTests", "false"), new("Backup:Every", "00:00:00")];
}

public sealed class BackingUpOnSqlite() : BackingUpHost(StorageKind.Embedded);

public sealed class BackingUpOnPostgres() : BackingUpHost(StorageKind.Postgres);

/// <summary>An installation in which nobody has set anything up.</summary>
public abstract class DefaultBackupTests(HostFixture host) : IDisposable
{
    private readonly TemporaryFolder outside = new();
    private HttpClient admin = null!;

    private BackupOptions Options => host.Services.GetRequiredService<IOptions<BackupOptions>>().Value;

    public void Dispose()
    {
        admin?.Dispose();
        outside.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task It_backs_itself_up_and_says_what_is_still_missing()
    {
        admin = await host.As(Role.SystemAdministrator);
        var first = await After(0);
        first.GetProperty("backups")[0].Text("state").ShouldBe("checked", first.ToString());
        first.Text("folder").ShouldBe(host.BackupFolder);
        if (!OperatingSystem.IsWindows())
            File.GetUnixFileMode(host.BackupFolder).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        await ItIsRestoredWithoutAKey();
        await ItIsDoubtfulUntilACopyLiesOnAnotherDisk();
        await AKilledManualBackupIsRemovedAndListed();
        await TheCommandMakesAPlainCopyOnlyWhenAsked();
        await NewKeysInPlaceOfLostOnesHideNoBackup();
        await AWrongClockHidesNoFailure();
    }

    [Theory]
    [InlineData("8:2", "xfs", false)]
    [InlineData("253:0", "xfs", false)]
    [InlineData("0:30", "tmpfs", false)]
    [InlineData("8:17", "ext4", true)]
    [InlineData("0:77", "nfs4", true)]
    public void Another_partition_or_volume_of_the_same_disk_is_no_other_disk(string device, string type, bool other)
    {
        var blocks = Directory.CreateDirectory(Path.Combine(outside, "block")).FullName;
        foreach (var (number, name) in new[] { ("8:1", "sda/sda1"), ("8:2", "sda/sda2"), ("8:17", "sdb/sdb1"), ("253:0", "dm-0") })
        {
            var real = Directory.CreateDirectory(Path.Combine(outside, name)).FullName;
            Directory.CreateSymbolicLink(Path.Combine(blocks, number), real);
            if (name == "dm-0")
                Directory.CreateSymbolicLink(Path.Combine(Directory.CreateDirectory($"{real}/slaves").FullName, "sda2"), "../../sda/sda2");
            else
                File.WriteAllText(Path.Combine(real, "partition"), "1");
        }
        var disks = new Disks(host.Services.GetRequiredService<MainDatabase>()) { Blocks = blocks, Mounts = OtherDisk.Mount(host, "/b", device, type).Mounts };
        (disks.IsOnOtherDisk("/b/qingjian"), disks.SharesRoomWithData("/b/qingjian")).ShouldBe((other, false));
        (disks.IsOnOtherDisk("/backup"), disks.SharesRoomWithData("/backup")).ShouldBe((false, true));
    }

    private async Task ItIsRestoredWithoutAKey()
    {
        var database = host.Services.GetRequiredService<MainDatabase>().Kind == StorageKind.Postgres ? PostgresServer.NewDatabase() : null;
        string[] copy = [.. host.CommandSettings, $"--Storage:Folder={Path.Combine(outside, "restored")}", $"--Storage:ConnectionString={database}"];
        (await CommandLine.Run(["restore", host.BackupFolder, .. copy])).ShouldBe(0);
        string[] backUp = ["backup", Path.Combine(outside, "of-copy"), "--plain", .. copy];
        (await CommandLine.Run(backUp)).ShouldBe(4, "a restored copy makes no backup");
        (await CommandLine.Run(["confirm-restore", .. copy])).ShouldBe(0);
        (await CommandLine.Run(backUp)).ShouldBe(0);
        if (database is not null)
            PostgresServer.Drop(database);
    }

    private async Task ItIsDoubtfulUntilACopyLiesOnAnotherDisk()
    {
        Role[] told = [Role.BureauLeader, Role.SystemAdministrator, Role.SecurityAdministrator, Role.AuditAdministrator];
        (await Health()).ShouldBe("doubtful");
        (await WhoIsTold()).ShouldBe(told);
        Options.SecondFolder = Directory.CreateDirectory(Path.Combine(outside, "second")).FullName;
        await After(10);
        (await Health()).ShouldBe("doubtful", "a second folder on the same disk");
        OtherDisk.Mount(host, Options.SecondFolder);
        (await Health()).ShouldBe("doubtful", "no copy lies there yet");
        await After(10);
        (await Health()).ShouldBe("sound");
        (await WhoIsTold()).ShouldBeEmpty();

        async Task<List<Role>> WhoIsTold()
        {
            List<Role> found = [];
            foreach (var role in told.Append(Role.EnforcementOfficer))
            {
                using var who = await host.As(role);
                if ((await who.Box("todo")).Contains("backup"))
                    found.Add(role);
            }
            return found;
        }
    }

    private async Task AKilledManualBackupIsRemovedAndListed()
    {
        var (killed, running) = (Path.Combine(host.BackupFolder, "killed"), Path.Combine(host.BackupFolder, "running"));
        Directory.CreateDirectory($"{killed}.unfinished");
        await File.WriteAllTextAsync($"{killed}.unfinished.lock", "");
        using (var unfinished = new UnfinishedBackup(running))
        {
            Directory.CreateDirectory(unfinished.Folder);
            var line = (await After(1)).GetProperty("backups")[0];
            (line.Text("state"), line.Text("folder")).ShouldBe(("failed", killed));
            Directory.GetDirectories(host.BackupFolder).Select(Path.GetFileName).ShouldBe(["auto", "running.unfinished"], ignoreOrder: true);
        }
        Directory.GetFileSystemEntries(host.BackupFolder).Select(Path.GetFileName).ShouldBe(["auto"]);
        await After(10);
        (await Health()).ShouldBe("sound");
    }

    private async Task TheCommandMakesAPlainCopyOnlyWhenAsked()
    {
        var below = Path.Combine(outside, "manual");
        (await CommandLine.Run(["backup", $"{below}/copy", .. host.CommandSettings])).ShouldBe(4);
        Directory.Exists(below).ShouldBeFalse();
        (await CommandLine.Run(["backup", $"{below}/copy/", "--plain", .. host.CommandSettings])).ShouldBe(0);
        Directory.GetFileSystemEntries(below).ShouldBe([$"{below}/copy"]);
        File.Exists($"{below}/copy/{Manifest.Name}").ShouldBeTrue();
    }

    private async Task NewKeysInPlaceOfLostOnesHideNoBackup()
    {
        var (keys, away) = (host.Services.GetRequiredService<MainDatabase>().SealingKeys, Path.Combine(host.Folder, "tmp", "lost"));
        Directory.Move(keys, away);
        await File.WriteAllTextAsync(Path.Combine(Directory.CreateDirectory(keys).FullName, "key-new.xml"), "<key/>");
        (await After(10)).GetProperty("backups")[0].Text("fault").ShouldContain("数据目录可能丢失过");
        Directory.Delete(keys, recursive: true);
        Directory.Move(away, keys);
    }

    private async Task AWrongClockHidesNoFailure()
    {
        var right = host.Clock.GetUtcNow();
        await After(365 * 24 * 60);
        host.Clock.Set(right);
        var health = (await admin.Read("/api/backups")).GetProperty("health");
        (health.Text("state"), health.Text("figure")).ShouldBe(("faulty", "时间有误"));
        await After(1);
        (await Health()).ShouldBe("sound", "a backup by the right clock comes after the one from the future");
        Options.Folder = Path.Combine(outside, "not-mounted");
        (await After(10)).GetProperty("backups")[0].Text("state").ShouldBe("failed");
        (await Health()).ShouldBe("faulty");
    }

    private async Task<string> Health() => (await admin.Read("/api/backups")).GetProperty("health").Text("state");

    private async Task<JsonElement> After(int minutes)
    {
        host.Clock.Advance(TimeSpan.FromMinutes(minutes));
        await using (var scope = host.Services.AsSystem())
            await scope.ServiceProvider.GetRequiredService<BackUpOnSchedule>().Run(default);
        return await admin.Read("/api/backups");
    }
}

[Trait("run", "full")]
public sealed class DefaultBackupsOnSqlite(BackingUpOnSqlite host) : DefaultBackupTests(host), IClassFixture<BackingUpOnSqlite>;

[Retold]
public sealed class DefaultBackupsOnPostgres(BackingUpOnPostgres host) : DefaultBackupTests(host), IClassFixture<BackingUpOnPostgres>;
