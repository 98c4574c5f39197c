using System.Net.Http.Json;
using Qingjian.Matters.Emergencies;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Emergencies;

[Drives(
    typeof(BeginEmergency),
    typeof(DoStep),
    typeof(AddWatchPoint),
    typeof(EnterRound),
    typeof(ChangeLevel),
    typeof(ReportEmergency),
    typeof(ReviewEmergency)
)]
public abstract class EmergencyTests(HostFixture host)
{
    [Fact]
    public async Task A_drill_runs_like_an_event_and_says_that_it_is_one()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var id = (
            await lead.PostAsJsonAsync(
                    "/api/emergencies",
                    new
                    {
                        title = "苯罐泄漏",
                        level = "general",
                        happenedAt = "2026-11-18T09:30:00+08:00",
                        matter = "约两吨苯流入雨水沟",
                        enterpriseId = scene.EnterpriseId,
                        drill = true,
                    }
                )
                .Done()
        ).Id();
        var at = $"/api/emergencies/{id}";
        (await lead.GetStringAsync("/api/inbox?box=todo")).ShouldContain("【演练】苯罐泄漏");
        await Act("step", new { name = "核实情况", note = "企业已确认" }).Done();
        await Act("point", new { name = "下游500米桥", factors = "苯" }).Done();
        (await Act("point", new { name = "下游500米桥", factors = "苯" }).Refused()).Problem.Text("code").ShouldBe("watch-known");
        (await Act("values", new { at = "2026-11-18T10:00:00+08:00", lines = "上游 苯 1" }).Refused()).Problem.Text("code").ShouldBe("watch-line");
        await Act("values", new { at = "2026-11-18T10:00:00+08:00", lines = "下游500米桥\t苯\t0.08\tmg/L\t超标\n\n下游500米桥 pH 7.1" }).Done();
        var before = (await lead.GetAsync(at).Done()).GetProperty("thing");
        await Act("level", new { level = "major", reason = "影响水源地" }).Done();
        var after = (await lead.GetAsync(at).Done()).GetProperty("thing");
        after
            .GetProperty("steps")[1]
            .GetProperty("dueAt")
            .GetDateTimeOffset()
            .ShouldBeLessThan(before.GetProperty("steps")[1].GetProperty("dueAt").GetDateTimeOffset());
        await Act(
                "report",
                new
                {
                    kind = "first",
                    to = "市政府",
                    text = "已筑坝拦截",
                }
            )
            .Done();
        (await lead.GetAsync($"{at}/near").Done()).GetProperty("people").GetArrayLength().ShouldBe(2);
        await Act("end", new { reason = "三轮监测达标" }).Done();
        await Act("review", new { lessons = "增加围油栏", assessment = "直接经济损失12万元" }).Done();
        (await lead.GetAsync(at).Done()).Each("papers", "number").ShouldHaveSingleItem().ShouldStartWith("演练快报〔");

        async Task<HttpResponseMessage> Act(string act, object body)
        {
            var json = System.Text.Json.JsonSerializer.SerializeToNode(body)!.AsObject();
            json["version"] = (await lead.GetAsync(at).Done()).GetProperty("version").GetInt64();
            return await lead.PostAsJsonAsync($"{at}/{act}", json);
        }
    }
}

public sealed class EmergencyOnSqlite(SqliteHost host) : EmergencyTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class EmergencyOnPostgres(PostgresHost host) : EmergencyTests(host), IClassFixture<PostgresHost>;
