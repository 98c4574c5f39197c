using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Staff.Qualifying;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Staff.Qualifying;

/// <summary>Today is 2026-11-18.</summary>
[Drives(typeof(EnterQualification), typeof(WithdrawQualification))]
public abstract class QualificationTests(HostFixture host)
{
    private const string Drone = "B09",
        Sampler = "B08";

    [Fact]
    public async Task Post_training_holds_for_five_years_to_the_day_and_a_new_unit_without_records_goes_on()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        var old = (await Enter(lead, scene.Wang, "postTraining", "2021-11-20").Done()).Id();
        await LongCertified(scene.Wang);
        (await Enter(lead, scene.Wang, "postTraining", "2021-11-20").Code()).ShouldBe("qualification-twice");
        (await wang.Box("todo")).ShouldBe([old]);
        (await lead.Box("todo")).ShouldContain(old);

        var task = await Planned(lead, scene);
        (await Offered(lead, $"{task}/officers?on=2026-11-20")).ShouldContain(scene.Wang);
        var late = await lead.GetFromJsonAsync<JsonElement>($"{task}/officers?on=2026-11-21");
        late.Each("officers", "personId").Intersect([scene.Wang, scene.Li]).ShouldBe([scene.Li]);
        late.Each("excluded", "reason").ShouldContain("最近一次岗位培训在2021年11月20日，已超过5年");
        var crew = new
        {
            lead = scene.Wang,
            second = scene.Li,
            visitOn = "2026-11-21",
        };
        (await lead.Take(task, "dispatch", crew).Code()).ShouldBe("officer-barred");
        // What he does with a certificate that holds stays valid.
        var later = host.Clock.GetUtcNow().AddDays(3);
        (await host.InScope(scope => scope.GetRequiredService<IOfficers>().MayEnforceAt(scene.Wang, later, "611002", default)))
            .Try(out _, out _)
            .ShouldBeTrue();
        (await lead.Take(task, "dispatch", crew).Code()).ShouldBe("officer-barred");

