using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Inquiry.Alerts;
using Qingjian.Matters.Inquiry.Outreach;
using Qingjian.Matters.Inquiry.ThirdParties;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Grids;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Inquiry;

/// <summary>What goes with visits: alerts, explaining the law, the process of the plant, grids, and what third parties saw.</summary>
[Drives(
    typeof(GridTree),
    typeof(LiftAlert),
    typeof(FollowAlert),
    typeof(AddMaterial),
    typeof(RestockMaterial),
    typeof(EditMaterial),
    typeof(ListOutreach),
    typeof(ReportThirdPartyFinding),
    typeof(AmendThirdPartyFinding),
    typeof(WithdrawThirdPartyFinding),
    typeof(RaiseClueFromThirdParty)
)]
public abstract class AroundVisitsTests(HostFixture host)
{
    [Fact]
    public async Task An_alert_raises_the_priority_makes_nothing_overdue_and_gives_both_back_when_the_last_one_ends()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var task = await Planned(lead, scene);
        var calm = await Stands();
        host.Clock.Set(calm.Due.AddHours(-1));
        var (air, all) = (await Begin("air"), await Begin(null));
        (await Stands()).ShouldBe(("urgent", calm.Due.AddMinutes(-30)));
        (await lead.Read($"{air}/tasks")).Each("items", "own").ShouldContain("normal");
        await Lift(air);
        (await Stands()).Priority.ShouldBe("urgent");
        await Lift(all);
        (await Stands()).ShouldBe(calm);
        (await lead.Read(task)).ToString().ShouldContain("优先级恢复为一般");

        async Task<string> Begin(string? element) =>
            $"/api/alert-modes/{(await lead.PostAsJsonAsync("/api/alert-modes", new { title = "橙色预警", element }).Done()).Id()}";

        async Task Lift(string alert)
        {
            await lead.Take(alert, "lift", new { reason = "预警解除" }).Done();
            await host.DeliverEvents();
        }

