using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Host;
using Qingjian.Host.Backup;
using Qingjian.Host.Backup.Library;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Evidence;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Backup;

/// <summary>Some weeks of an installation that backs itself up, encrypted and into two places, as the page shows them.</summary>
public abstract class ScheduledBackupTests(HostFixture host) : IDisposable
{
    private const int FileBytes = 6_000_000;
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
    public async Task Backups_are_made_mended_drilled_and_missed()
    {
        admin = await host.As(Role.SystemAdministrator);
        (await After<BackUpOnSchedule>(0)).GetProperty("backups").GetArrayLength().ShouldBe(0, "the schedule is off");
        Options.OffForTests = false;
        OtherDisk.Mount(host, Path.Combine(outside, "second"));
        var stored = await StoreAFile();
        await AKeyThatIsMissingOrBesideTheDataIsSaid();
        await OnlyWhatChangedIsWritten();
        await ADrillPassesAndIsNotRepeatedWithinAMonth();
        await DamageFailsTheDrillAndIsMended(stored);

        host.Clock.Advance(TimeSpan.FromMinutes(31));
        StateOf(await View(), "health").ShouldBe("faulty", "no backup for three turns");
        host.Clock.Advance(TimeSpan.FromDays(35));
        var late = await After<BackUpOnSchedule>(0);
        (StateOf(late, "health"), StateOf(late, "drilling")).ShouldBe(("sound", "faulty"));
        Directory.GetFileSystemEntries(Path.Combine(host.Folder, "tmp"), "backup-*").ShouldBeEmpty();

        var sealing = host.Services.GetRequiredService<MainDatabase>().SealingKeys;
        Directory.Move(sealing, sealing + "-away");
        Newest(await After<BackUpOnSchedule>(10)).Text("fault").ShouldContain("没有密封密钥");
        Directory.Move(sealing + "-away", sealing);
    }

    private async Task<byte[]> StoreAFile()
    {
        var content = Encoding.ASCII.GetBytes("a,b\n1," + RandomNumberGenerator.GetHexString(FileBytes));
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        using var form = new MultipartFormDataContent { { new ByteArrayContent(content), "file", "数据.csv" } };
        await officer.PostAsync("/api/files", form).Done();
        await host.Services.GetRequiredService<Sequencer>().CatchUp(default);
        foreach (var file in Directory.GetFiles(Path.Combine(host.Folder, "files"), "*", SearchOption.AllDirectories))
            File.SetLastWriteTimeUtc(file, File.GetLastWriteTimeUtc(file).AddHours(-1));
        return content;
    }

    private async Task AKeyThatIsMissingOrBesideTheDataIsSaid()
    {
        (Options.Folder, Options.SecondFolder) = (Directory.CreateDirectory(Path.Combine(outside, "first")).FullName, Path.Combine(outside, "second"));
        Options.Key = Path.Combine(host.Folder, "backup.key");
        Newest(await After<BackUpOnSchedule>(0)).Text("fault").ShouldContain("备份密钥不能放在");
        Options.Key = Path.Combine(outside, "backup.key");
        var view = await After<BackUpOnSchedule>(10);
        Newest(view).Text("fault").ShouldContain("没有找到备份密钥文件");
        (StateOf(view, "health"), view.GetProperty("backups").GetArrayLength()).ShouldBe(("faulty", 1));
        (await CommandLine.Run(["new-backup-key", Options.Key])).ShouldBe(0);
    }

