using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Inquiry.Alerts;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Inquiry.Tasks;

/// <summary>One visit for several matters, with others, checked at the door, and what the figures say of it afterwards.</summary>
[Drives(
    typeof(MergeTask),
    typeof(JoinVisit),
    typeof(RecordOutreach),
    typeof(NoteVisit),
    typeof(VisitCode),
    typeof(ScanVisit),
    typeof(RateVisit),
    typeof(BeginAlert),
    typeof(HurryTask),
    typeof(ReceiptOfClue),
    typeof(OutcomeOfClue)
)]
public abstract class VisitTests(HostFixture host)
{
    [Fact]
    public async Task Two_matters_take_one_visit_that_the_enterprise_checks_and_rates()
    {
        host.Clock.SetBeijing(2026, 11, 18, 9);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var stranger = host.Anonymous();

        var clue = await scene.ClueFromExceedance(lead);
        var task = await scene.TaskFor(lead, clue.Id());
        var daily = await lead.PostAsJsonAsync(
                "/api/tasks",
                new
                {
                    enterpriseId = scene.EnterpriseId,
                    element = "air",
                    matter = "查看无组织排放",
                }
            )
            .Done();
        await Act("triage", new { priority = "normal", alert = false }).Done();
        (await lead.GetAsync($"/api/tasks/{task}").Done()).GetProperty("sameSite").GetArrayLength().ShouldBe(1);
        (await Act("merge", new { number = "没有" }).Refused()).Problem.Text("code").ShouldBe("merge-unknown");
        await Act("merge", new { number = daily.Text("number") }).Done();
        (await lead.GetAsync($"/api/tasks/{daily.Id()}").Done()).Text("state").ShouldBe("dismissed");

        // An alert about another element leaves it alone; one about air shortens what is open.
        var due = Due(await lead.GetAsync($"/api/tasks/{task}").Done());
        (await lead.PostAsJsonAsync("/api/alert-modes", new { title = "水污染预警", element = "water" }).Done()).GetProperty("tasks").GetInt32().ShouldBe(0);
        using var outsider = await host.As(Role.SupervisionOfficer);
        var alert = await outsider.PostAsJsonAsync("/api/alert-modes", new { title = "重污染天气橙色预警", element = "air" }).Done();
        alert.GetProperty("tasks").GetInt32().ShouldBe(1);
        Due(await lead.GetAsync($"/api/tasks/{task}").Done()).ShouldBeLessThan(due);
        await lead.PostAsJsonAsync($"/api/alert-modes/{alert.Id()}/lift", new { version = 1, reason = "预警解除" }).Done();
        await host.DeliverEvents();
        Due(await lead.GetAsync($"/api/tasks/{task}").Done()).ShouldBe(due);

        await Act(
                "dispatch",
                new
                {
                    lead = scene.Wang,
                    second = scene.Li,
                    partners = "丹凤县分局 赵某",
                    samplers = "监测站 钱某",
                }
            )
            .Done();
        await wang.PostAsJsonAsync($"/api/tasks/{task}/accept", new { version = await MattersScene.TaskVersion(wang, task) }).Done();

        // Only the two officers hold the code; whoever scans it sees who comes and why, and nothing else.
        (await lead.GetAsync($"/api/tasks/{task}/door-code")).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await wang.GetAsync($"/api/tasks/{task}/door-code")).Content.Headers.ContentType!.MediaType.ShouldBe("image/png");
        var code = await host.InScope(async services => (await services.GetRequiredService<Qingjian.Matters.MattersDb>().Tasks.FindAsync(task))!.VisitCode!);
        var door = await stranger.GetAsync($"/api/public/visits/{code}").Done();
        door.GetProperty("visitors").EnumerateArray().Select(each => each.Text("name")).ShouldBe(["王执法", "李执法"]);
        door.ToString().ShouldNotContain("二氧化硫");
        (await stranger.PostAsJsonAsync($"/api/public/visits/{code}/rate", new { rating = "proper" }).Refused()).Status.ShouldBe(422);

