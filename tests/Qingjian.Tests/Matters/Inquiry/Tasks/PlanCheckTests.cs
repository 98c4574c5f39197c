using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Inquiry.Tasks;

[Drives(typeof(PlanCheck))]
public abstract class PlanCheckTests(HostFixture host)
{
    [Fact]
    public async Task A_check_without_a_clue_waits_for_officers_and_what_it_finds_becomes_a_clue()
    {
        host.Clock.SetBeijing(2026, 11, 17, 9);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var colleague = await host.As(Role.MonitoringEngineer, "611002");
        var wanted = new Wanted(scene.EnterpriseId, "air", "查看脱硫设施运行和台账");
        (await wang.PostAsJsonAsync("/api/tasks", wanted).Refused()).Status.ShouldBe(403);
        (await lead.PostAsJsonAsync("/api/tasks", wanted with { Matter = " " }).Refused()).Status.ShouldBe(422);
        var task = (await lead.PostAsJsonAsync("/api/tasks", wanted).Done()).Id();
        await lead.PostAsJsonAsync(
                $"/api/tasks/{task}/dispatch",
                new
                {
                    version = await MattersScene.TaskVersion(lead, task),
                    lead = scene.Wang,
                    second = scene.Li,
                }
            )
            .Done();
        await wang.PostAsJsonAsync($"/api/tasks/{task}/accept", new { version = await MattersScene.TaskVersion(wang, task) }).Done();
        var record = await scene.Arrived(wang, task);
        (await wang.GetAsync($"/api/inspections/{record}").Done()).GetProperty("content").Text("violation").ShouldBe("", "nobody has said yet what is wrong");
        (await colleague.GetAsync($"/api/inspections/{record}").Done()).GetProperty("content").Text("siteContactPhone").ShouldBe("029****0000");
        (await wang.GetAsync($"/api/inspections/{record}").Done()).GetProperty("content").Text("siteContactPhone").ShouldBe("029-0000000");
        await scene.Filled(wang, record);
        await scene.Seal(wang, record).Done();

        var clue = (await lead.GetAsync($"/api/clues?enterpriseId={scene.EnterpriseId}").Done()).GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        (clue.Text("state"), clue.Text("sourceCode"), clue.Text("taskId")).ShouldBe(("confirmed", "routine_inspection", task));
        (await wang.GetAsync($"/api/clues/{clue.Id()}").Done()).GetProperty("next").EnumerateArray().Select(next => next.Text("act")).ShouldContain("openCase");
    }

    private sealed record Wanted(string EnterpriseId, string Element, string Matter);
}

[Trait("run", "full")]
public sealed class PlanCheckOnSqlite(SqliteHost host) : PlanCheckTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PlanCheckOnPostgres(PostgresHost host) : PlanCheckTests(host), IClassFixture<PostgresHost>;