        await Enter(lead, scene.Wang, "postTraining", "2026-11-10").Done();
        (await Offered(lead, $"{task}/officers?on=2026-11-21")).ShouldContain(scene.Wang);
        (await wang.Box("todo")).ShouldNotContain(old);
        var his = await wang.GetFromJsonAsync<JsonElement>($"/api/qualifications?person={scene.Wang}");
        his.Each("items", "state").ShouldBe(["valid", "renewed"]);
        his.Each("items", "lastDay").ShouldBe(["2031-11-10", "2026-11-20"]);
    }

    [Fact]
    public async Task A_lapsed_training_bars_at_once_a_missing_one_later_and_certified_is_one_figure()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var page = await scene.Lead();
        var (task, before) = (await Planned(lead, scene), await Certified());
        // The inbox calls it overdue, so dispatch does too, however young his certificate is.
        var old = (await Enter(lead, scene.Wang, "postTraining", "2020-05-01").Done()).Id();
        (await lead.Box("todo")).ShouldContain(old);
        (await Certified()).ShouldBe(before - 1);
        (await Offered(page, $"{task}/officers")).ShouldNotContain(scene.Wang);
        await lead.PostAsJsonAsync($"/api/qualifications/{old}/withdraw", new { version = 1, reason = "登记有误" }).Done();
        (await Certified()).ShouldBe(before);
        await LongCertified(scene.Wang);
        (await Certified()).ShouldBe(before - 1);
        var refused = await page.Take(task, "dispatch", new { lead = scene.Wang, second = scene.Li }).Refused();
        refused.Problem.Text("title").ShouldContain("登记岗位培训");

        await Enter(lead, scene.Wang, "postTraining", "2025-05-01").Done();
        (await Certified()).ShouldBe(before);
        // With one of two on record nobody is barred. Once most of the unit are, whoever is missing is.
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            (await db.Certificates.SingleAsync(each => each.PersonId == scene.Expired)).ValidTo = new(2028, 1, 1);
            await db.Commit(new AuditRecord("test.certificate", "person", scene.Expired, "换证"), default);
            return 0;
        });
        (await Certified()).ShouldBe(before + 1);
        await Enter(lead, scene.Expired, "postTraining", "2025-05-01").Done();
        (await Offered(page, $"{task}/officers")).ShouldContain(scene.Expired);
        (await Certified()).ShouldBe(before);
        (await Offered(page, $"{task}/officers")).ShouldNotContain(scene.Li);
        await Enter(lead, scene.Li, "postTraining", "2020-05-01").Done();
        (await Offered(page, $"{task}/officers")).ShouldNotContain(scene.Li, "an old training does not help either");

        async Task<int> Certified()
        {
            var listed = (await lead.Read("/api/staff-files?state=certified")).GetProperty("total").GetInt32();
            var heads = (await lead.Read("/api/datasets/head-count/table?measures=days")).GetProperty("total")[0].GetProperty("value").GetDecimal();
            var rate = (await lead.Read("/api/datasets/officers/table?measures=count,certified-rate")).GetProperty("total");
            var counted = Math.Round(rate[0].GetProperty("value").GetDecimal() * rate[1].GetProperty("value").GetDecimal() / 100);
            var roll = await host.InScope(all => all.GetRequiredService<IOfficerRoll>().ListOnRoll(new(2026, 11, 18), default));
            new[] { heads, counted, roll.Count }.ShouldAllBe(figure => figure == listed);
            return listed;
        }
    }

    [Fact]
    public async Task A_certificate_shows_as_lapsed_until_post_training_is_made_up()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var person = $"/api/people/{scene.Wang}";
        using var wang = await scene.Officer(scene.Wang, "王执法");
        await lead.Take(await Planned(lead, scene), "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
        var (card, days) = (await Card(), await DaysOnPost());
        (await OnRoll(), card.GetProperty("lapsed").GetBoolean()).ShouldBe((true, false));
        await Enter(lead, scene.Wang, "postTraining", "2021-11-17").Done();
        await LongCertified(scene.Wang);
        await Enter(lead, scene.Expired, "postTraining", "2021-11-17").Done();
        var page = await lead.GetAsync(person).Done();
        page.Text("state").ShouldBe("lapsed");
        page.Each("certificates", "state").ShouldBe(["lapsed"]);
        (await Listed("people?state=lapsed")).Intersect([scene.Wang, scene.Li, scene.Expired, scene.Uncertified]).ShouldBe([scene.Wang]);
        (await Listed("people?state=lapsed&on=2026-11-17")).ShouldNotContain(scene.Wang);
        (await Listed("staff-files?state=uncertified")).ShouldContain(scene.Wang);
        (await Listed("staff-files?state=certified")).ShouldNotContain(scene.Wang);
        (await OnRoll(), (await Card()).GetProperty("lapsed").GetBoolean(), await DaysOnPost()).ShouldBe((false, true, days - 1));
        var pair = new
        {
            mentorId = scene.Wang,
            learnerId = scene.Uncertified,
            goals = "采样",
            until = "2027-05-01",
        };
        (await lead.PostAsJsonAsync("/api/mentorings", pair).Code()).ShouldBe("mentor-unfit");

        await Enter(lead, scene.Wang, "postTraining", "2026-11-18").Done();
        (await lead.GetAsync(person).Done()).Text("state").ShouldBe("valid");
        (await Listed("staff-files?state=certified")).ShouldContain(scene.Wang);
        (await OnRoll(), (await Card()).GetProperty("lapsed").GetBoolean(), await DaysOnPost()).ShouldBe((true, false, days));

        // Trainings of 2016 and 2021 leave 11 to 16 November 2021 uncovered.
        await Enter(lead, scene.Wang, "postTraining", "2016-11-10").Done();
        var lapses = await host.InScope(all => all.GetRequiredService<IAssignmentBars>().ListLapses(new(2026, 11, 18), [scene.Wang], default));
        lapses[scene.Wang].ShouldBe([(new DateOnly(2021, 11, 11), new DateOnly(2021, 11, 16))]);

        async Task<JsonElement> Card() =>
            (await wang.GetAsync("/api/field/pack").Done()).GetProperty("cards").EnumerateArray().Single(each => each.Text("personId") == scene.Wang);

        async Task<bool> OnRoll()
        {
            var number = card.Text("certificate")!;
            return (await lead.GetStringAsync($"/api/public/enforcement/officers?q={number}")).Contains(number, StringComparison.Ordinal);
        }

        async Task<decimal> DaysOnPost() =>
            (await lead.GetAsync("/api/datasets/head-count/table?measures=days&from=2026-11-01&to=2026-11-30").Done())
                .GetProperty("total")[0]
                .GetProperty("value")
                .GetDecimal();

        async Task<List<string>> Listed(string list) => (await lead.GetAsync($"/api/{list}&size=200").Done()).Each("items", "id");
    }

    [Fact]
    public async Task A_task_that_needs_devices_goes_to_a_crew_that_can_work_them_all()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var task = await Planned(lead, scene);
        Task<HttpResponseMessage> Dispatch(params string[] devices) =>
            lead.Take(
                task,
                "dispatch",
                new
                {
                    lead = scene.Wang,
                    second = scene.Li,
                    devices,
                }
            );
        await Enter(lead, scene.Wang, "device", "2026-01-05", Drone, "2026-11-18").Done();
        (await Offered(lead, $"{task}/officers?devices={Drone}")).ShouldBe([scene.Wang]);
        var tomorrow = await lead.GetFromJsonAsync<JsonElement>($"{task}/officers?devices={Drone}&on=2026-11-19");
        tomorrow.Each("officers", "personId").ShouldBeEmpty();
        tomorrow.Each("excluded", "reason").ShouldContain("没有无人机（载荷大于4kg）的操作资格");
        (await Dispatch("Z99").Code()).ShouldBe("device-unknown");
        (await Dispatch(Drone).Code()).ShouldBe("device-unqualified");

        var second = (await Enter(lead, scene.Li, "device", "2026-01-05", Sampler).Done()).Id();
        (await Dispatch(Drone, Sampler, "X14").Refused()).Problem.ToString().ShouldContain("FID");
        await Dispatch(Drone, Sampler).Done();
        (await lead.GetFromJsonAsync<JsonElement>(task)).Each("devices", "code").ShouldBe([Sampler, Drone]);

        var withdrawal = new { version = 1, reason = "发证单位已收回" };
        using var himself = await host.As(Role.EnforcementLead, personId: scene.Li);
        using var county = await host.As(Role.EnforcementLead, "611002");
        (await Enter(himself, scene.Li, "skill", "2026-01-05").Code()).ShouldBe("own-qualification");
        (await himself.PostAsJsonAsync($"/api/qualifications/{second}/withdraw", withdrawal).Code()).ShouldBe("own-qualification");
        (await county.PostAsJsonAsync($"/api/qualifications/{second}/withdraw", withdrawal).Code()).ShouldBe("not-found");
        await lead.PostAsJsonAsync($"/api/qualifications/{second}/withdraw", withdrawal).Done();
        (
            await lead.Take(
                    task,
                    "reassign",
                    new
                    {
                        lead = scene.Li,
                        second = scene.Wang,
                        reason = "互换",
                    }
                )
                .Code()
        ).ShouldBe("device-unqualified");
        (await Enter(lead, scene.Li, "device", "2026-01-05").Code()).ShouldBe("qualification-device");
        (await Enter(lead, scene.Li, "skill", "2026-11-19").Code()).ShouldBe("qualification-days");
    }

    private Task<int> LongCertified(string personId) =>
        host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            (await db.Certificates.SingleAsync(each => each.PersonId == personId)).ValidFrom = new(2016, 1, 1);
            await db.Commit(new AuditRecord("test.certificate", "person", personId, "改证"), default);
            return 0;
        });

    private static async Task<string> Planned(HttpClient lead, MattersScene scene) =>
        $"/api/tasks/{(await lead.PostAsJsonAsync("/api/tasks", new { enterpriseId = scene.EnterpriseId, element = "air", matter = "排气筒" }).Done()).Id()}";

    private static async Task<List<string>> Offered(HttpClient lead, string path) =>
        (await lead.GetFromJsonAsync<JsonElement>(path)).Each("officers", "personId");

    private static Task<HttpResponseMessage> Enter(
        HttpClient who,
        string personId,
        string kind,
        string validFrom,
        string? deviceKind = null,
        string? validUntil = null
    ) =>
        who.PostAsJsonAsync(
            "/api/qualifications",
            new
            {
                personId,
                kind,
                tier = "basic",
                title = "培训",
                number = "证1",
                issuer = "省厅",
                validFrom,
                validUntil,
                deviceKind,
            }
        );
}

[Trait("run", "quick")]
public sealed class QualificationOnSqlite(SqliteHost host) : QualificationTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class QualificationOnPostgres(PostgresHost host) : QualificationTests(host), IClassFixture<PostgresHost>;
