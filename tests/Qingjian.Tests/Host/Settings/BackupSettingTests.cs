using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host;
using Qingjian.Host.Backup;
using Qingjian.Host.Backup.Library;
using Qingjian.Host.Settings;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Evidence;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Backup;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Settings;

/// <summary>The step 服务器和备份 from an empty installation, and the commands with what was set on the page.</summary>
[Trait("run", "quick")]
[Drives(typeof(BackupSettings), typeof(CheckpointSettings))]
public sealed class BackupSettingTests(BackingUpOnSqlite host) : IClassFixture<BackingUpOnSqlite>, IDisposable
{
    private readonly TemporaryFolder outside = new();
    private HttpClient admin = null!;

    private string Backups => Path.Combine(outside, "备份");

    public void Dispose()
    {
        admin?.Dispose();
        outside.Dispose();
    }

    [Fact]
    public async Task A_backup_is_set_up_on_the_page_and_restored_with_the_key_that_was_kept()
    {
        admin = await host.As(Role.SystemAdministrator);
        var empty = await host.ServerStep();
        (empty.Of, empty.Lacks[0].Path).ShouldBe((5, "/settings?open=backup"));
        empty.Lacks.ShouldAllBe(lack => lack.Stops == null);

        (await admin.Set("backup", new { folder = Backups }).Code()).ShouldBe("backup-key-unset");
        var (key, number) = await NewKey();
        await UnfitFoldersAreRefused();
        await admin.Set("backup", new { folder = Backups, secondFolder = Path.Combine(outside, "second") }).Done();
        (await host.ServerStep()).Lacks[0].Title.ShouldBe("备份尚未存入另一块磁盘");
        OtherDisk.Mount(host, Backups);
        var first = await BackUpNow();
        (first.Text("state"), BackupLibrary.FingerprintAt(first.Text("folder"))![..8]).ShouldBe(("checked", number));
        await TheStepCanBeFinished();

        var stored = await host.InDatabase() + (await admin.Read("/api/settings/backup"));
        stored.ShouldContain(number);
        stored.ShouldNotContain(key[..20]);
        await CommandsUseTheStoredKey(key);
        await ANewKeyBeginsANewLibrary(number, first.Id());
    }

    [Fact]
    public async Task The_checkpoint_goes_to_the_chosen_folder_and_its_absence_is_said()
    {
        admin = await host.As(Role.SystemAdministrator);
        var (place, sequencer) = (Path.Combine(outside, "checkpoint"), host.Services.GetRequiredService<Sequencer>());
        await File.WriteAllTextAsync(Path.Combine(outside, "other"), "");
        (await admin.Set("checkpoint", new { folder = outside.Path }).Code()).ShouldBe("checkpoint-folder-used");
        await admin.Set("checkpoint", new { folder = place }).Done();
        await Grow();
        (await File.ReadAllTextAsync(Path.Combine(place, "checkpoint"))).ShouldBe(await admin.GetStringAsync("/api/log/checkpoint"));

        Directory.Move(place, place + "-away");
        await Grow();
        host.Services.GetRequiredService<LocalEvidenceLog>().State.ShouldBe(LogState.Open);
        (await admin.Read("/api/settings/checkpoint")).GetProperty("away").GetBoolean().ShouldBeTrue();
        (await admin.Read("/api/system-health"))
            .GetProperty("parts")
            .EnumerateArray()
            .Single(part => part.Text("name") == "存证检查点")
            .Text("state")
            .ShouldBe("faulty");
        await admin.Set("checkpoint", new { folder = "" }).Done();

        async Task Grow()
        {
            using var form = new MultipartFormDataContent { { new StringContent($"a,b\n1,{Guid.NewGuid()}"), "file", "数据.csv" } };
            await admin.PostAsync("/api/files", form).Done();
            await sequencer.CatchUp(default);
            await sequencer.SignUpTo(host.Services.GetRequiredService<LocalEvidenceLog>().InFolder!.Size - 1, default);
        }
    }

    private async Task<(string Key, string Number)> NewKey()
    {
        var made = await admin.PostAsync("/api/settings/backup/key", null).Done();
        (await admin.Set("backup/key", new { key = made.Text("key")[..40] }).Code()).ShouldBe("backup-key-unfit");
        await admin.Set("backup/key", new { key = made.Text("key") }).Done();
        return (made.Text("key"), made.Text("number"));
    }

