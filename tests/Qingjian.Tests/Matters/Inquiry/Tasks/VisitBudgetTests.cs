using System.Text.Json;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Inquiry.Tasks;

/// <summary>涉企检查频次: a cement works that may be visited twice a year without a clue.</summary>
[Drives(typeof(AskExtraVisit), typeof(ApproveExtraVisit), typeof(DenyExtraVisit))]
public abstract class VisitBudgetTests(HostFixture host)
{
    [Fact]
    public async Task Beyond_the_cap_a_visit_needs_a_reason_and_a_second_person()
    {
        host.Clock.SetBeijing(2026, 11, 18, 9);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var leader = await host.As(Role.BureauLeader, "611000");
        for (var n = 0; n < 2; n++)
            await Send(await Plan()).Done();

        // A clue is looked into, whatever was visited before.
        var clue = (await scene.ClueFromExceedance(lead)).GetProperty("id").GetString()!;
        var looked = await scene.TaskFor(lead, clue);
        await Act(lead, looked, "triage", new { priority = "normal", alert = false }).Done();
        await Send(looked).Done();

        var third = await Plan();
        (await Send(third).Refused()).Problem.Text("code").ShouldBe("visit-cap");
        (await Act(leader, third, "approve-extra", new { }).Refused()).Problem.Text("code").ShouldBe("extra-not-asked");
        await Act(lead, third, "ask-extra", new { reason = "省厅专项行动要求复查" }).Done();
        (await leader.GetStringAsync("/api/inbox")).ShouldContain("批准超频次检查");
        await Act(leader, third, "deny-extra", new { reason = "改为非现场检查" }).Done();
        (await Send(third).Refused()).Problem.Text("code").ShouldBe("visit-cap");
        await Act(lead, third, "ask-extra", new { reason = "省厅专项行动要求复查" }).Done();
        await Act(leader, third, "approve-extra", new { }).Done();
        await Send(third).Done();

        // The next year has visits of its own; nobody gets there and back by changing the officers.
        var january = await Plan();
        await Act(
                lead,
                january,
                "dispatch",
                new
                {
                    lead = scene.Wang,
                    second = scene.Li,
                    visitOn = "2027-01-05",
                }
            )
            .Done();
        (
            await Act(
                    lead,
                    january,
                    "reassign",
                    new
                    {
                        lead = scene.Li,
                        second = scene.Wang,
                        reason = "提前到今天",
                    }
                )
                .Refused()
        ).Problem.Text("code").ShouldBe("visit-cap");

        var row = (await lead.GetAsync($"/api/visits?q=水泥&size=200").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Single(each => each.Text("enterpriseId") == scene.EnterpriseId);
        new[] { "made", "cap", "byClue" }.Select(field => row.GetProperty(field).GetInt32()).ShouldBe([3, 2, 1]);

        async Task<string> Plan() =>
            (
                await lead.PostAsJsonAsync(
                        "/api/tasks",
                        new
                        {
                            enterpriseId = scene.EnterpriseId,
                            element = "air",
                            matter = "查看治污设施",
                        }
                    )
                    .Done()
            ).Id();

        Task<HttpResponseMessage> Send(string task) => Act(lead, task, "dispatch", new { lead = scene.Wang, second = scene.Li });
    }

    private static async Task<HttpResponseMessage> Act(HttpClient who, string task, string act, object body)
    {
        var json = JsonSerializer.SerializeToNode(body)!.AsObject();
        json["version"] = await MattersScene.TaskVersion(who, task);
        return await who.PostAsJsonAsync($"/api/tasks/{task}/{act}", json);
    }
}

[Trait("run", "full")]
public sealed class VisitBudgetOnSqlite(SqliteHost host) : VisitBudgetTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class VisitBudgetOnPostgres(PostgresHost host) : VisitBudgetTests(host), IClassFixture<PostgresHost>;
