using Microsoft.Extensions.DependencyInjection;
using Qingjian.Evidence.Draws;
using Qingjian.Matters;
using Qingjian.Matters.Draws;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Draws;

/// <summary>A draw with another department and with service bodies, whose lists change after they were sealed.</summary>
[Trait("run", "quick")]
[Drives(typeof(PublishDraw))]
public sealed class JointDrawTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task Each_department_sends_two_and_gets_its_results_and_a_firm_that_moved_away_ends_its_visit()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var engineer = await host.Engineer();
        var (stays, moves) = (await engineer.NewEnterprise("联合甲厂"), await engineer.NewEnterprise("联合乙厂"));
        await engineer
            .PostAsJsonAsync(
                "/api/third-parties",
                new
                {
                    name = "联合检测有限公司",
                    services = "监测",
                    creditCode = "",
                    person = "",
                    phone = "",
                    qualification = "",
                    qualifiedUntil = (string?)null,
                    staff = "",
                }
            )
            .Done();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        using var leader = await host.As(Role.BureauLeader, "611000");
        using var stranger = host.Anonymous();
        var wanted = new
        {
            valueName = "今晚的开奖号码",
            valueOn = "2026-11-18",
            valueTime = "21:15:00",
            publishBy = "2026-12-31",
            counts = new { joint = 2, body = 1 },
            jointObjects = "序号\t企业名称\n1\t联合甲厂\r\n2\t联合乙厂\n",
            jointInspectors = "部门\t姓　名\n市场监管局\t王　伟\n市场监管局　王  芳 女\n市场监管局，王小明",
        };
        (await lead.PostAsJsonAsync("/api/draws", wanted with { valueTime = "09:00:00" }).Code()).ShouldBe("draw-value-known");
        (await lead.PostAsJsonAsync("/api/draws", wanted with { jointObjects = "没有这家" }).Code()).ShouldBe("joint-objects");
        (await lead.PostAsJsonAsync("/api/draws", wanted with { jointInspectors = "公安局 丁" }).Code()).ShouldBe("joint-inspectors");
        var id = (await lead.PostAsJsonAsync("/api/draws", wanted).Done()).Id();
        var at = $"/api/draws/{id}";
        (await lead.Take(at, "enter", new { value = "7" }).Code()).ShouldBe("draw-value-unknown");

        await Change(async db => (await db.Enterprises.FindAsync(moves))!.Division = "610102");
        host.Clock.SetBeijing(2026, 11, 18, 22);
        await lead.Take(at, "enter", new { value = "7" }).Done();
        var waiting = (await leader.GetAsync("/api/inbox?box=todo").Done()).GetProperty("items").EnumerateArray().Single(each => each.Text("id") == id);
        waiting.GetProperty("arrivedAt").GetDateTimeOffset().ShouldBe(host.Clock.GetUtcNow(), TimeSpan.FromMinutes(1));
        await leader.Take(at, "draw", new { value = "7" }).Done();
        var picks = (await lead.GetAsync($"{at}/lists").Done()).GetProperty("picks").EnumerateArray().ToList();
        picks.Single(pick => pick.Text("enterpriseId") == moves).Text("task").ShouldBe("dismissed");
        picks.Single(pick => pick.GetProperty("isBody").GetBoolean()).Text("name").ShouldBe("联合检测有限公司");
        var joint = picks.Single(pick => pick.Text("enterpriseId") == stays);
        joint.GetProperty("inspectors").EnumerateArray().Count(name => name.GetString()!.EndsWith("（市场监管局）", StringComparison.Ordinal)).ShouldBe(2);
        (await lead.GetAsync($"/api/tasks/{joint.Text("taskId")}").Done()).Text("partners").ShouldMatch("^市场监管局 王(伟|芳|小明)");

        (await lead.Take(at, "publish").Code()).ShouldBe("draw-unfinished");
        foreach (var pick in picks.Where(pick => pick.Text("task") != "dismissed" && pick.Text("enterpriseId") != stays))
            await lead.Take($"/api/tasks/{pick.Text("taskId")}", "dismiss", new { reason = "停产" }).Done();

        // A drawn task that joins another is over only when that one is, and its inspectors still count as drawn.
        var daily = (await lead.PostAsJsonAsync("/api/tasks", new PlanCheck.Request(stays, "air", "查看无组织排放")).Done()).Id();
        var drawn = await host.InScope(async services => (await services.GetRequiredService<MattersDb>().Tasks.FindAsync(joint.Text("taskId")))!);
        await lead.Take($"/api/tasks/{daily}", "merge", new { number = drawn.Number }).Done();
        (await lead.Take(at, "publish").Code()).ShouldBe("draw-unfinished");
        await lead.Take($"/api/tasks/{daily}", "dismiss", new { reason = "停产" }).Done();
        await lead.Take(at, "publish").Done();
        await SetCrew(daily, drawn.DrawnCrew[0], scene.Uncertified);
        (await stranger.Read($"/api/public/draws/{id}")).GetProperty("reassigned").GetInt32().ShouldBe(1);
        await SetCrew(daily, drawn.DrawnCrew[0], drawn.DrawnCrew[1]);
        (await stranger.Read($"/api/public/draws/{id}")).GetProperty("reassigned").GetInt32().ShouldBe(0);
        var letter = await lead.GetStringAsync($"/api/papers/{(await lead.GetAsync(at).Done()).Each("papers", "id").ShouldHaveSingleItem()}");
        (letter.Contains("联合甲厂：没有检查", StringComparison.Ordinal), letter.Contains("联合检测", StringComparison.Ordinal)).ShouldBe((true, false));
        var file = await stranger.GetStringAsync($"/api/public/draws/{id}/file");
        DrawFile.Read(file).Check().Right.ShouldBeTrue();
        file.ShouldContain("partner\t01\tjoint\tP001,P002,P003\n");

        // The published file stays as it is when a drawn enterprise turns out to be a double.
        await engineer.PostAsJsonAsync($"/api/sources/{stays}/merge", new { intoId = await engineer.NewEnterprise("联合总厂"), reason = "重复建档" }).Done();
        (await stranger.GetStringAsync($"/api/public/draws/{id}/file")).ShouldBe(file);

        // The next time the department is chosen from the register, and its inspectors are offered.
        await engineer.NewEnterprise("联合丙厂");
        var chosen = new
        {
            wanted.valueName,
            valueOn = "2026-11-20",
            wanted.publishBy,
            counts = new { joint = 1 },
            jointObjects = "联合丙厂",
            partners = new[] { new { department = "市场监管局", inspectors = new[] { "王伟", "赵新" } } },
        };
        (await lead.PostAsJsonAsync("/api/draws", chosen).Code()).ShouldBe("unit-unknown");
        await lead.PostAsJsonAsync("/api/departments", new { name = "商洛市市场监督管理局", otherNames = "市场监管局" }).Done();
        var second = (await lead.PostAsJsonAsync("/api/draws", chosen).Done()).Id();
        (await lead.Read($"/api/draws/{second}")).GetProperty("thing").GetProperty("partners")[0].GetString().ShouldBe("商洛市市场监督管理局");
        var offered = (await lead.Read("/api/draws/choices")).GetProperty("partners").EnumerateArray().ShouldHaveSingleItem();
        offered.GetProperty("inspectors").EnumerateArray().Select(name => name.GetString()).ShouldBe(["王伟", "赵新", "王芳", "王小明"]);

        // Whoever cannot sign in would never see his task.
        using var wang = await scene.Officer(scene.Wang, "停用的王执法");
        using var security = await host.As(Role.SecurityAdministrator, "611000");
        var account = (await security.GetAsync("/api/accounts?q=停用的王执法").Done()).Each("items", "id").ShouldHaveSingleItem();
        await security.PostAsJsonAsync($"/api/accounts/{account}/disabled", new { disabled = true, reason = "调离" }).Done();
        (await lead.GetAsync("/api/draws/proposal").Done()).Each("leftOut", "reason").ShouldContain("王执法的账号已停用。");
    }

    private Task<bool> SetCrew(string task, string first, string second) =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<MattersDb>();
            (await db.Tasks.FindAsync(task))!.Crew = [new(first, "甲", "", ""), new(second, "乙", "", "")];
            await db.Commit(new AuditRecord("test.scene", "scene", "crew", "派人"), default);
            return true;
        });

    private Task<bool> Change(Func<RegistryDb, Task> change) =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<RegistryDb>();
            await change(db);
            await db.Commit(new AuditRecord("test.scene", "scene", "move", "迁址"), default);
            return true;
        });
}
