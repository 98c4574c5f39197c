using Qingjian.Matters.Emergencies;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Emergencies;

[Drives(
    typeof(BeginEmergency),
    typeof(DoStep),
    typeof(AddWatchPoint),
    typeof(EnterRound),
    typeof(DraftWatchPlan),
    typeof(AdjustWatchPoint),
    typeof(SetWatchLimit),
    typeof(StrikeValue),
    typeof(EndResponse),
    typeof(RecordSupply),
    typeof(RecordDrill),
    typeof(ChangeLevel),
    typeof(ReportEmergency),
    typeof(ReviewEmergency)
)]
public abstract class EmergencyTests(HostFixture host)
{
    [Fact]
    public async Task Values_are_held_against_the_standard_of_their_point_and_the_plan_says_what_is_due_and_missed()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var lead = await host.As(Role.EnforcementLead);
        var begun = new
        {
            title = "油罐车侧翻",
            level = "general",
            happenedAt = "2026-11-18T09:30:00+08:00",
            matter = "柴油入河",
            division = "611002",
        };
        var at = $"/api/emergencies/{(await lead.PostAsJsonAsync("/api/emergencies", begun).Done()).Id()}";
        await lead.Take(
                at,
                "plan",
                new
                {
                    standard = "water3",
                    factors = "石油类、溶解氧、苯、某助剂",
                    everyHours = 2,
                    who = "监测站",
                }
            )
            .Done();
        await lead.Take(
                at,
                "point",
                new
                {
                    name = "村委会",
                    factors = "二氧化硫",
                    standard = "air2",
                }
            )
            .Done();
        await Round(
            "10:00",
            "控制断面 石油类 2.3\n控制断面 溶解氧 6.1\n控制断面 苯 20 μg/L\n控制断面 某助剂 9\n上游对照断面 石油类 0.01L\n村委会 SO2 0.6 mg/m³"
        );
        (await Said()).ShouldBe("第1轮监测：6个结果，超标3个，达标2个，未能评价1个（某助剂没有限值）");
        var oil = (await lead.Read(at)).GetProperty("thing").GetProperty("values")[0].GetProperty("limit");
        (oil.GetProperty("upper").GetDecimal(), oil.Text("basis")).ShouldBe((0.05m, "GB 3838-2002 表1 地表水Ⅲ类"));
        await Round("10:00", "村委会 二氧化硫 0.6");
        (await Said()).ShouldBe("第2轮监测：1个结果，未能评价1个（二氧化硫未填写单位）");
        await lead.Take(
                at,
                "strike",
                new
                {
                    round = 2,
                    point = "村委会",
                    factor = "二氧化硫",
                    reason = "录重了",
                }
            )
            .Done();

        await lead.Take(
                at,
                "limit",
                new
                {
                    factor = "某助剂",
                    upper = 5,
                    unit = "mg/L",
                    basis = "专家组意见",
                }
            )
            .Done();
        (await Over()).ShouldBe(["石油类", "苯", "某助剂", "二氧化硫"]);

        // The stretch from 12 to 14 passes without a sample.
        host.Clock.SetBeijing(2026, 11, 18, 15);
        (await Line()).ShouldBe((1, 14));
        await Round("14:30", "控制断面 石油类 0.4");
        (await Line()).ShouldBe((1, 18));
        var fifth = new
        {
            point = "控制断面",
            name = "控制断面",
            factors = "石油类",
            standard = "water5",
            everyHours = 4,
            reason = "类别选错",
        };
        await lead.Take(at, "adjust", fifth).Done();
        (await Over()).Count(factor => factor == "石油类").ShouldBe(1, "0.4 keeps the limit of class Ⅴ");
        (await lead.Read(at)).GetProperty("thing").GetProperty("points")[1].GetProperty("missedBefore").GetInt32().ShouldBe(4);

        foreach (var amount in new[] { 200, 20 })
            await lead.Take(
                    at,
                    "supply",
                    new
                    {
                        name = "吸油毡",
                        amount,
                        unit = "箱",
                        from = "市物资库",
                    }
                )
                .Done();
        (await Said()).ShouldBe("调用市物资库的吸油毡20箱（原200箱）");
        await lead.Take(at, "end", new { reason = "稳定达标" }).Done();
        (await lead.Read($"{at}/monitoring")).ToString().ShouldNotContain("\"dueAt\":\"");
        host.Clock.SetBeijing(2026, 11, 18, 10);

        Task Round(string hour, string lines) => lead.Take(at, "values", new { at = $"2026-11-18T{hour}:00+08:00", lines }).Done();

        async Task<string> Said() => (await lead.Read(at)).Each("steps", "title")[0];

        async Task<List<string>> Over() =>
            [
                .. (await lead.Read(at))
                    .GetProperty("thing")
                    .GetProperty("values")
                    .EnumerateArray()
                    .Where(value => value.GetProperty("over").GetBoolean())
                    .Select(value => value.Text("factor")),
            ];

        async Task<(int Missed, int DueHour)> Line()
        {
            var lines = (await lead.Read($"{at}/monitoring")).EnumerateArray().Select(each => each.GetProperty("line"));
            var line = lines.Single(each => (each.Text("point"), each.Text("factor")) == ("控制断面", "石油类"));
            return (line.GetProperty("missed").GetInt32(), line.GetProperty("dueAt").GetDateTimeOffset().ToOffset(TimeSpan.FromHours(8)).Hour);
        }
    }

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
        await lead.Take(
                at,
                "drill",
                new
                {
                    way = "inField",
                    units = "监测站、消防",
                    people = 30,
                    subjects = "拦截",
                    findings = "围油栏不足",
                }
            )
            .Done();
        (await lead.Read(at)).GetProperty("thing").GetProperty("drillNotes").GetProperty("people").GetInt32().ShouldBe(30);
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

[Trait("run", "quick")]
public sealed class EmergencyOnSqlite(SqliteHost host) : EmergencyTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class EmergencyOnPostgres(PostgresHost host) : EmergencyTests(host), IClassFixture<PostgresHost>;
