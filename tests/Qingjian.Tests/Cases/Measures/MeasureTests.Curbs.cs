using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Measures.MeasureSteps;

namespace Qingjian.Tests.Cases.Measures;

// 限制生产 and 停产整治
public sealed partial class MeasureTests
{
    [Fact]
    public async Task Complete_case_with_a_stop_of_production_that_is_lifted_on_the_day_of_filing_and_followed_up()
    {
        var story = await Investigating(host);
        await story.ConfirmCurbRules();
        var asked = new { groundId = "stop-by-law", manner = "全厂停产，改造生化池" };
        await story.Refused(story.Leader, "order-curb", asked, "curb-not-decided", "整治办法第十一条");
        await story.Fined("责令停产整治");
        (await Discretion.WeighingStory.TextOf(story, "DOC25")).ShouldContain("另行送达的《责令停产整治决定书》");
        await story.Settle();
        (await story.Leader.Step("todo", story.Case)).ShouldBe("责令限产停产");
        await story.Refused(story.Officer, "propose-closing", Performed, "curb-not-ordered", "整治办法第十三条");
        await story.Refused(story.Leader, "order-curb", asked with { groundId = "over-standard" }, "curb-not-decided", "第四十六条");
        await story.Refused(story.Leader, "order-curb", asked with { groundId = "toxic" }, "no-ground", "第六条");
        var curb = await story.Begins(story.Leader, "order-curb", asked, "curbs");
        (await story.Officer.GetFromJsonAsync<JsonArray>($"/api/approvals/{curb.Id}"))!.ShouldHaveSingleItem().Text("word").ShouldBe("责令限产停产");
        await story.Refused(story.Leader, "order-curb", asked, "curb-ordered", "已经");
        (await curb.Clock("limit_stop_serve")).Text("dueOn").ShouldBe("2026-11-03");
        (await story.LastDayToServe(curb)).ShouldBe("2026-11-03");
        await story.Refused(story.Officer, "propose-closing", Performed, "track-open", "整治办法第十四条");
        await curb.Serve();
        (await curb.Clock("rectify_plan")).Text("dueOn").ShouldBe("2026-11-13");
        (await story.Party.Step("todo", curb.Id)).ShouldBe("备案整改方案");
        await curb.Refused(story.Leader, "extend", Complex, "no-term", "整治办法第十五条");
        await curb.Act(story.Officer, "record-halt", Why.With(new { on = "2026-10-23" }));

        story.Day(11, 20);
        var done = new
        {
            doneOn = "2026-11-18",
            result = "生化池已改造",
            comparison = "用电量下降九成",
            publishedAt = "厂区公告栏",
        };
        await curb.Refused(story.Party, "file-completion", done, "no-plan", "整治办法第十六条");
        await curb.Act(story.Party, "file-plan", Plan);
        (await curb.Clock("rectify_plan")).Text("result").ShouldBe("已备案并公开（逾期7日）");
        await curb.Refused(story.Party, "file-completion", done, "no-report", "整治办法第十七条");
        await curb.Refused(story.Officer, "follow-up", Why.With(new { on = "2026-11-20", relapsed = false }), "not-lifted", "整治办法第二十条");
        // The party cannot date its own filing back.
        var report = await MattersScene.Upload(story.Party, "监测报告.png", 11);
        await curb.Act(story.Party, "file-completion", done.With(new { fileIds = new[] { report }, receivedOn = "2026-11-18" }));
        (await curb.Says("state"), await curb.Says("endedOn")).ShouldBe(("lifted", "2026-11-20"));
        (await curb.Clock("followup_check")).Text("dueOn").ShouldBe("2026-12-21");
        await story.Refused(story.Officer, "propose-closing", Performed, "track-open", "整治办法第二十条");
        story.Day(12, 10);
        await curb.Act(story.Officer, "follow-up", Why.With(new { on = "2026-12-10", relapsed = false }));
        await story.Close();
    }

