using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Duties;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Duties;

[Drives(typeof(BeginDuties), typeof(ReportProgress), typeof(Postpone), typeof(AddMilestone), typeof(ReachMilestone), typeof(MeasureDuty), typeof(RecountDuty))]
public abstract class PermissionTests(HostFixture host)
{
    [Fact]
    public async Task A_published_list_is_taken_over_and_each_task_is_confirmed_by_another()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        using var leader = await host.As(Role.BureauLeader, "611000");
        (await lead.PostAsJsonAsync("/api/duties", new { template = "monitoring", dueOn = "2027-06-30" }).Done()).GetProperty("count").GetInt32().ShouldBe(22);
        (
            await lead.PostAsJsonAsync(
                    "/api/duties",
                    new
                    {
                        template = "own",
                        dueOn = "2027-06-30",
                        name = "自拟",
                        lines = "只有任务",
                    }
                )
                .Refused()
        ).Problem.Text("code").ShouldBe("duty-lines");
        await lead.PostAsJsonAsync(
                "/api/duties",
                new
                {
                    template = "own",
                    dueOn = "2027-06-30",
                    name = "自拟",
                    lines = "牵头完成配齐执法记录仪的任务\t市环境局\t市财政局\n",
                }
            )
            .Done();
        var id = (await lead.GetAsync("/api/duties?q=执法记录仪").Done()).GetProperty("items")[0].Id();
        var at = $"/api/duties/{id}";
        (
            await lead.PostAsJsonAsync(
                    $"{at}/progress",
                    new
                    {
                        version = 1,
                        percent = 100,
                        progress = "已配齐",
                    }
                )
                .Refused()
        ).Problem.Text("code").ShouldBe("duty-proof");
        await lead.PostAsJsonAsync(
                $"{at}/postpone",
                new
                {
                    version = 1,
                    dueOn = "2027-07-30",
                    reason = "采购延后",
                }
            )
            .Done();
        await lead.PostAsJsonAsync(
                $"{at}/progress",
                new
                {
                    version = 2,
                    percent = 50,
                    progress = "已招标",
                }
            )
            .Done();
        var proof = await MattersScene.Upload(lead, "验收单.png", 1);
        await lead.PostAsJsonAsync(
                $"{at}/progress",
                new
                {
                    version = 3,
                    percent = 100,
                    progress = "已配齐",
                    fileIds = new[] { proof },
                }
            )
            .Done();
        (await lead.PostAsJsonAsync($"{at}/confirm", new { version = 4 }).Refused()).Problem.Text("code").ShouldBe("duty-own");
        await leader.PostAsJsonAsync($"{at}/confirm", new { version = 4 }).Done();
        (await lead.GetAsync(at).Done()).GetProperty("thing").Text("state").ShouldBe("done");
        await leader.PostAsJsonAsync($"{at}/reopen", new { version = 5, reason = "少两台" }).Done();
        await leader.PostAsJsonAsync($"{at}/drop", new { version = 6, reason = "并入明年" }).Done();
    }

    [Fact]
    public async Task A_milestone_is_the_next_last_day_and_a_measured_task_follows_the_rows()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var lead = await host.As(Role.EnforcementLead, "611021");
        await lead.PostAsJsonAsync(
                "/api/duties",
                new
                {
                    template = "own",
                    dueOn = "2026-12-31",
                    name = "整改",
                    lines = "督察问题清零\t分局",
                }
            )
            .Done();
        var id = (await lead.GetAsync("/api/duties").Done()).Each("items", "id").Single();
        var at = $"/api/duties/{id}";
        (await lead.Take(at, "milestone", new { name = "过半", dueOn = "2027-01-01" }).Code()).ShouldBe("milestone-day");
        await lead.Take(at, "milestone", new { name = "过半", dueOn = "2026-11-20" }).Done();
        host.Clock.SetBeijing(2026, 11, 21, 10);
        (await lead.Box("urged")).ShouldBe([id]);
        await lead.Take(at, "reach").Done();
        (await lead.Box("urged")).ShouldBeEmpty();

        await lead.Take(at, "measure", new { measure = "problems" }).Done();
        (await Now()).GetProperty("progress").ValueKind.ShouldBe(JsonValueKind.Null, "nothing to count is not nought");
        using var officer = await host.As(Role.EnforcementOfficer, "611021");
        var problem =
            $"/api/problems/{(await lead.PostAsJsonAsync("/api/problems", new { source = "superior", matter = "渣堆", target = "河滩", division = "611021" }).Done()).Id()}";
        (await Now()).Text("progress").ShouldBe("2026年问题销号率：0/1");
        await lead.Registers("镇政府");
        await lead.Take(
                problem,
                "assign",
                new
                {
                    owner = "镇政府",
                    demand = "清运",
                    mendBy = "2026-12-01",
                }
            )
            .Done();
        await officer.Take(problem, "report", new { mending = "已清运", afterIds = new[] { await MattersScene.Upload(officer, "后.png", 2) } }).Done();
        await lead.Take(problem, "close", new { opinion = "到现场看过" }).Done();
        ((await Now()).GetProperty("percent").GetInt32(), (await Now()).Text("state")).ShouldBe((100, "running"));
        (await Runs()).ShouldBe((true, true));
        host.Clock.SetBeijing(2026, 12, 31, 10);
        (await Now()).Text("state").ShouldBe("reported");
        (await Runs()).ShouldBe((false, false));
        (await lead.GetStringAsync("/api/problems/standing/export?format=csv")).ShouldContain("镇政府,1,1,0,0,0");
        foreach (var (measure, progress) in new[] { ("draws", "0/4"), ("drill", "0/1"), ("plan", "0/1"), ("complaints", "0/1") })
        {
            if (measure == "draws")
                await lead.Take(at, "reopen", new { reason = "换个口径" }).Done();
            await lead.Take(at, "measure", new { measure }).Done();
            (await Now()).Text("progress").ShouldEndWith(progress, customMessage: "what has no rows leaves the last count");
        }

        async Task<JsonElement> Now()
        {
            await host.InScope(async services =>
            {
                await services.GetRequiredService<WatchDuties>().Run(default);
                return true;
            });
            return (await lead.GetAsync(at).Done()).GetProperty("thing");
        }

        async Task<(bool InList, bool OnPage)> Runs()
        {
            var page = await lead.GetAsync("/api/duties?cells=true&size=100").Done();
            var cells = page.GetProperty("cells")[page.Each("items", "id").IndexOf(id)];
            return (cells.GetProperty("running").GetArrayLength() > 0, (await lead.GetAsync(at).Done()).GetProperty("running").GetBoolean());
        }
    }
}

[Trait("run", "quick")]
public sealed class DutyOnSqlite(SqliteHost host) : PermissionTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class DutyOnPostgres(PostgresHost host) : PermissionTests(host), IClassFixture<PostgresHost>;