        var record = await scene.Arrived(wang, task);
        await wang.PostAsJsonAsync(
                $"/api/tasks/{task}/outreach",
                new
                {
                    version = await MattersScene.TaskVersion(wang, task),
                    matter = "排污许可管理条例",
                    people = 3,
                }
            )
            .Done();
        await scene.Filled(wang, record);
        var seal = await scene.Seal(wang, record);
        seal.IsSuccessStatusCode.ShouldBeTrue(await seal.Content.ReadAsStringAsync());
        await stranger.PostAsJsonAsync($"/api/public/visits/{code}/rate", new { rating = "proper" }).Done();
        var file = await lead.GetAsync($"/api/tasks/{task}").Done();
        (file.Text("rating"), file.GetProperty("stages").GetArrayLength()).ShouldBe(("proper", 5));

        using var colleague = await host.As(Role.EnforcementOfficer, "611002");
        var noted = new { officialCode = "ＪＣ001", jointWith = "商州区应急管理局" };
        (await colleague.Take($"/api/tasks/{task}", "note-visit", noted).Code()).ShouldBe("not-of-crew");
        (await Checks()).ShouldBe([1, 0, 0, 1]);
        await wang.Take($"/api/tasks/{task}", "note-visit", noted).Done();
        (await Checks()).ShouldBe([1, 0, 100, 0]);
        file = await lead.GetAsync($"/api/tasks/{task}").Done();
        (file.Text("officialCode"), file.Text("checkClass")).ShouldBe(("JC001", "single"));

        async Task<List<decimal>> Checks() =>
            [
                .. (await lead.Read($"/api/datasets/checks/table?measures=count,off-site-rate,joint-rate,without-code&where=enterprise:{scene.EnterpriseId}"))
                    .GetProperty("total")
                    .EnumerateArray()
                    .Select(cell => cell.GetProperty("value").GetDecimal()),
            ];

        var linkage = await lead.GetAsync("/api/linkage?from=2026-11-18&to=2026-11-18").Done();
        linkage.GetProperty("outreach").GetInt32().ShouldBe(3);
        linkage.GetProperty("quick").GetProperty("alarms").GetInt32().ShouldBe(1);
        (await lead.GetAsync("/api/linkage/summary")).Content.Headers.ContentType!.MediaType!.ShouldContain("wordprocessingml");
        var row = (await lead.GetAsync("/api/clues/ledger?from=2026-11-18").Done()).EnumerateArray().Single(each => each.Text("subcode") == "order_upheld");
        (row.GetProperty("found").GetInt32(), row.GetProperty("visits").GetInt32()).ShouldBe((1, 1));

        async Task<HttpResponseMessage> Act(string act, object body)
        {
            var json = JsonSerializer.SerializeToNode(body)!.AsObject();
            json["version"] = await MattersScene.TaskVersion(lead, task);
            return await lead.PostAsJsonAsync($"/api/tasks/{task}/{act}", json);
        }

        static DateTimeOffset Due(JsonElement task) => task.GetProperty("stepDue").GetDateTimeOffset();
    }

    [Fact]
    public async Task A_clue_that_was_handed_on_is_followed_until_its_result()
    {
        host.Clock.SetBeijing(2026, 12, 28, 9);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var clue = (await scene.ClueFromExceedance(lead)).Id();
        await lead.Registers("西安市生态环境局");
        await lead.PostAsJsonAsync(
                $"/api/clues/{clue}/transfer",
                new
                {
                    version = 1,
                    to = "西安市生态环境局",
                    reason = "违法行为发生地在西安",
                }
            )
            .Done();
        (await lead.GetStringAsync("/api/inbox?box=todo")).ShouldContain("登记签收");
        (
            await lead.PostAsJsonAsync(
                    $"/api/clues/{clue}/receipt",
                    new
                    {
                        version = 2,
                        on = "2026-12-01",
                        by = "孙某",
                    }
                )
                .Refused()
        ).Problem.Text("code").ShouldBe("transfer-day");
        await lead.PostAsJsonAsync(
                $"/api/clues/{clue}/receipt",
                new
                {
                    version = 2,
                    on = "2026-12-28",
                    by = "孙某",
                }
            )
            .Done();
        await lead.PostAsJsonAsync($"/api/clues/{clue}/outcome", new { version = 3, outcome = "已立案" }).Done();
        (await lead.GetStringAsync("/api/inbox?box=todo")).ShouldNotContain(clue);
    }
}

[Trait("run", "full")]
public sealed class VisitOnSqlite(SqliteHost host) : VisitTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class VisitOnPostgres(PostgresHost host) : VisitTests(host), IClassFixture<PostgresHost>;
