using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Transfers.TransferStory;

namespace Qingjian.Tests.Cases.Transfers;

// An open hint of a crime holds up the report, the decision and every end of the case.
public sealed partial class TransferTests
{
    private const string Substitution = "行政处罚法第二十七条";

    [Fact]
    public async Task A_hint_that_nobody_has_looked_into_holds_up_the_report_until_a_head_approves_the_reason()
    {
        var story = await Investigating();
        await story.Cause("V005");
        await story.Does(story.Officer, "basis", new { key = "V005/code", reason = "违法行为发生在法典施行之后" });
        await story.ReviewMonitor();
        var report = new
        {
            course = "现场检查并询问",
            conclusion = "事实清楚",
            warning = false,
            withFine = false,
            other = Array.Empty<string>(),
            complex = false,
            publicInterest = false,
        };
        await story.MayNot(story.Officer, "submit-report", report, "crime-hint-open", Substitution);
        (await Lacks(story)).ShouldContain("核对是否涉嫌犯罪");
        await story.Refused(story.Leader, "approve-no-crime", Why, "no-dismissal");

        await story.Does(story.Officer, "dismiss-crime-hints", new { reason = "排放的是生活污水" });
        await story.MayNot(story.Officer, "submit-report", report, "crime-hint-open", "尚未经局领导批准");
        (await story.Leader.Box("todo")).ShouldContain(story.Case);
        using (var own = await story.Try(story.Officer, "approve-no-crime", Why))
            ((int)own.StatusCode).ShouldBe(403);
        await story.Does(story.Leader, "reject-no-crime", new { reason = "请先取样监测" });
        (await story.Leader.Box("todo")).ShouldNotContain(story.Case);
        await story.MayNot(story.Officer, "submit-report", report, "crime-hint-open", Substitution);

        await story.NoCrime();
        (await story.Leader.Box("todo")).ShouldNotContain(story.Case);
        await story.ToNotified(9, 17, "V005");
        story.Day(9, 29);
        await story.DecideAndServe();
    }

    [Fact]
    public async Task A_hint_that_comes_after_the_report_holds_up_both_decisions_and_a_refused_transfer_answers_only_what_showed_then()
    {
        var story = await Investigating();
        await story.ToNotified(9, 17);
        story.Day(9, 29);
        await story.Does(story.Officer, "enter-crime-figures", new { loss = 300000 });
        await story.MayNot(story.Leader, "decide", new { }, "crime-hint-open", Substitution);
        await story.MayNot(story.Leader, "decide-no-penalty", new { basis = "情节轻微", education = "已教育" }, "crime-hint-open", Substitution);
        (await Lacks(story)).ShouldContain("提请移送涉嫌犯罪");

        var track = await story.Begins("propose-crime-transfer", Crime);
        await story.Refused(story.Leader, "decide", new { }, "crime-pending");
        await story.Leader.Does(track, "refuse", new { reason = "损失与排污没有因果关系", presides = false });
        (await story.Leader.Said($"/api/cases/{story.Case}/crime-hints")).ShouldContain("\"open\":[]");

        await story.Does(story.Officer, "enter-crime-figures", new { loss = 300000, tonnes = 3 });
        await story.MayNot(story.Leader, "decide", new { }, "crime-hint-open", "危险废物3吨");
        await story.NoCrime();
        await story.DecideAndServe();
    }

    [Fact]
    public async Task A_transfer_that_came_back_answers_only_the_hints_that_the_police_saw()
    {
        var story = await Investigating();
        using var police = await Police();
        await story.Does(story.Officer, "enter-crime-figures", new { loss = 300000 });
        story.Day(9, 21);
        var track = await story.WithPolice(police);
        await police.Does(track, "decline", new { text = "损失不足", number = "演公不立字〔2026〕4号" });
        await story.Officer.Does(track, "take-back", Why);
        (await story.Leader.Said($"/api/cases/{story.Case}/crime-hints")).ShouldContain("\"open\":[]");

        await story.Does(story.Officer, "enter-crime-figures", new { loss = 300000, tonnes = 3 });
        await story.MayNot(story.Leader, "terminate", Why, "crime-hint-open", "危险废物3吨");
    }

    [Fact]
    public async Task No_case_is_ended_or_closed_while_a_hint_is_open()
    {
        var story = await Investigating();
        await story.Does(story.Officer, "enter-crime-figures", new { tonnes = 3 });
        await story.MayNot(story.Leader, "terminate", Why, "crime-hint-open", Substitution);
        await story.MayNot(story.Leader, "revoke-filing", Why, "crime-hint-open", Substitution);
        var track = await story.Begins(
            "propose-referral",
            new
            {
                recipient = "演示市水利局",
                toBureau = false,
                why = "属于河道管理",
            }
        );
        await story.Leader.Does(track, "approve", Why);
        await story.Officer.Does(track, "enclose", new { material = "other", fileIds = await story.Officer.Scan() });
        await story.Officer.Does(track, "deliver");
        await story.Officer.Does(track, "receive", new { text = "回执", fileIds = await story.Officer.Scan() });
        await story.MayNot(story.Leader, "end-by-transfer", Why, "crime-hint-open", Substitution);
        await story.NoCrime();
        await story.Does(story.Leader, "terminate", Why);

        var closing = new { ground = "终止调查", result = "当事人已注销" };
        await story.Does(story.Officer, "propose-closing", closing);
        await story.Does(story.Officer, "enter-crime-figures", new { tonnes = 4 });
        await story.MayNot(story.Officer, "propose-closing", closing, "crime-hint-open", Substitution);
        await story.MayNot(story.Leader, "close", new { }, "crime-hint-open", Substitution);
        await story.Does(story.Officer, "dismiss-crime-hints", Why);
        (await story.Leader.Box("todo")).ShouldContain(story.Case);
        await story.Does(story.Leader, "approve-no-crime", Why);
        (await story.Does(story.Leader, "close", new { })).ShouldBe("closed");
    }

    [Fact]
    public async Task A_filing_is_not_refused_while_a_hint_is_open()
    {
        var story = await CaseStory.Begin(host);
        story.Day(9, 16);
        await story.ProposeFiling();
        await story.Does(story.Officer, "enter-crime-figures", new { tonnes = 3 });
        await story.MayNot(story.Leader, "refuse-filing", Why, "crime-hint-open", "先立案");
        await story.NoCrime();
        (await story.Does(story.Leader, "refuse-filing", Why)).ShouldBe("notFiled");
    }

    [Fact]
    public async Task The_transfer_of_false_certificates_begins_with_their_own_crime()
    {
        var story = await Investigating();
        await story.Cause("V012");
        await story.Does(story.Officer, "enter-crime-figures", new { gain = 100000, manyCertificates = true });
        var charge = (await story.Officer.Get($"/api/cases/{story.Case}/crime-hints"))["charge"]!;
        $"{charge["name"]} {charge["basis"]}".ShouldBe("提供虚假证明文件罪 《刑法》第二百二十九条、经法释〔2026〕4号修正的法释〔2023〕7号第十条");
    }
}
