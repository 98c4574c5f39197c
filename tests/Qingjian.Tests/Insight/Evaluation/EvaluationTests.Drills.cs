using System.Net;
using Microsoft.EntityFrameworkCore;
using Qingjian.Insight;
using Qingjian.Insight.Drills;
using Qingjian.Insight.Evaluation;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Quality;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Insight.Evaluation;

public abstract partial class EvaluationTests
{
    private static readonly DrillItem Quiz = new("知识竞赛", 0.1m, Most: 100);
    private static readonly DrillItem[] Rule =
    [
        new("检查", 1, "inspections.count", Most: 5),
        new("办案", 2, "decisions.count"),
        new("纠错", -10, "remedies.corrected"),
        Quiz,
    ];

    private async Task Drills(WorkedQuarter quarter)
    {
        using var lead = await host.As(Role.EnforcementLead, personId: quarter.City.SecondId);
        (await Begin([new("到场", 1, "presence.count")]).Code()).ShouldBe("drill-items");
        (await Begin([Quiz, Quiz]).Code()).ShouldBe("drill-items");
        (await Begin([Quiz with { Most = null }]).Code()).ShouldBe("drill-items");
        (await Begin(Rule, "nobody").Code()).ShouldBe("drill-people");
        await lead.Take($"/api/drills/{(await Begin([Quiz], quarter.City.OfficerId).Done()).Id()}", "cancel", new { reason = "重复" }).Done();
        var drill = $"/api/drills/{(await Begin(Rule).Done()).Id()}";
        (await Ranks(lead)).ShouldBe(["1 窦文博 13", "1 何静 13", "3 秦雪峰 7", "3 顾长河 7"], ignoreOrder: true);

        (await Score(quarter.City.SecondId, 100).Code()).ShouldBe("drill-own-score");
        (await Score(quarter.City.OfficerId, 101).Code()).ShouldBe("drill-score");
        await Score(quarter.City.OfficerId, 80).Done();
        await Score(quarter.City.OfficerId, 95).Done();
        await Score(quarter.Branch.SecondId, 10).Done();
        await Score(quarter.Branch.SecondId, null).Done();
        using var form = new MultipartFormDataContent
        {
            {
                new StringContent(
                    "决赛成绩表\n序号,选手,知识竞赛成绩,单位\n0,窦文博,99,别的局的大队\n1,窦文博,６０\n2,秦雪峰,70\n3,路人,50\n4,何静,120\n5,何静,缺考\n"
                ),
                "file",
                "成绩.csv"
            },
        };
        form.Add(new StringContent((await lead.PostAsync("/api/imports/drill-scores/columns", form).Done()).GetProperty("headings").GetRawText()), "mapping");
        form.Headers.ContentLength = null;
        var batch = (await lead.PostAsync("/api/imports/drill-scores", form).Done()).Id();
        (await lead.GetStringAsync($"/api/imports/batches/{batch}")).ShouldNotContain("不是数字");
        Number(await lead.PostAsync($"/api/imports/batches/{batch}/take", null).Done(), "taken").ShouldBe(1);

        var honours = new
        {
            officerHonour = "标兵",
            officers = 2,
            unitHonour = "先进集体",
            units = 1,
        };
        (await lead.Take(drill, "close", honours).Code()).ShouldBe("drill-running");
        (await Amend(Rule[..3]).Code()).ShouldBe("drill-scored");
        await Amend(Rule).Done();
        (await lead.Box("todo")).ShouldContain(drill.Split('/')[^1]);
        // A county that takes part sees the same ranks and only watches; another sees nothing.
        using var county = await host.As(Role.EnforcementLead, "611002");
        using var other = await host.As(Role.EnforcementLead, WorkedQuarter.Quiet);
        (await Ranks(county)).ShouldBe(await Ranks(lead));
        (await county.Take(drill, "close", honours).Code()).ShouldBe("guest-watches");
        (await other.GetAsync($"{drill}/ranks")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        await lead.Take(drill, "close", honours).Done();
        var closed = await Read<DrillRanks>(lead, $"{drill}/ranks");
        closed.Units.Select(unit => (unit.Name, unit.Points, unit.Honour)).ShouldBe([("商州分局", 15, "先进集体"), ("市局", 11.75m, null)]);
        Number(await county.GetAsync($"/api{closed.Officers[0].Marks[1].Path}").Done(), "total").ShouldBe(10);
        await host.DeliverEvents();
        (await lead.GetStringAsync($"/api/staff-files/{quarter.City.OfficerId}")).ShouldContain("秋季大练兵第2名");
        (await lead.GetStringAsync($"/api/staff-files/{quarter.City.SecondId}")).ShouldNotContain("标兵");
        await quarter.City.Meanwhile<InsightDb>(db => db.Set<DrillScore>().ForEachAsync(score => score.Score = 0));
        (await Ranks(county)).ShouldBe(["1 窦文博 18标兵", "2 秦雪峰 16.5标兵", "3 何静 12", "4 顾长河 7"]);
        (await lead.GetStringAsync($"{drill}/ranks/export?format=csv")).ShouldContain("先进集体,2,2,10,20,1,-10,60");

        Task<HttpResponseMessage> Begin(DrillItem[] items, params string[] personIds) =>
            lead.PostAsJsonAsync("/api/drills", new DrillPlan("秋季大练兵", new(2026, 9, 1), new(2026, 12, 2), items, personIds));

        Task<HttpResponseMessage> Amend(DrillItem[] items) =>
            lead.Take(
                drill,
                "amend",
                new
                {
                    title = "秋季大练兵",
                    fromDay = "2026-09-01",
                    toDay = "2026-11-30",
                    items,
                    personIds = Array.Empty<string>(),
                    reason = "提前结束",
                }
            );

        Task<HttpResponseMessage> Score(string personId, decimal? score) =>
            lead.Take(
                drill,
                "score",
                new
                {
                    personId,
                    item = Quiz.Title,
                    score,
                }
            );

        async Task<List<string>> Ranks(HttpClient who) =>
            [
                .. (await Read<DrillRanks>(who, $"{drill}/ranks")).Officers.Select(one =>
                    $"{one.Rank} {one.Person.Name} {Gauge.FormatNumber(one.Points)}{one.Honour}"
                ),
            ];
    }
}
