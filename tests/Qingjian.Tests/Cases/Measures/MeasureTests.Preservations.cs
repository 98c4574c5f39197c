using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Platform.OfficialSeals;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Measures.MeasureSteps;

namespace Qingjian.Tests.Cases.Measures;

// 先行登记保存
public sealed partial class MeasureTests
{
    [Fact]
    public async Task Registered_evidence_needs_approval_list_and_signature_and_is_disposed_of_in_each_of_four_ways()
    {
        var story = await Investigating(host);
        await story.Refused(story.Officer, "propose-preservation", Why.With(new { things = Array.Empty<object>() }), "list-missing", "处罚办法第三十二条");
        var officers = await story.Officer.KeepSignature(60);
        foreach (var way in new[] { "secured", "appraised", "seized", "released" })
        {
            var kept = await story.Preserving($"运行台账（{way}）");
            await kept.Refused(story.Officer, "keep", story.Kept(), "not-approved", "处罚办法第三十二条");
            await kept.Act(story.Leader, "approve", Why);
            await kept.Refused(story.Officer, "keep", story.Kept().With(new { presence = "refused" }), "no-witness", "处罚办法第三十二条");
            await kept.Act(story.Officer, "keep", story.Kept());
            (await kept.Clock("provisional_registration")).Text("dueOn").ShouldBe("2026-09-24");
            (await story.LastDayToServe(kept)).ShouldBe($"{story.Today():yyyy-MM-dd}");
            var asked = Why.With(new { disposal = way });
            if (way != "released")
                await kept.Refused(story.Officer, "dispose", asked, way == "seized" ? "not-seized" : "not-secured", "处罚办法第三十三条");
            if (way == "seized")
                await story.Seized();
            else if (way != "released")
                asked = asked.With(new { fileIds = new[] { await MattersScene.Upload(story.Officer, $"{way}.png", way.Length) } });
            await kept.Act(story.Officer, "dispose", asked);
            (await kept.Says("state"), await kept.Says("disposal")).ShouldBe(("disposed", way));
        }

        (await story.Handwritings($"/api/papers/{await story.Paper("DOC09A")}")).ShouldBe([officers]);
        (await story.Words("DOC10")).ShouldContain("运行台账");
        (await story.Read(story.Leader))["evidence"]!
            .AsArray()
            .Select(one => one!["evidence"].Text("name"))
            .TakeLast(2)
            .ShouldBe(["secured.png", "appraised.png"]);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task The_terms_of_a_registration_count_from_when_it_was_made_and_not_from_when_it_is_entered()
    {
        var story = await Investigating(host);
        story.Day(9, 16, 15);
        var (urgent, approved) = (await story.Preserving(), await story.Preserving("药剂单据"));
        var yesterday = story.Kept();
        var agreed = yesterday.With(new { urgency = "沈卫东14时50分微信同意" });
        story.Day(9, 17, 9);
        await urgent.Refused(story.Officer, "keep", yesterday, "not-approved", "处罚办法第三十二条");
        await urgent.Refused(story.Officer, "keep", agreed.With(new { bothOfficers = false }), "two-officers", "行政处罚法第四十二条");
        await urgent.Refused(story.Officer, "keep", agreed.With(new { presence = "refused" }), "no-witness", "处罚办法第三十二条");
        await urgent.Refused(story.Officer, "keep", agreed.With(new { at = CaseStory.Beijing(2026, 9, 17, 10) }), "measure-time", "不得晚于当前时间");
        await urgent.Act(story.Officer, "keep", agreed);
        (await urgent.Says("state")).ShouldBe("unapproved");
        // Seven working days: Sunday, 20 September, is one, and the 25th is a holiday.
        (await urgent.Clock("provisional_registration")).Text("dueOn").ShouldBe("2026-09-24");
        (await urgent.Clock("provisional_registration_backfill"))["dueAt"]!.GetValue<DateTimeOffset>().ShouldBe(CaseStory.Beijing(2026, 9, 17, 15));

        story.Day(9, 17, 16);
        await approved.Act(story.Leader, "approve", Why);
        await approved.Refused(story.Officer, "keep", agreed, "approval-late", "处罚办法第三十二条");
        await approved.Act(story.Officer, "keep", story.Kept());
        (await approved.Says("state")).ShouldBe("kept");
        (await approved.Clock("provisional_registration")).Text("dueOn").ShouldBe("2026-09-28");
        (await approved.Clocks("provisional_registration_backfill")).ShouldBeEmpty();
    }

    [Fact]
    public async Task An_urgent_registration_is_approved_within_24_hours_and_lapses_by_itself_after_seven_working_days()
    {
        var story = await CaseStory.Begin(host);
        story.Day(9, 16);
        await story.ProposeFiling();
        var urgent = story.Kept().With(new { urgency = "沈卫东9时50分微信同意" });
        var (kept, refused, unused) = (await story.Preserving(), await story.Preserving("药剂单据"), await story.Preserving("电费单据"));
        await kept.Act(story.Officer, "keep", urgent);
        await kept.Serve();
        await kept.Refused(story.Officer, "dispose", Why.With(new { disposal = "released" }), "not-approved", "处罚办法第三十二条");
        await refused.Act(story.Officer, "keep", urgent);
        await refused.Act(story.Leader, "refuse", Why);
        (await refused.Says("disposal")).ShouldBe("released");
        await unused.Act(story.Leader, "approve", Why);
        await unused.Act(story.Leader, "withdraw", Why);
        await story.Refresh();
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        (await kept.Says("caseNumber"))!.ShouldStartWith("演环立");

        story.Day(9, 17, 12);
        (await story.Leader.Step("urged", kept.Id)).ShouldBe("补办审批");
        await kept.Refused(story.Leader, "approve", Why, "approval-late", "处罚办法第三十二条");
        string[] fileIds = [await MattersScene.Upload(story.Leader, "审批表.png", 3)];
        await kept.Act(story.Leader, "approve", Why.With(new { signedAt = CaseStory.Beijing(2026, 9, 16, 17), fileIds }));
        (await kept.Clock("provisional_registration_backfill")).Text("result").ShouldBe("已批准");

        story.Day(9, 24, 23);
        await story.Watch();
        (await kept.Says("state")).ShouldBe("kept");
        story.Day(9, 25, 0);
        await kept.Refused(story.Officer, "dispose", Why.With(new { disposal = "released" }), "preservation-lapsed", "处罚办法第三十三条");
        await story.Watch();
        (await kept.Says("state"), await kept.Says("endedOn")).ShouldBe(("lapsed", "2026-09-25"));

        await story.Refresh();
        var again = ToPreserve("污水站运行台账");
        await story.Refused(story.Officer, "propose-preservation", again, "preserved-before", "行政处罚法第五十六条");
        await story.Preserving("药剂单据");
    }
}
