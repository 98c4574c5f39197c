using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient.Tracing;
using Qingjian.Matters;
using Qingjian.Matters.Complaints;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Ambient.Tracing.TracingScene;

namespace Qingjian.Tests.Ambient.Tracing;

[Drives(
    typeof(BeginTrace),
    typeof(TraceAgain),
    typeof(ProlongTrace),
    typeof(SendToSuspect),
    typeof(TakeTraceResult),
    typeof(TakeTraceBack),
    typeof(ConcludeTrace)
)]
public abstract class TracingTests(HostFixture host)
{
    private const string Sulphur = "a21026",
        Ammonia = "w21003";

    [Fact]
    public async Task The_source_that_rose_up_wind_leads_a_louder_one_down_wind_is_cleared_and_the_result_of_the_task_comes_back()
    {
        var bureau = await MattersScene.Set(host);
        var scene = new TracingScene(host, new(2026, 11, 18), new(110.008, 34.012), "611002");
        var site = await scene.Site("园区站", "air", hour => Air(Risen(hour), 1), until: 5);
        await scene.Site("对照一", "air", hour => Air(Level(hour), 1));
        await scene.Site("对照二", "air", hour => Air(Level(hour), 1));
        var culprit = await scene.Plant("真凶厂", scene.Towards(315, 3600), Sulphur, hour => 30 + 2 * Risen(hour + 1));
        await scene.Plant("下风厂", scene.Towards(135, 900), Sulphur, hour => 9 * Risen(hour));
        await scene.Plant("小作坊", scene.Towards(330, 1200), Sulphur);
        await scene.Plant("平稳厂", scene.Towards(300, 6000), Sulphur, hour => 40 + Level(hour));
        await scene.Plant("侧风厂", scene.Towards(0, 500), Sulphur);
        var foreign = await scene.Plant("邻县厂", scene.Towards(315, 9000), Sulphur, division: "611021");
        await scene.TreatmentOff(culprit, "真凶厂", 2);
        await Complain(scene, culprit);

        // The program detects the rise while it lasts, follows it, and traces it once.
        await Watch(scene, 5);
        host.Clock.Set(scene.At(12));
        await scene.Send(site, 5, 12, hour => Air(Risen(hour), 1));
        await Watch(scene, 12);
        await Watch(scene, 12);
        using var lead = await bureau.Lead();
        var row = All(await lead.GetAsync("/api/tracings?q=园区站").Done(), "items").ShouldHaveSingleItem();
        (row.Text("extent"), row.Text("foremost"), row.GetProperty("fromAt").GetDateTimeOffset(), row.GetProperty("untilAt").GetDateTimeOffset()).ShouldBe(
            ("local", "真凶厂", scene.At(3), scene.At(6))
        );
        var path = $"/api/tracings/{row.Id()}";
        (await lead.Box("todo")).ShouldContain(row.Id());

        // Up wind 25; near 15 × (1 − km ÷ 15); rose 25; same shape 15; treatment off 12; complained of 8; not monitored 10.
        var report = await Report(lead, row.Id());
        Ranks(report).ShouldBe([("真凶厂", 96, "strong"), ("小作坊", 49, "possible"), ("邻县厂", 41, "weak"), ("平稳厂", 34, "weak")]);
        var suspects = All(report, "suspects");
        suspects[0].GetProperty("outfall").GetProperty("lagHours").GetInt32().ShouldBe(1);
        suspects[0].Each("reasons", "words").ShouldContain("相距3.6公里，按风速1.0米/秒约1小时到达");
        suspects[3].Each("reasons", "words").ShouldContain("排放的二氧化硫无明显升高：当时50 mg/m³，平时50");
        var innocent = All(report, "cleared").ShouldHaveSingleItem();
        (innocent.Text("name"), innocent.Each("reasons", "words")[0]).ShouldBe(("下风厂", "处在下风向，其排放向远离站点的方向扩散"));

        // A county learns that there is somebody beyond its border, and no more.
        using var county = await host.As(Role.EnforcementLead, "611002");
        var seen = await county.GetAsync($"{path}/report").Done();
        seen.GetProperty("beyond").GetBoolean().ShouldBeTrue();
        seen.GetProperty("report").Each("suspects", "name").ShouldBe(["真凶厂", "小作坊", "平稳厂"]);
        (await county.Take(path, "respond", new { enterpriseId = foreign }).Code()).ShouldBe("tracing-suspect");
        using var stranger = await host.As(Role.EnforcementLead, "611021");
        (await stranger.GetAsync($"{path}/report")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        await lead.Take(path, "retrace").Done();
        await lead.Take(path, "respond", new { enterpriseId = culprit }).Done();
        (await lead.Take(path, "respond", new { enterpriseId = culprit }).Code()).ShouldBe("tracing-visited");
        (await lead.Take(path, "retrace").Code()).ShouldBe("act-not-allowed");

        // A task that is called off brings the tracing back, and the same clue gets another.
        var first = await Response();
        (await lead.Box("todo")).ShouldNotContain(row.Id());
        await lead.Take($"/api/tasks/{first.Text("taskId")}", "dismiss", new { reason = "人手不足" }).Done();
        await host.DeliverEvents();
        (await lead.Box("todo")).ShouldContain(row.Id());
        (await Response()).GetProperty("calledOff").GetBoolean().ShouldBeTrue();
        (await Response()).Text("state").ShouldBe("任务已撤销");
        await lead.Take(path, "respond", new { enterpriseId = culprit }).Done();
        var response = await Response();
        response.Text("clueId").ShouldBe(first.Text("clueId"));
        var task = await lead.GetAsync($"/api/tasks/{response.Text("taskId")}").Done();
        (task.Text("state"), task.Text("priority")).ShouldBe(("triaged", "urgent"));
        var clue = await lead.GetAsync($"/api/clues/{response.Text("clueId")}").Done();
        clue.Text("content").ShouldContain("排放的二氧化硫早1小时由平时的50升到223 mg/m³");
        clue.Text("origin").ShouldStartWith($"/tracings/{row.Id()}");

        (await scene.Visit(bureau, response.Text("taskId"), found: true)).Text("words").ShouldBe($"{row.Text("siteName")}二氧化硫溯源指向该单位");
        (await Response()).Text("state").ShouldBe("查实");
        (await lead.GetAsync(path).Done()).GetProperty("thing").Text("state").ShouldBe("answered");
        await lead.Take(path, "conclude", new { conclusion = "脱硫停运所致" }).Done();
        (await Report(lead, row.Id())).GetRawText().ShouldBe(report.GetRawText());

        async Task<JsonElement> Response() => (await lead.GetAsync($"{path}/report").Done()).GetProperty("responses").GetProperty(culprit);
    }

    [Fact]
    public async Task A_regional_rise_blames_nobody_and_in_a_calm_only_those_near_by_count()
    {
        var scene = new TracingScene(host, new(2026, 10, 18), new(110.512, 33.752), "611022");
        var site = await scene.Site("县城站", "air", hour => Air(Risen(hour), 0.2));
        await scene.Site("邻站一", "air", hour => Air(Risen(hour), 0.2));
        await scene.Site("邻站二", "air", hour => Air(Risen(hour), 0.2));
        // The vane still points north-west.
        await scene.Plant("近处厂", scene.Towards(135, 1200), Sulphur, hour => 30 + 2 * Risen(hour));
        await scene.Plant("远处厂", scene.Towards(315, 5000), Sulphur);
        using var officer = await host.As(Role.EnforcementOfficer, "611022");
        var id = (await Begin(officer, site, Sulphur, scene.At(2).AddMinutes(20), scene.At(7)).Done()).Id();

        var report = await Report(officer, id);
        report.GetProperty("rise").Text("words").ShouldBe("二氧化硫最高120 μg/m³，平时为10。周边2个站点中有2个同期升高，是区域性过程，不宜归于某一家企业。");
        All(report, "wind").ShouldAllBe(hour => hour.GetProperty("calm").GetBoolean() && hour.GetProperty("from").ValueKind == JsonValueKind.Null);
        report.GetProperty("notes")[0].GetString().ShouldNotBeNull().ShouldStartWith("有3个小时为静风");
        // Half of 25, rounded to even, + 14 + 25 + 15 would be a strong suspicion on another day.
        Ranks(report).ShouldBe([("近处厂", 66, "possible")]);
        using var lead = await host.As(Role.EnforcementLead, "611022");
        (await lead.GetAsync($"/api/tracings/{id}").Done()).GetProperty("thing").Text("state").ShouldBe("regional");
        (await lead.Box("todo")).ShouldNotContain(id);

        (await Begin(officer, site, Sulphur, scene.At(2), scene.At(7)).Code()).ShouldBe("tracing-known");
        (await Begin(officer, site, "a05024", scene.At(2), scene.At(7)).Code()).ShouldBe("tracing-factor");
        (await Begin(officer, site, "a21004", scene.At(2), scene.At(7)).Code()).ShouldBe("tracing-no-values");
        (await Begin(officer, site, Sulphur, scene.At(7), scene.At(2)).Code()).ShouldBe("tracing-hours");
        (await Begin(officer, site, Sulphur, scene.At(-99), scene.At(2)).Code()).ShouldBe("tracing-long");
        (await officer.GetAsync($"/api/tracings/sites/{site}/{Sulphur}").Done()).GetArrayLength().ShouldBe(47);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_river_is_followed_upstream_by_the_time_its_water_takes()
    {
        var scene = new TracingScene(host, new(2026, 9, 18), new(110.124, 33.5352), "611024");
        var site = await scene.Site("杨地断面", "water", hour => new() { [Ammonia] = Risen(hour - 8) / 50 });
        await scene.River();
        await scene.Plant("上游厂", scene.Towards(0, 9000), Ammonia, hour => Risen(hour - 3) / 10);
        await scene.Plant("迟到厂", scene.Towards(0, 3000), Ammonia, hour => hour is >= 13 and <= 15 ? 4 : 2);
        await scene.Plant("下游厂", scene.Towards(180, 2000), Ammonia, hour => Risen(hour - 8));
        using var officer = await host.As(Role.EnforcementOfficer, "611024");
        var report = await Report(officer, (await Begin(officer, site, Ammonia, scene.At(11), scene.At(14)).Done()).Id());

        // 9 km at half a metre a second take five hours.
        Ranks(report).ShouldBe([("上游厂", 77, "strong"), ("迟到厂", 39, "weak")]);
        var suspects = All(report, "suspects");
        (suspects[0].Text("where"), suspects[0].GetProperty("outfall").GetProperty("lagHours").GetInt32()).ShouldBe(("上游9公里", 5));
        suspects[1].Each("reasons", "words").ShouldContain("氨氮在站点升高之后才升高，时间不一致");
        report.Each("cleared", "name").ShouldBe(["下游厂"]);
        report.GetProperty("rise").Text("extent").ShouldBe("uncompared");
    }

    [Fact]
    public void The_examples_of_the_law_file_come_out()
    {
        var version = host.Services.GetRequiredService<TracingLaw>().At(host.Clock.GetUtcNow());
        using var file = JsonDocument.Parse(File.ReadAllBytes(Path.Combine(HostFixture.Repository, "law", version.Path)));
        foreach (var example in All(file.RootElement, "examples"))
            version
                .Body.SiteRise.Threshold(
                    Usual.Of(All(example, "values").Select(value => value.GetDouble())),
                    version.Body.FactorOf(example.Text("code"))!.LeastRise
                )
                .ShouldBe(example.GetProperty("value").GetDouble(), 1e-6);
    }

    private static double Level(int hour) => 9 + (hour + 99) % 3;

    private static double Risen(int hour) =>
        hour switch
        {
            3 => 80,
            4 => 120,
            5 => 90,
            _ => Level(hour),
        };

    private static Dictionary<string, double> Air(double sulphur, double wind) =>
        new()
        {
            [Sulphur] = sulphur,
            ["a01007"] = wind,
            ["a01008"] = 315,
        };

    private static Task<HttpResponseMessage> Begin(HttpClient who, string siteId, string factor, DateTimeOffset from, DateTimeOffset until) =>
        who.PostAsJsonAsync(
            "/api/tracings",
            new
            {
                siteId,
                factor,
                from,
                until,
            }
        );

    private static async Task<JsonElement> Report(HttpClient who, string id) => (await who.GetAsync($"/api/tracings/{id}/report").Done()).GetProperty("report");

    private static List<(string, int, string)> Ranks(JsonElement report) =>
        All(report, "suspects").ConvertAll(suspect => (suspect.Text("name"), suspect.GetProperty("score").GetInt32(), suspect.Text("level")));

    private Task<bool> Watch(TracingScene scene, int hour)
    {
        host.Clock.Set(scene.At(hour));
        return host.InScope(async services =>
        {
            await services.GetRequiredService<WatchSites>().Run(default);
            return true;
        });
    }

    private Task<bool> Complain(TracingScene scene, string firm) =>
        host.InScope(async services =>
        {
            var complaint = new Complaint
            {
                Id = NewId.Make(),
                Number = "演环信访1号",
                Code = NewId.Make(),
                Division = scene.Division,
                Kind = Nuisance.Smell,
                Place = "园区",
                Text = "夜里有刺鼻的气味",
                EnterpriseId = firm,
                ReceivedAt = scene.At(4),
            };
            services.GetRequiredService<MattersDb>().Add(complaint);
            var workflow = services.GetRequiredService<Workflow<Complaint>>();
            await workflow.Commit(complaint, workflow.BeginCreate(complaint, "receive", "收到举报", default));
            return true;
        });
}

[Trait("run", "full")]
public sealed class TracingOnSqlite(SqliteHost host) : TracingTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class TracingOnPostgres(PostgresHost host) : TracingTests(host), IClassFixture<PostgresHost>;
