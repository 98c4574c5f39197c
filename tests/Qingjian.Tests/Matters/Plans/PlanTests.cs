using Qingjian.Matters.Draws;
using Qingjian.Matters.Plans;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Plans;

[Trait("run", "quick")]
[Drives(typeof(DraftPlan), typeof(ChangeLine), typeof(ReviseLine))]
public sealed class PlanTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public void The_counties_of_a_city_share_its_least_number() =>
        new ClassRatio("general", "", new(PerInspectorYear: 5), new(PerInspectorYear: 10))
            .For("611000")
            .SplitMinimum([125, 0, 65, 60], 6)
            .ShouldBe([4, 0, 2, 2]);

    [Fact]
    public async Task A_plan_follows_from_the_registry_and_is_held_against_the_visits()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var leader = await host.As(Role.BureauLeader, "611000");
        (await lead.PostAsJsonAsync("/api/year-plans", new { year = 2020 }).Refused()).Problem.Text("code").ShouldBe("plan-year");
        var id = (await lead.PostAsJsonAsync("/api/year-plans", new { year = 2026 }).Done()).Id();
        (await lead.PostAsJsonAsync("/api/year-plans", new { year = 2026 }).Refused()).Problem.Text("code").ShouldBe("plan-known");
        object Change(string county) =>
            new
            {
                version = 1,
                county,
                first = 0,
                second = 0,
                third = 0,
                fourth = 1,
            };
        (await lead.PostAsJsonAsync($"/api/year-plans/{id}/change", Change("北京")).Refused()).Problem.Text("code").ShouldBe("plan-county");
        await lead.PostAsJsonAsync($"/api/year-plans/{id}/change", Change("商州区")).Done();
        await leader.PostAsJsonAsync($"/api/year-plans/{id}/approve", new { version = 2 }).Done();
        var revised = new
        {
            county = "商州区",
            first = 0,
            second = 0,
            third = 1,
            fourth = 1,
            reason = "漏了三季度",
        };
        await leader.Take($"/api/year-plans/{id}", "revise", revised).Done();
        (await lead.Read($"/api/year-plans/{id}")).Each("steps", "title").ShouldContain("商洛市商州区由0、0、0、1家调整为0、0、1、1家");

        var next = (await lead.PostAsJsonAsync("/api/year-plans", new { year = 2027 }).Done()).Id();
        await leader.PostAsJsonAsync($"/api/year-plans/{next}/drop", new { version = 1, reason = "重做" }).Done();

        var task = (
            await lead.PostAsJsonAsync(
                    "/api/tasks",
                    new
                    {
                        enterpriseId = scene.EnterpriseId,
                        element = "air",
                        matter = "计划内检查",
                        matters = new[] { "carbon" },
                    }
                )
                .Done()
        ).Id();
        await MattersScene.Post(
            lead,
            $"/api/tasks/{task}/dispatch",
            new
            {
                version = 1,
                lead = scene.Wang,
                second = scene.Li,
            }
        );
        var done = (await lead.GetAsync($"/api/year-plans/{id}/progress").Done()).EnumerateArray().Single(line => line.Text("division") == "611002");
        done.GetProperty("sent").EnumerateArray().Select(count => count.GetInt32()).ShouldBe([0, 0, 0, 1]);
        done.GetProperty("done").EnumerateArray().Select(count => count.GetInt32()).ShouldBe([0, 0, 0, 0]);
        (await lead.GetAsync($"/api/year-plans/{id}").Done()).GetProperty("thing").Each("matters", "code").ShouldBe(["permit", "project", "air", "carbon"]);
        var cement = (await lead.GetAsync($"/api/year-plans/{id}/industries").Done()).EnumerateArray().ShouldHaveSingleItem();
        (cement.Text("code"), cement.GetProperty("sent").EnumerateArray().Sum(each => each.GetInt32())).ShouldBe(("30", 1));
        (await lead.GetAsync($"/api/year-plans/{id}/matters").Done())
            .EnumerateArray()
            .Select(line => line.GetProperty("sent")[3].GetInt32())
            .ShouldBe([0, 0, 0, 1]);
    }

    [Theory]
    [InlineData(100, 50, "10 15 15 10")]
    [InlineData(7, 100, "2 2 2 1")]
    [InlineData(1, 10, "1 0 0 0")]
    public void The_quarters_of_a_matter_add_up_to_its_share(int sources, int percent, string quarters)
    {
        var planned = PlannedMatter.Of(new("", "", "", "", [], [], percent, []), sources, [20, 30, 30, 20]);
        string.Join(' ', planned.Quarters).ShouldBe(quarters);
    }
}