        async Task<(string Priority, DateTimeOffset Due)> Stands()
        {
            var row = (await lead.Read("/api/tasks?size=200"))
                .GetProperty("items")
                .EnumerateArray()
                .Single(each => task.EndsWith(each.Id(), StringComparison.Ordinal));
            return (row.Text("priority"), row.GetProperty("stepDue").GetDateTimeOffset());
        }
    }

    [Fact]
    public async Task The_phone_shows_where_pollution_arises_and_what_is_handed_out_there_leaves_the_stock()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var keeper = await host.As(Role.SupervisionOfficer);
        var entries = $"/api/sources/{scene.EnterpriseId}/entries";
        await keeper.PostAsJsonAsync(entries, new { kind = "treatment", answers = new { code = "TA001", name = "脱硝系统" } }).Done();
        var step = new
        {
            name = "窑尾煅烧",
            pollutants = "氮氧化物",
            treatment = "TA001",
            way = "有组织",
            outlet = "DA001",
        };
        await keeper.PostAsJsonAsync(entries, new { kind = "process-step", answers = step }).Done();
        var task = (await Planned(lead, scene)).Split('/')[^1];
        await lead.Take($"/api/tasks/{task}", "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
        await wang.Take($"/api/tasks/{task}", "accept").Done();
        var shown = (await wang.Read("/api/field/pack")).GetProperty("tasks")[0].GetProperty("look").GetProperty("steps")[0];
        (shown.Text("treatment"), shown.Text("leaves")).ShouldBe(("TA001 脱硝系统", "有组织 DA001"));

        var leaflet = new
        {
            title = "排污许可问答",
            kind = "leaflet",
            copies = 100,
            fileIds = new[] { await MattersScene.Upload(lead, "问答.png", 1) },
        };
        var id = (await lead.PostAsJsonAsync("/api/outreach-materials", leaflet).Done()).Id();
        var material = $"/api/outreach-materials/{id}";
        (await lead.PostAsJsonAsync("/api/outreach-materials", leaflet).Code()).ShouldBe("material-double");
        await lead.Take(material, "restock", new { copies = 500 }).Done();
        await lead.Take(
                material,
                "edit",
                new
                {
                    title = "排污许可问答",
                    kind = "leaflet",
                    copies = 150,
                }
            )
            .Done();
        using var county = await host.As(Role.EnforcementOfficer, "611022");
        (await county.GetAsync($"/api/files/{leaflet.fileIds[0]}")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await county.Take(material, "retire", new { reason = "不用" }).Code()).ShouldBe("material-foreign");

        await scene.Arrived(wang, task);
        await wang.Take(
                $"/api/tasks/{task}",
                "outreach",
                new
                {
                    matter = "自行监测",
                    people = 3,
                    materials = new[] { new { id, copies = 20 } },
                }
            )
            .Done();
        (await Counted()).ShouldBe((1, 3, 20, 130));
        await lead.Take(material, "retire", new { reason = "条例已修改" }).Done();
        await Correct(people: 4);
        (await Counted()).ShouldBe((1, 4, 2, 148));
        await Correct(people: 0);
        (await Counted()).ShouldBe((0, 0, 0, 150));
        await lead.Take(material, "restore", new { reason = "仍然适用" }).Done();

        async Task Correct(int people)
        {
            var version = (await lead.Read($"/api/outreach?taskId={task}")).GetProperty("items")[0].GetProperty("version").GetInt64();
            var right = new
            {
                version,
                matter = "自行监测",
                people,
                reason = "录错",
                materials = new[] { new { id, copies = 2 } },
            };
            await lead.PostAsJsonAsync($"/api/outreach/{task}/correct", right).Done();
        }

        async Task<(int, int, int, int)> Counted()
        {
            var (sums, stock) = (await lead.Read($"/api/outreach/totals?material={id}"), (await lead.Read("/api/outreach-materials")).GetProperty("items")[0]);
            return (Number(sums, "visits"), Number(sums, "people"), Number(sums, "copies"), Number(stock, "left"));
        }
    }

    [Fact]
    public async Task A_third_party_enters_a_clue_learns_what_became_of_it_and_sees_nothing_else()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var keeper = await host.As(Role.SupervisionOfficer);
        using var security = await host.As(Role.SecurityAdministrator);
        var body = (await keeper.PostAsJsonAsync("/api/third-parties", new { name = "青山环保管家", services = "巡查" }).Done()).Id();
        (await Account("没有登记的公司").Code()).ShouldBe("post-third-party");
        await Account("青山环保管家").Done();
        (await host.InScope(all => all.GetRequiredService<SignInDb>().Posts.AnyAsync(post => post.OrganisationId == body))).ShouldBeTrue();
        using var third = await host.As(Role.ThirdParty, organisationId: body);
        using var rival = await host.As(Role.ThirdParty, organisationId: "another");
        var (firm, visits) = ((await lead.Read($"/api/sources/{scene.EnterpriseId}")).Text("name"), Number(await lead.Read("/api/tasks"), "total"));
        var seen = new
        {
            target = firm,
            division = "611002",
            place = "北厂界",
            foundAt = host.Clock.GetUtcNow(),
            element = "air",
            content = "料场没有苫盖",
        };
        var id = (await third.PostAsJsonAsync("/api/third-party-findings", seen).Done()).Id();
        var finding = $"/api/third-party-findings/{id}";
        (await third.PostAsJsonAsync("/api/third-party-findings", seen).Code()).ShouldBe("finding-double");
        (await rival.PostAsJsonAsync("/api/third-party-findings", seen).Code()).ShouldBe("third-party-barred");
        await host.DeliverEvents();
        await third
            .Take(
                finding,
                "amend",
                new
                {
                    target = firm,
                    place = "南厂界",
                    content = seen.content,
                    reason = "方向写反",
                }
            )
            .Done();
        await host.DeliverEvents();

        var clue = $"/api/clues/{(await Row(lead)).Text("clueId")}";
        var read = await lead.Read(clue);
        read.Text("enterpriseId").ShouldBe(scene.EnterpriseId);
        read.Text("content").ShouldBe("青山环保管家上报：料场没有苫盖\n青山环保管家更正：地点“北厂界”改为“南厂界”。");
        Number(await lead.Read("/api/tasks"), "total").ShouldBe(visits);
        (await rival.GetAsync(finding)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        Number(await rival.Read("/api/third-party-findings"), "total").ShouldBe(0);
        foreach (var path in new[] { clue, "/api/sources", "/api/tasks", "/api/grids", "/api/third-parties" })
            (await third.GetAsync(path)).StatusCode.ShouldBe(HttpStatusCode.Forbidden, path);
        foreach (var path in new[] { $"/api/search?q={firm}", "/api/inbox?box=done", "/api/inbox?box=todo", "/api/overview" })
            (await third.Read(path)).ToString().ShouldNotContain("/clues/", customMessage: path);

        await lead.Take(clue, "dismiss", new { reason = "现场已苫盖", reply = "经核实已整改" }).Done();
        var told = await Row(third);
        (told.Text("fate"), told.Text("reply"), told.GetProperty("clueId").ValueKind).ShouldBe(("dismissed", "经核实已整改", JsonValueKind.Null));
        await third.Take(finding, "withdraw", new { reason = "看错了" }).Done();
        await host.DeliverEvents();
        (await lead.Read(clue)).ToString().ShouldContain("撤回了该项上报");

        async Task<JsonElement> Row(HttpClient who) => (await who.Read($"/api/third-party-findings?findingId={id}")).GetProperty("items")[0];

        Task<HttpResponseMessage> Account(string organisation)
        {
            var post = new
            {
                title = "巡查员",
                role = "thirdParty",
                organisationId = (string?)null,
                organisation,
                division = "611000",
                divisionName = "演示市",
            };
            return security.PostAsJsonAsync(
                "/api/accounts",
                new
                {
                    userName = "qingshan",
                    password = "Given-Pass-2026",
                    name = "冯某",
                    post,
                }
            );
        }
    }

    [Fact]
    public async Task Grids_form_a_tree_of_three_levels_and_a_county_has_the_border_of_its_division()
    {
        await MattersScene.Set(host);
        using var keeper = await host.As(Role.SupervisionOfficer);
        var (town, city) = (await Grid("城关网格", "611002001"), await Grid("全市网格", "611000"));
        var county = await Grid("商州网格", "611002");
        var tree = (await keeper.Read("/api/grids/tree")).EnumerateArray().ToDictionary(node => node.Id());
        (tree[town].Text("parentId"), tree[county].Text("parentId")).ShouldBe((county, city));
        new[] { city, county, town }.Select(id => Number(tree[id], "level")).ShouldBe([1, 2, 3]);
        Number(tree[county], "sources").ShouldBePositive();
        (tree[town].GetProperty("sources").ValueKind, tree[town].GetProperty("workers").GetArrayLength()).ShouldBe((JsonValueKind.Null, 2));
        await keeper.PostAsJsonAsync($"/api/grids/{county}/remove", new { version = 1, reason = "划错" }).Done();
        (await keeper.Read("/api/grids/tree")).EnumerateArray().Single(node => node.Id() == town).Text("parentId").ShouldBe(city);

        async Task<string> Grid(string name, string division) =>
            (
                await keeper
                    .PostAsJsonAsync(
                        "/api/grids",
                        new
                        {
                            name,
                            division,
                            keeper = "周某",
                            workers = "吴某、郑某",
                        }
                    )
                    .Done()
            ).Id();
    }

    private static int Number(JsonElement json, string name) => json.GetProperty(name).GetInt32();

    private static async Task<string> Planned(HttpClient lead, MattersScene scene) =>
        $"/api/tasks/{(await lead.PostAsJsonAsync("/api/tasks", new { enterpriseId = scene.EnterpriseId, element = "air", matter = "排气筒" }).Done()).Id()}";
}

[Trait("run", "full")]
public sealed class AroundVisitsOnSqlite(SqliteHost host) : AroundVisitsTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class AroundVisitsOnPostgres(PostgresHost host) : AroundVisitsTests(host), IClassFixture<PostgresHost>;
