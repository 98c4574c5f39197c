using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Supervision.DutyDesk;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Supervision.DutyDesk;

/// <summary>Roster, alarms and handover of the 24-hour watch, through HTTP.</summary>
[Drives(typeof(AnswerAlarm), typeof(HandOver), typeof(RosterActions))]
public abstract class DutyDeskTests(HostFixture host)
{
    [Fact]
    public async Task An_alarm_is_answered_by_who_is_on_duty_and_by_nobody_else_and_the_shift_is_handed_over()
    {
        var scene = await SupervisionScene.Kiln(host);
        var (organisation, first, second) = await Desk();
        using var lead = await host.As(Role.SupervisionOfficer, "611002", name: "科长");
        var made = await lead.PostAsJsonAsync("/api/duty/shifts", Roster(organisation, first, second));
        made.StatusCode.ShouldBe(HttpStatusCode.OK, await made.Content.ReadAsStringAsync());
        (await (await lead.PostAsJsonAsync("/api/duty/shifts", Roster(organisation, first, second))).Content.ReadFromJsonAsync<JsonElement>())
            .GetProperty("code")
            .GetString()
            .ShouldBe("roster-overlap");

        scene.Dust(8, 35.2m);
        await scene.Judge();
        using var onDuty = await host.As(Role.MonitoringEngineer, "611002", name: "甲", personId: first);
        using var offDuty = await host.As(Role.MonitoringEngineer, "611002", name: "乙", personId: second);
        var board = await onDuty.GetFromJsonAsync<JsonElement>("/api/duty/alarms?state=open&size=200");
        var alarm = board.GetProperty("items").EnumerateArray().Single(one => one.GetProperty("enterpriseId").GetString() == scene.EnterpriseId);
        alarm.GetProperty("title").GetString().ShouldBe("烟尘小时均值超标");
        var path = $"/api/duty/alarms/{alarm.GetProperty("id").GetString()}/acknowledge";
        var refused = await (await offDuty.PostAsJsonAsync(path, new { note = "已电话通知企业" })).Content.ReadFromJsonAsync<JsonElement>();
        (refused.GetProperty("code").GetString(), refused.GetProperty("title").GetString()!.Contains('甲')).ShouldBe(("not-on-duty", true));
        (await onDuty.PostAsJsonAsync(path, new { note = "" })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await onDuty.PostAsJsonAsync(path, new { note = "已电话通知企业核实" })).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        (await onDuty.PostAsJsonAsync(path, new { note = "再来一次" })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);

        // Several are answered by one note; what is answered already is said, and changes nothing.
        scene.Hour(7, "a34013:Avg=20,ZsAvg=20;a21026:Avg=500,ZsAvg=500;a19001:Avg=10");
        await scene.Judge();
        var again = (await onDuty.GetFromJsonAsync<JsonElement>("/api/duty/alarms?state=open&size=200"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(one => one.GetProperty("enterpriseId").GetString() == scene.EnterpriseId)
            .GetProperty("id")
            .GetString();
        var ids = new[] { alarm.GetProperty("id").GetString(), again };
        var several = await (
            await onDuty.PostAsJsonAsync("/api/duty/alarms/acknowledge", new { ids, note = "已核实" })
        ).Content.ReadFromJsonAsync<JsonElement>();
        (several.GetProperty("answered").GetInt32(), several.GetProperty("refused").GetArrayLength()).ShouldBe((1, 1));

        // One more stays open: it goes to the next shift.
        scene.Dust(9, 40m);
        await scene.Judge();
        var now = await onDuty.GetFromJsonAsync<JsonElement>("/api/duty/now");
        var mine = now.GetProperty("mine").GetProperty("id").GetString()!;
        (await offDuty.PostAsJsonAsync("/api/duty/handovers", new { shiftId = mine, note = "无异常" })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        host.Clock.SetBeijing(2026, 11, 18, 20, 5);
        (await onDuty.PostAsJsonAsync("/api/duty/handovers", new { shiftId = mine, note = "一家企业超标，已通知" })).StatusCode.ShouldBe(HttpStatusCode.OK);
        var waiting = (await offDuty.GetFromJsonAsync<JsonElement>("/api/duty/now")).GetProperty("waiting");
        waiting
            .GetProperty("openItems")
            .EnumerateArray()
            .Select(item => item.GetProperty("title").GetString()!)
            .ShouldContain(title => title.Contains("烟尘小时均值超标"));
        waiting.GetProperty("handled").GetInt32().ShouldBeGreaterThan(0);
        var take = $"/api/duty/handovers/{waiting.GetProperty("id").GetString()}/take";
        (await onDuty.PostAsJsonAsync(take, new { version = 1, note = "" })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await offDuty.PostAsJsonAsync(take, new { version = 1, note = "收到" })).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await lead.GetFromJsonAsync<JsonElement>("/api/duty/handovers?state=taken")).GetProperty("items")[0].GetProperty("takenBy").GetString().ShouldBe("乙");

        var shift = (await lead.GetFromJsonAsync<JsonElement>("/api/duty/shifts?state=coming&size=1")).GetProperty("items")[0];
        (
            await lead.PutAsJsonAsync(
                $"/api/duty/shifts/{shift.GetProperty("id").GetString()}",
                new
                {
                    version = shift.GetProperty("version").GetInt64(),
                    personIds = new[] { second, first },
                    reason = "换班",
                }
            )
        ).StatusCode.ShouldBe(HttpStatusCode.OK);
        foreach (var list in new[] { "alarms", "shifts", "handovers" })
            (await lead.GetAsync($"/api/duty/{list}/export?format=csv")).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task An_alarm_that_nobody_answers_is_told_outside_once()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(7, 35.2m);
        scene.Dust(8, 40m, qn: 1);
        await scene.Judge();
        scene.Dust(8, 47.5m, qn: 2);
        await scene.Judge();
        host.Clock.Advance(TimeSpan.FromMinutes(31));
        await scene.Run<TellUnattended>();
        await scene.Run<TellUnattended>();
        using var officer = await scene.Officer();
        var alarm = (await officer.GetFromJsonAsync<JsonElement>("/api/duty/alarms?size=200"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(one => one.GetProperty("enterpriseId").GetString() == scene.EnterpriseId);
        // Both hours are one alarm while nobody has answered it, and the hour that was judged again counts once.
        alarm.GetProperty("sentence").ToString().ShouldContain("47.5");
        alarm.GetProperty("times").GetInt32().ShouldBe(2);
        var position = alarm.GetProperty("position").GetInt64();
        (
            await host.InScope(services =>
                services
                    .GetRequiredService<PlatformDb>()
                    .Outbox.CountAsync(row => row.Type == StoredNameAttribute.Of(typeof(OutsideNotice)) && row.Content.Contains($"\"报警{position}\""))
            )
        ).ShouldBe(1);
        using var enterprise = await scene.Enterprise();
        (await enterprise.GetAsync("/api/duty/alarms")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
    }

    [Fact]
    public async Task An_alarm_ends_with_the_last_of_its_orders_and_a_later_repeat_is_a_new_alarm()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Hour(7, "a34013:Avg=40,ZsAvg=40;a21026:Avg=500,ZsAvg=500;a19001:Avg=10");
        await scene.Judge();
        using var officer = await scene.Officer();
        var orders = (await scene.Orders(officer)).GetProperty("items").EnumerateArray().ToList();
        orders.Count.ShouldBe(2);
        foreach (var path in orders.Select(order => $"/api/orders/{order.GetProperty("id").GetString()}"))
        {
            (await Open()).ShouldContain(scene.OutletId);
            var version = (await officer.GetFromJsonAsync<JsonElement>(path)).GetProperty("version").GetInt64();
            (await officer.PostAsJsonAsync($"{path}/withdraw", new { version, reason = "核对后属于误发" })).StatusCode.ShouldBe(HttpStatusCode.OK);
            await host.DeliverEvents();
        }
        (await Open()).ShouldNotContain(scene.OutletId);

        scene.Dust(8, 40m);
        await scene.Judge();
        (await Open()).ShouldContain(scene.OutletId);

        Task<string> Open() => officer.GetStringAsync("/api/duty/alarms?state=open&size=200");
    }

    private static object Roster(string organisation, string first, string second) =>
        new
        {
            organisationId = organisation,
            from = "2026-11-18",
            to = "2026-11-20",
            turns = new object[]
            {
                new
                {
                    name = "白班",
                    start = "08:00",
                    hours = 12,
                },
                new
                {
                    name = "夜班",
                    start = "20:00",
                    hours = 12,
                },
            },
            perShift = 1,
            personIds = new[] { first, second },
        };

    private Task<(string Organisation, string First, string Second)> Desk() =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<RegistryDb>();
            var organisation = new Organisation
            {
                Id = NewId.Make(),
                Division = "611002",
                Kind = OrganisationKind.Branch,
                Name = "演示市生态环境局商州分局监控中心",
                ShortName = "商州监控中心",
                DocumentPrefix = "演环商监",
            };
            var (first, second) = (NewId.Make(), NewId.Make());
            db.Add(organisation);
            db.Add(
                new Person
                {
                    Id = first,
                    Division = "611002",
                    OrganisationId = organisation.Id,
                    Name = "甲",
                }
            );
            db.Add(
                new Person
                {
                    Id = second,
                    Division = "611002",
                    OrganisationId = organisation.Id,
                    Name = "乙",
                }
            );
            await db.Commit(new AuditRecord("test.desk", "organisation", organisation.Id, "布置值班室"), default);
            return (organisation.Id, first, second);
        });
}

[Trait("run", "quick")]
public sealed class DutyDeskOnSqlite(SqliteHost host) : DutyDeskTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class DutyDeskOnPostgres(PostgresHost host) : DutyDeskTests(host), IClassFixture<PostgresHost>;