    private async Task OnlyWhatChangedIsWritten()
    {
        var view = await After<BackUpOnSchedule>(10);
        var first = Newest(view);
        (first.Text("state"), StateOf(view, "health")).ShouldBe(("checked", "faulty"), view.ToString());
        first.Text("secondFault").ShouldContain("不存在");
        Directory.CreateDirectory(Options.SecondFolder!);
        Newest(await After<BackUpOnSchedule>(9)).GetProperty("runs").GetInt32().ShouldBe(1, "not due yet");

        // Were the stored file read again, this would fail.
        var stored = Directory.GetFiles(Path.Combine(host.Folder, "files"), "*", SearchOption.AllDirectories).Single();
        await using (File.Open(stored, FileMode.Open, FileAccess.Read, FileShare.None))
            view = await After<BackUpOnSchedule>(1);
        var second = Newest(view);
        (second.Id(), second.GetProperty("runs").GetInt32(), StateOf(view, "health")).ShouldBe((first.Id(), 2, "sound"), view.ToString());
        (second.GetProperty("added").GetInt64() - first.GetProperty("added").GetInt64()).ShouldBeLessThan(FileBytes / 6);
        (await CommandLine.Run(["check", Path.Combine(Options.SecondFolder!, "auto"), $"--Backup:Key={Options.Key}"])).ShouldBe(0);
    }

    private async Task ADrillPassesAndIsNotRepeatedWithinAMonth()
    {
        if (host.Services.GetRequiredService<IConfiguration>()["Storage:ConnectionString"] is { } database)
        {
            (await admin.PostAsync("/api/backups/drills", null).Code()).ShouldBe("drill-server-unset");
            Options.DrillServer = database;
        }
        var view = await After<DrillMonthly>(1);
        var drill = view.GetProperty("drills")[0];
        (drill.GetProperty("fault").GetString(), drill.GetProperty("goalSeconds").GetInt32() / 10).ShouldBe((null, 12));
        drill.GetProperty("entries").GetInt64().ShouldBePositive();
        StateOf(view, "drilling").ShouldNotBe("faulty");
        (await After<DrillMonthly>(1)).GetProperty("drills").GetArrayLength().ShouldBe(1);
    }

    private async Task DamageFailsTheDrillAndIsMended(byte[] stored)
    {
        var library = Path.Combine(Options.Folder!, "auto");
        using (var opened = BackupLibrary.Open(library, Options.CurrentKey()))
        {
            var name = Convert.ToHexStringLower(SHA256.HashData(stored));
            var piece = opened.Read(opened.Points[^1]).Files.Single(file => file.Name.EndsWith(name, StringComparison.Ordinal)).Pieces[1];
            await File.WriteAllTextAsync(Path.Combine(library, "pieces", piece[..2], piece), "decayed");
        }
        await admin.PostAsync("/api/backups/drills", null).Done();
        var view = await View();
        view.GetProperty("drills")[0].Text("fault").ShouldContain("已损坏");
        StateOf(view, "drilling").ShouldBe("faulty");

        view = await After<BackUpOnSchedule>(24 * 60);
        (Newest(view).Text("state"), StateOf(view, "health")).ShouldBe(("damaged", "faulty"));
        view = await After<BackUpOnSchedule>(10);
        (Newest(view).Text("state"), StateOf(view, "health")).ShouldBe(("checked", "sound"));
        (await After<DrillMonthly>(0)).GetProperty("drills")[0].GetProperty("fault").GetString().ShouldBeNull();
    }

    private static JsonElement Newest(JsonElement view) => view.GetProperty("backups")[0];

    private static string StateOf(JsonElement view, string part) => view.GetProperty(part).Text("state");

    private async Task<JsonElement> After<TJob>(int minutes)
        where TJob : IRecurringJob
    {
        host.Clock.Advance(TimeSpan.FromMinutes(minutes));
        await using (var scope = host.Services.AsSystem())
            await scope.ServiceProvider.GetRequiredService<TJob>().Run(default);
        return await View();
    }

    private async Task<JsonElement> View()
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(4));
        while (await host.Services.GetRequiredService<BackupQueue>().FindRunningChore(patience.Token) is not null)
            await Task.Delay(50, patience.Token);
        host.Clock.Advance(TimeSpan.FromMilliseconds(1));
        return await admin.GetAsync("/api/backups").Done();
    }
}

[Trait("run", "quick")]
public sealed class ScheduledBackupsOnSqlite(SqliteHost host) : ScheduledBackupTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ScheduledBackupsOnPostgres(PostgresHost host) : ScheduledBackupTests(host), IClassFixture<PostgresHost>;
