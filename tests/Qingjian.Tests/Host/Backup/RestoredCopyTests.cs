using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host;
using Qingjian.Host.Backup;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Messages;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Backup;

/// <summary>A program that starts on restored data.</summary>
[Drives(typeof(ConfirmRestore))]
public abstract class RestoredCopyTests(HostFixture host) : MessageScenes(host)
{
    private const string ConfirmPath = "/api/backups/confirm-restore";

    private MainDatabase Store => Host.Services.GetRequiredService<MainDatabase>();
    private int GatewayPort => Host.Services.GetRequiredService<GatewayService>().Port;

    [Theory]
    [InlineData("页面")]
    [InlineData("命令行")]
    public async Task It_only_reads_until_it_is_declared_the_real_system(string way)
    {
        using var receiver = new WebReceiver();
        await Texting(receiver, "611002", "errcode");
        Host.Clock.Advance(TimeSpan.FromHours(1));
        await RestoreMark.Write(Store, Host.Clock.GetUtcNow(), Host.Clock.GetUtcNow(), default);
        await Host.Restart();
        await Host.Restart();
        await Place(new OutsideNotice("order.issued", "red", $"督办{way}", "611002", null, []));
        using HttpClient admin = await Host.As(Role.SystemAdministrator),
            officer = await Host.As(Role.EnforcementOfficer),
            stranger = Host.Stranger();

        (await admin.Read("/api/backups")).GetProperty("restoredFrom").ValueKind.ShouldBe(JsonValueKind.String);
        (await stranger.Read("/health/standby")).GetProperty("checks").Text("restored").ShouldBe("degraded");
        await officer.Read("/api/clues");
        (await officer.PostAsJsonAsync("/api/packets/inspect", new { text = "##0000" }).Done()).ValueKind.ShouldBe(JsonValueKind.Object);
        foreach (var (who, path) in new[] { (officer, "/api/clues"), (admin, "/api/backups"), (stranger, "/api/public/complaints") })
        {
            using var answer = await who.PostAsJsonAsync(path, new { });
            answer.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
            (await answer.Content.ReadFromJsonAsync<JsonElement>()).Text("code").ShouldBe("restored-copy");
        }
        (await stranger.PostAsJsonAsync("/api/session", new { name = "nobody", password = "wrong" }).Code()).ShouldNotBe("restored-copy");
        (await Should.ThrowAsync<RefusedException>(NextNumber)).Refusal.Code.ShouldBe("restored-copy");
        (await Host.Services.GetRequiredService<Leases>().TryTake("webhooks", default)).ShouldBeNull();
        Host.Services.GetRequiredService<ScheduleHold>().Released.IsCompleted.ShouldBeFalse();
        var points = Points();
        await BackUp();
        (await officer.PostAsync(ConfirmPath, null).Code()).ShouldBe("no-duty");
        await Task.Delay(TimeSpan.FromSeconds(2));
        (receiver.Calls.Count, GatewayPort, Points()).ShouldBe((0, 0, points));

        if (way == "页面")
            await admin.PostAsync(ConfirmPath, null).Done();
        else
            (await CommandLine.Run(["confirm-restore", .. Host.CommandSettings])).ShouldBe(0);
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (receiver.Calls.IsEmpty || GatewayPort == 0)
            await Task.Delay(50, patience.Token);
        (await NextNumber()).ShouldBeGreaterThan(100_000);
        await BackUp();
        Points().ShouldBe(points + 1);
        (await admin.PostAsync(ConfirmPath, null).Code()).ShouldBe("not-restored");
        using var auditor = await Host.As(Role.AuditAdministrator);
        (await auditor.Read("/api/audit?kind=backup.confirm&from=2026-01-01")).Each("items", "title").ShouldContain(title => title.Contains(way));
        await Host.Restart();
        Store.Restored.OnlyReads.ShouldBeFalse();
    }

    [Fact]
    public void The_calls_that_a_copy_answers_exist() =>
        ReadingCalls
            .Posts.Except(
                Host.Services.GetRequiredService<EndpointDataSource>()
                    .Endpoints.OfType<RouteEndpoint>()
                    .Select(endpoint => $"POST {endpoint.RoutePattern.RawText?.TrimEnd('/')}")
            )
            .ShouldBeEmpty();

    private Task<int> NextNumber() => Host.InScope(all => all.GetRequiredService<PlatformDb>().NextNumber("test", "", 2026, default));

    private Task BackUp() => Host.Services.GetRequiredService<Jobs>().Run(typeof(BackUpOnSchedule), null, default);

    private int Points() => Path.Combine(Host.BackupFolder, "auto", "points") is var points && Directory.Exists(points) ? Directory.GetFiles(points).Length : 0;
}

[Trait("run", "quick")]
public sealed class RestoredCopyOnSqlite(BackingUpOnSqlite host) : RestoredCopyTests(host), IClassFixture<BackingUpOnSqlite>;

[Retold]
public sealed class RestoredCopyOnPostgres(BackingUpOnPostgres host) : RestoredCopyTests(host), IClassFixture<BackingUpOnPostgres>;
