using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Backup;

public sealed class SecondPlaceHost() : HostFixture(StorageKind.Embedded)
{
    public string Place => Path.Combine(BackupFolder, "checkpoints");

    protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Evidence:SecondPlace", Place)];
}

/// <summary>What a restored copy leaves alone until it is the real system, and what keeps it from becoming that.</summary>
[Trait("run", "full")]
public sealed class WaitingCopyTests(SecondPlaceHost host) : IClassFixture<SecondPlaceHost>
{
    private MainDatabase Store => host.Services.GetRequiredService<MainDatabase>();

    private Task Release() => host.Services.GetRequiredService<ReadOnlyCopy>().ReleaseIfConfirmed(default);

    [Fact]
    public async Task It_leaves_the_second_place_to_the_original_and_takes_no_numbers_from_a_held_clock()
    {
        var (now, checkpoint) = (host.Clock.GetUtcNow(), Path.Combine(host.Place, "checkpoint"));
        host.Clock.IsSimulated = false;
        await host.Services.GetRequiredService<WatchClockHold>().CheckHold(default);
        await RestoreMark.Write(Store, now, now, default);
        await host.Restart(_ => File.WriteAllText(checkpoint, "of the original"));
        host.Services.GetRequiredService<LocalEvidenceLog>().Sign();
        Directory.GetFiles(host.Place).Select(File.ReadAllText).ShouldBe(["of the original"]);

        await host.Restart(_ => host.Clock.Set(now.AddYears(-1)));
        using var admin = await host.As(Role.SystemAdministrator);
        (await admin.PostAsync("/api/backups/confirm-restore", null).Code()).ShouldBe("clock-held");
        await RestoreMark.Confirm(Store, default);
        await host.Restart();
        await Release();
        Store.Restored.OnlyReads.ShouldBeTrue();

        host.Clock.Set(now.AddMinutes(10));
        await Release();
        (await host.InScope(all => all.GetRequiredService<PlatformDb>().NextNumber("test", "", now.Year, default))).ShouldBeGreaterThan(100_000);
        File.ReadAllText(Directory.GetFiles(host.Place, "checkpoint.before-*").ShouldHaveSingleItem()).ShouldBe("of the original");
        await host.Services.GetRequiredService<Sequencer>().Reopen(default);
        host.Services.GetRequiredService<LocalEvidenceLog>().Sign();
        File.ReadAllText(checkpoint).ShouldStartWith("qingjian.localhost/evidence");
    }
}
