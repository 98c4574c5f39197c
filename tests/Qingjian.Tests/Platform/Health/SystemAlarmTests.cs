using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Health;
using Qingjian.Platform.Operations.Health.Alarms;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Messages;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Health;

[Drives(typeof(ForgetProgram))]
public abstract class SystemAlarmTests(HostFixture host) : MessageScenes(host)
{
    [Fact]
    public async Task A_fault_of_the_verifier_is_one_red_alarm_from_its_beginning_to_its_end()
    {
        using var web = new WebReceiver();
        using var admin = await Host.As(Role.SystemAdministrator);
        using var officer = await Host.As(Role.EnforcementOfficer);
        // Its group hears all kinds.
        await Texting(web, "", "\"code\":0");
        var channel = await Host.InScope(all => all.GetRequiredService<PlatformDb>().Channels.Select(each => each.Id).SingleAsync());
        var wish = new
        {
            channelId = channel,
            address = "13900000001",
            kinds = new[] { AlarmNotifier.Kind },
            leastLevel = "red",
        };
        (await officer.PostAsJsonAsync("/api/messages/subscriptions", wish).Code()).ShouldBe("kind-unknown");
        (await Health(admin)).GetProperty("alarmsHeard").GetBoolean().ShouldBeFalse();
        await Subscribe(admin, wish);
        (await Health(admin)).GetProperty("alarmsHeard").GetBoolean().ShouldBeTrue();

        await Checked(faults: 2);
        await Minutes(1);
        (await Alarms(admin, "存证核验")).ShouldBeEmpty();
        await Minutes(3);
        var alarm = (await Alarms(admin, "存证核验")).ShouldHaveSingleItem();
        (alarm.Text("state"), alarm.Text("figure"), alarm.Text("where")).ShouldBe(("raised", "2 处不符", "整个系统"));
        (await admin.Box("todo")).ShouldContain(alarm.Id());
        (await officer.Box("todo")).ShouldNotContain(alarm.Id());
        await admin.Take($"/api/system-alarms/{alarm.Id()}", "take").Done();
        (await admin.Box("todo")).ShouldNotContain(alarm.Id());

        await Checked(faults: 0);
        await Minutes(2);
        var over = (await Alarms(admin, "存证核验")).ShouldHaveSingleItem();
        (over.Text("state"), over.GetProperty("endedAt").GetDateTimeOffset()).ShouldBe(("over", Host.Clock.GetUtcNow()));
        SpinWait.SpinUntil(() => Told().Count >= 2, TimeSpan.FromMinutes(1));
        Told()
            .Select(text => text.Split('，')[0])
            .ShouldBe(["13900000001【清鉴】系统告警（红色）存证核验", "13900000001【清鉴】系统告警（红色）存证核验已解除"], ignoreOrder: true);

        List<string> Told() =>
            [
                .. web
                    .Calls.Select(call => JsonElement.Parse(call.Body))
                    .Select(body => body.Text("to") + body.Text("say"))
                    .Where(text => text.Contains("存证核验", StringComparison.Ordinal)),
            ];
    }

    [Fact]
    public async Task What_several_programs_see_is_one_alarm_and_one_that_vanishes_is_missed()
    {
        using var admin = await Host.As(Role.SystemAdministrator);
        var broken = new HealthPart("打印机", HealthLevel.Faulty, "卡纸", "");
        await Report("w1", broken);
        await Minutes(1);
        await admin.Take($"/api/system-alarms/{(await Alarms(admin, "打印机")).Single().Id()}", "take").Done();
        await Report("w2", broken);
        await Task.WhenAll(Run<RaiseAlarms>(), Run<RaiseAlarms>());
        var alarm = (await Alarms(admin, "打印机")).ShouldHaveSingleItem();
        (alarm.Text("state"), alarm.Text("where")).ShouldBe(("raised", "w1、w2"));
        (await Forget("w1").Code()).ShouldBe("program-running");

        Host.Clock.Advance(ProcessHealth.SilentAfter);
        await Report("w2");
        await Minutes(2);
        (await Alarms(admin, "程序 w")).Select(each => (each.Text("part"), each.Text("state"))).ShouldBe([("程序 w1", "raised")]);
        (await Alarms(admin, "打印机")).Single().Text("state").ShouldBe("raised", "who is silent has not said that it is mended");

        await Forget("w1").Done();
        await Minutes(2);
        (await Alarms(admin, "程序 w")).Concat(await Alarms(admin, "打印机")).Select(each => each.Text("state")).ShouldBe(["over", "over"]);
        Host.Clock.Advance(ProcessHealth.SilentAfter);
        await Forget("w2").Done();

        Task<HttpResponseMessage> Forget(string name) => admin.PostAsJsonAsync("/api/system-health/forget", new { id = $"named {name}" });
    }