    [Fact]
    public async Task An_order_to_limit_production_is_not_served_before_the_decision_that_it_carries_out()
    {
        var story = await Investigating(host);
        await story.ConfirmCurbRules();
        await story.Assessed("限制开展生产经营活动");
        await story.ReviewAndNotify();
        await story.Discuss();
        story.Day(10, 23);
        var decision = (await story.Act(story.Leader, "decide", new { })).Text("paperId");
        var limit = await story.Begins(story.Leader, "order-curb", new { groundId = "over-standard", manner = "负荷减半" }, "curbs");
        var serve = $"papers/{await story.Paper("DOC34")}/serve";
        var service = new
        {
            method = "direct",
            receiver = "吕桐",
            receiverRelation = "环保专员",
            place = "厂区",
            receivedOn = "2026-10-23",
        };
        await story.Refused(story.Officer, serve, service, "decision-not-served", "第六十一条");
        story.Day(10, 26);
        await story.Serve(story.Officer, decision, story.Today());
        await story.Refused(story.Officer, serve, service, "decision-not-served", "第六十一条");
        await limit.Serve();

        (await limit.Says("endsOn")).ShouldBe("2027-01-26");
    }

    [Fact]
    public async Task A_limit_runs_three_months_and_three_more_and_a_relapse_after_a_stop_goes_to_the_government()
    {
        var story = await Investigating(host);
        await story.ConfirmCurbRules();
        await story.Fined("限制开展生产经营活动", "责令停产整治");
        var dropped = await story.Begins(story.Leader, "order-curb", new { groundId = "over-standard", manner = "写错了" }, "curbs");
        await dropped.Act(story.Leader, "end", Why);
        var limit = await story.Begins(story.Leader, "order-curb", new { groundId = "over-standard", manner = "负荷减半" }, "curbs");
        await limit.Serve();
        (await limit.Says("endsOn")).ShouldBe("2027-01-23", "a Saturday, and not moved");
        await limit.Act(story.Leader, "extend", Complex);
        (await story.LastDayToServe(limit)).ShouldBeNull();
        await limit.Refused(story.Leader, "extend", Complex, "extended-once", "整治办法第十五条");

        var stop = await story.Begins(story.Leader, "order-curb", new { groundId = "stop-by-law", manner = "二号线停产" }, "curbs");
        await stop.Serve();
        await stop.Act(story.Officer, "file-plan", Plan);
        string[] fileIds = [await MattersScene.Upload(story.Officer, "报告.png", 12)];
        await stop.Act(
            story.Officer,
            "file-completion",
            new
            {
                doneOn = "2026-10-23",
                result = "完成",
                comparison = "持平",
                publishedAt = "网站",
                fileIds,
            }
        );
        await stop.Act(
            story.Officer,
            "follow-up",
            Why.With(
                new
                {
                    on = "2026-10-23",
                    relapsed = true,
                    fileIds,
                }
            )
        );
        var refer = Why.With(new { groundId = "relapse", government = "演示市人民政府" });
        await stop.Refused(story.Leader, "refer", refer.With(new { groundId = "toxic" }), "no-ground", "整治办法第八条");
        await stop.Act(story.Leader, "refer", refer);
        await stop.Refused(
            story.Officer,
            "record-reply",
            Why.With(
                new
                {
                    approved = true,
                    fileIds,
                    on = "2026-09-01",
                }
            ),
            "event-day",
            "不得早于"
        );
        var replied = story.Today();
        host.Clock.SetBeijing(replied.AddDays(2).Year, replied.AddDays(2).Month, replied.AddDays(2).Day);
        await stop.Act(
            story.Officer,
            "record-reply",
            Why.With(
                new
                {
                    approved = true,
                    fileIds,
                    on = replied,
                }
            )
        );
        (await story.Officer.GetStringAsync($"/api/curbs/{stop.Id}")).ShouldContain($"政府批准停业、关闭\",\"on\":\"{replied:yyyy-MM-dd}");
        (await stop.Says("state")).ShouldBe("shutDown");

        host.Clock.SetBeijing(2027, 4, 24);
        await story.Watch();
        (await limit.Says("state"), await limit.Says("endsOn"), await limit.Says("endedOn")).ShouldBe(("lifted", "2027-04-23", "2027-04-24"));
        (await story.Leader.Counted("from=2026-10-10&to=2026-12-31"))["限产停产"].ShouldBeGreaterThanOrEqualTo(2);
        using var elsewhere = await host.As(Role.BureauLeader, "610100");
        (await elsewhere.Counted("")).Values.ShouldAllBe(count => count == 0);
    }
}