    private async Task UnfitFoldersAreRefused()
    {
        var (file, link) = (Path.Combine(outside, "file"), Path.Combine(outside, "link"));
        await File.WriteAllTextAsync(file, "");
        Directory.CreateSymbolicLink(link, host.Folder);
        (string Folder, string Said)[] slips =
        [
            (@"D:\备份", "完整路径"),
            (Path.Combine(host.Folder, "backup"), "数据目录"),
            (Path.Combine(link, "backup"), "数据目录"),
            (Path.Combine(AppContext.BaseDirectory, "wwwroot"), "系统自用"),
            (Path.Combine(outside, "not-mounted", "backup"), "挂载"),
            (file, "不能写入"),
        ];
        foreach (var (folder, said) in slips)
            (await admin.Set("backup", new { folder }).Refused()).Problem.GetProperty("errors").GetProperty("folder")[0].GetString()!.ShouldContain(said);
        (await admin.PostAsJsonAsync("/api/settings/backup/try", new { folder = Backups }).Done()).GetProperty("free").GetInt64().ShouldBePositive();
        Directory.GetFileSystemEntries(Backups).ShouldBeEmpty();
        (await admin.Set("backup", new { folder = Backups, secondFolder = Path.Combine(Backups, "in") }).Code()).ShouldBe("folder-same");
    }

    private async Task TheStepCanBeFinished()
    {
        await admin.Set("public-address", new { address = "https://sthjj.example.test" }).Done();
        await admin.Set("map", new { kind = "none" }).Done();
        await admin.Set("fonts", new { faces = new { } }).Done();
        (await host.ServerStep()).Lacks.ShouldHaveSingleItem().Title.ShouldBe("没有消息通道");
        await admin.Set("messages", new { notUsed = true }).Done();
        (await host.ServerStep()).Ready.ShouldBe(5);
    }

    private async Task CommandsUseTheStoredKey(string key)
    {
        var (copy, kept, wrong) = (Path.Combine(outside, "by-command"), Path.Combine(outside, "kept.key"), Path.Combine(outside, "wrong.key"));
        (await CommandLine.Run(["backup", copy, .. host.CommandSettings])).ShouldBe(0);
        BackupLibrary.FingerprintAt(copy).ShouldNotBeNull("the command encrypts as the page does");
        (await CommandLine.Run(["check", copy, .. host.CommandSettings])).ShouldBe(0);
        (await CommandLine.Run(["drill", .. host.CommandSettings])).ShouldBe(0);

        MasterKey.Create(wrong);
        MasterKey.Create(kept);
        await File.WriteAllTextAsync(kept, key + "\r\n");
        string[] restore = ["restore", copy, $"--Storage:Folder={Path.Combine(outside, "restored")}"];
        (await CommandLine.Run(restore)).ShouldBe(4);
        (await CommandLine.Run([.. restore, $"--Backup:Key={wrong}"])).ShouldBe(4);
        (await CommandLine.Run([.. restore, $"--Backup:Key={kept}"])).ShouldBe(0);
        await using var restored = CommandSettings.Build(restore[2..]);
        var options = await CommandSettings.LoadBackupOptions(restored);
        (options.Folder, options.Secret).ShouldBe((Backups, key), "a restored house goes on backing up");
    }

    private async Task ANewKeyBeginsANewLibrary(string former, string formerBackup)
    {
        await Schedule();
        var (_, number) = await NewKey();
        await Schedule();
        foreach (var place in (string[])[Backups, Path.Combine(outside, "second")])
            Directory.GetDirectories(place, "auto*").Select(Path.GetFileName).ShouldBe([$"auto-{former}", $"auto-{number}"], ignoreOrder: true);
        (await admin.Read("/api/backups")).Each("backups", "state").ShouldNotContain("failed");
        (await admin.PostAsync($"/api/backups/{formerBackup}/check", null).Code()).ShouldBe("backup-former-key");

        Task Schedule()
        {
            host.Clock.Advance(TimeSpan.FromMinutes(11));
            return host.Services.GetRequiredService<Jobs>().Run(typeof(BackUpOnSchedule), null, default);
        }
    }

    private async Task<JsonElement> BackUpNow()
    {
        await admin.PostAsync("/api/backups", null).Done();
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        while (true)
        {
            if (await admin.Read("/api/backups") is var view && view.GetProperty("doing").ValueKind == JsonValueKind.Null)
                return view.GetProperty("backups")[0];
            await Task.Delay(200, patience.Token);
        }
    }
}