    [Fact]
    public async Task Curves_keep_their_peaks_in_fewer_steps_and_are_forgotten_after_a_week()
    {
        using var admin = await Host.As(Role.SystemAdministrator);
        var (id, start) = (
            Host.Services.GetRequiredService<ProcessHealth>().Id,
            DateTimeOffset.UnixEpoch.AddDays((Host.Clock.GetUtcNow() - DateTimeOffset.UnixEpoch).Days + 8)
        );
        await Minutes(1);
        for (var minute = 0; minute < 10; minute++)
        {
            var beat = new Beat
            {
                Program = id,
                At = start.AddMinutes(minute).ToUnixTimeMilliseconds(),
                Packets = 100 * minute,
                AnswerMillis = minute == 2 ? 3000 : 5,
            };
            await Host.InScope(async all =>
            {
                await beat.Save(all.GetRequiredService<PlatformDb>(), default);
                return 0;
            });
        }
        Host.Clock.Set(start.AddMinutes(10));
        (await Host.InScope(all => all.GetRequiredService<PlatformDb>().Set<Beat>().CountAsync())).ShouldBe(10);
        (await Points(3)).Count.ShouldBe(10);
        (await Points(24)).ShouldBe([(200, 3000), (700, 5)]);
        (await Points(9999)).ShouldBe([(450, 3000)]);

        async Task<List<(double, long)>> Points(int hours) =>
            [
                .. from curve in (await admin.GetAsync($"/api/system-health/curves?hours={hours}").Done()).GetProperty("programs").EnumerateArray()
                from point in curve.GetProperty("points").EnumerateArray()
                select (point.GetProperty("packets").GetDouble(), point.GetProperty("answerMillis").GetInt64()),
            ];
    }

    private protected static async Task<List<JsonElement>> Alarms(HttpClient admin, string part) =>
        [
            .. (await admin.GetAsync("/api/system-alarms?size=200").Done())
                .GetProperty("items")
                .EnumerateArray()
                .Where(alarm => alarm.Text("part").StartsWith(part, StringComparison.Ordinal)),
        ];

    private protected async Task Minutes(int minutes)
    {
        for (var minute = 0; minute < minutes; minute++)
        {
            Host.Clock.Advance(TimeSpan.FromMinutes(1));
            await Run<TellPulse>();
            await Run<RaiseAlarms>();
        }
    }

    private static Task<JsonElement> Health(HttpClient admin) => admin.GetAsync("/api/system-health").Done();

    private Task<int> Run<TJob>()
        where TJob : IRecurringJob =>
        Host.InScope(async all =>
        {
            await all.GetRequiredService<TJob>().Run(default);
            return 0;
        });

    private Task<int> Checked(int faults) =>
        Host.InScope(async all =>
        {
            var db = all.GetRequiredService<PlatformDb>();
            var check = db.Add(
                new HouseCheck
                {
                    Id = NewId.Make(),
                    AskedBy = "测试",
                    EndedAt = db.Now,
                    Result = new(0, 0, 0, faults, []),
                }
            );
            await db.Commit(new AuditRecord("test.check", "log", check.Entity.Id, "测试"), default);
            return 0;
        });

    private Task<int> Report(string name, params HealthPart[] lasting)
    {
        var (id, now) = ($"named {name}", Host.Clock.GetUtcNow());
        var report = new ProgramReport(id, name, ProcessHealth.Version, now, now, lasting, []) { Roles = ["worker"], Lasting = lasting };
        var text = JsonSerializer.Serialize(report, JsonSerializerOptions.Web);
        return Host.InScope(all =>
            all.GetRequiredService<PlatformDb>()
                .Database.ExecuteSqlAsync($"INSERT INTO platform_program VALUES ({id}, {text}) ON CONFLICT (id) DO UPDATE SET report = excluded.report")
        );
    }
}

[Trait("run", "quick")]
public sealed class SystemAlarmOnSqlite(SqliteHost host) : SystemAlarmTests(host), IClassFixture<SqliteHost>;

/// <summary>All that is left of a cluster: nobody tells facts, and no worker sends messages.</summary>
public sealed class LoneWebHost() : HostFixture(StorageKind.Postgres)
{
    private string Key => Path.Combine(Folder, "master.key");

    protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Storage:MasterKey", Key), new("Cluster:Roles", "web")];

    protected override Task<string?> Furnish()
    {
        MasterKey.Create(Key);
        return base.Furnish();
    }
}

[Trait("run", "full")]
public sealed class SystemAlarmOnPostgres(LoneWebHost host) : SystemAlarmTests(host), IClassFixture<LoneWebHost>
{
    [Fact]
    public async Task A_cluster_without_gateway_and_worker_says_so()
    {
        using var admin = await Host.As(Role.SystemAdministrator);
        SpinWait.SpinUntil(() => Host.Services.GetRequiredService<Colleagues>().HasLooked, TimeSpan.FromMinutes(1));
        await Minutes(2);
        (await Alarms(admin, "接入网关")).Concat(await Alarms(admin, "数据入库和判定")).Select(alarm => alarm.Text("state")).ShouldBe(["raised", "raised"]);
        (await Alarms(admin, "自检")).ShouldBeEmpty();
    }
}
