using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Cases.Transfers.Referrals;
using Qingjian.Matters;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;
using Case = Qingjian.Cases.Ordinary.Case;
using Measured = Qingjian.Tests.Cases.Measures.MeasureSteps;

namespace Qingjian.Tests.Cases.Ordinary;

// Penalties that the government, the issuer of a licence or the police decide.
public sealed partial class TierTests
{
    private const string ToGovernment = "报请人民政府批准责令停业、关闭";
    private static readonly string[] Harm = ["harm"];

    private async Task<CaseStory> Harmful()
    {
        var story = await Under("V027", "2026-09-08", "配套的环境保护设施未建成即投入生产。");
        var basis = new
        {
            key = "V027/code",
            reason = "行为时的法律",
            found = Harm,
            condition = "废水直排致下游水厂停止取水三日",
        };
        await story.Act(story.Officer, "basis", basis);
        await Weigh(story, 300_000);
        await story.Act(story.Officer, "forgo-responsible", new { reason = "责任人员已死亡" });
        return story;
    }

    [Fact]
    public async Task The_closing_that_is_chosen_in_place_of_the_stop_goes_to_the_government_and_to_nobody_else()
    {
        var story = await Harmful();
        (await story.Read(story.Officer))["ordered"]![0]!["instead"].Word().ShouldBe(ToGovernment);
        await story.Refused(story.Officer, "submit-report", Report("""{"instead":true,"other":["责令停产停业"]}"""), "either-or");
        await story.Act(story.Officer, "submit-report", Report("""{"instead":true}"""));
        await Decide(story);

        (await story.TextOf("DOC18H")).ShouldContain($"我局还拟{ToGovernment}");
        (await story.TextOf("DOC25")).ShouldContain("属于“造成重大环境污染或者生态破坏”的情形");
        (await Ordered(story)).ShouldBe([ToGovernment]);
        var referral = new
        {
            recipient = "演示市水利局",
            toBureau = false,
            why = "造成重大环境污染",
            decides = (string?)null,
        };
        await story.Act(story.Officer, "propose-referral", referral);
        (await Ordered(story)).ShouldBe([ToGovernment]);
        await story.Refused(story.Officer, "propose-referral", referral with { decides = "government" }, "wrong-recipient");
        await story.Refused(story.Officer, "propose-referral", referral with { decides = "issuer" }, "not-ordered");
        await story.Act(story.Officer, "propose-referral", referral with { recipient = "演示市人民政府", decides = "government" });
        DeliverReferral.RequestTitle(ToGovernment).ShouldBe("关于报请批准责令停业、关闭的请示");
        DeliverReferral.RequestTitle("移送发证机关吊销许可证件").ShouldBeNull();
        (await Ordered(story)).ShouldBeEmpty();
    }

    [Fact]
    public async Task The_stop_that_the_bureau_chooses_is_worded_as_the_article_does_and_nothing_is_referred()
    {
        var story = await Harmful();
        await story.Act(story.Officer, "submit-report", Report("""{"other":["责令停产停业"]}"""));
        await Decide(story);

        var decision = await story.TextOf("DOC25");
        decision.ShouldContain("2．责令停止生产、使用。");
        decision.ShouldNotContain("另行办理");
        (await Ordered(story)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Referral_and_detention_are_forgone_before_the_decision_which_then_announces_neither()
    {
        var story = await Under("V005", "2026-09-08", "通过暗管排放废水。");
        await Transfers.TransferStory.NoCrime(story);
        var basis = new
        {
            key = "V005/code",
            reason = "行为时的法律",
            found = Serious,
            condition = "两年内第三次",
        };
        await story.Act(story.Officer, "basis", basis);
        await Weigh(story, 300_000);
        await story.Act(story.Officer, "forgo-detention", new { reason = "责任人已死亡" });
        await story.Act(story.Officer, "forgo-curb", new { reason = "企业已拆除生产线" });
        await story.Refused(story.Officer, "submit-report", Report("""{"instead":true}"""), "no-alternative");
        await story.Act(story.Officer, "submit-report", Report("""{"forgone":[{"of":"吊销许可证件","reason":"没有排污许可证"}]}"""));
        await story.ReviewAndNotify();
        await story.Act(story.Officer, "forgo-penalty", new { step = ToGovernment, reason = "企业已自行关闭" });
        await Measured.Decided(story, discussed: true);

        var decision = await story.TextOf("DOC25");
        decision.ShouldContain($"{ToGovernment}，本案不予适用，理由是：企业已自行关闭。");
        decision.ShouldNotContain("另行办理");
        await story.Refused(story.Officer, "forgo-detention", new { reason = "又一次" }, "not-ordered");
    }

    [Fact]
    public async Task The_decision_orders_building_stopped_only_where_it_goes_on()
    {
        var story = await Under("V024", "2026-09-08", "未报批环境影响报告书即开工建设。");
        await story.Basis("V024/code");
        await Weigh(story, 300_000);
        await story.Act(story.Officer, "submit-report", Report());
        await Decide(story);

        (await story.TextOf("DOC25")).ShouldContain("立即改正上述违法行为；尚未停止的，立即停止建设。");
    }

    [Fact]
    public async Task A_term_that_the_article_asks_for_is_set_by_an_order_also_after_the_decision()
    {
        var story = await Under("V027", "2026-07-08", "配套的环境保护设施未经验收即投入生产。");
        await story.Basis("V027/regulation/unaccepted");
        await Weigh(story, 300_000);
        await story.Act(story.Officer, "forgo-responsible", new { reason = "责任人员已死亡" });
        await story.Act(story.Officer, "submit-report", Report());
        (await story.Read(story.Officer))["goal"]!["warning"].Word().ShouldContain("尚未确定期限");
        await Decide(story);

        (await story.TextOf("DOC25")).ShouldContain("其期限以我局另行送达的《责令改正违法行为决定书》为准。");
        var served = await story.Read(story.Officer);
        served["case"]!["state"].Word().ShouldBe("served");
        served["next"]!.AsArray().Select(each => each!["act"].Word()).ShouldContain("orderRectification");
        var order = await story.Act(story.Officer, "order-rectification", new { content = "完成验收", due = "2026-12-31" });
        await story.Serve(story.Officer, order["paperId"].Word(), new(2026, 10, 23));
        (await story.Read(story.Officer))["goal"]!["warning"].ShouldBeNull();
    }

    [Fact]
    public async Task A_report_that_proposes_nothing_leads_to_no_notice()
    {
        var story = await Under("V218", "2026-07-08", "在禁用区使用高排放非道路移动机械。");
        await story.Basis("V218/pre_code", 1);
        await story.Act(story.Officer, "submit-report", Report("""{"withFine":false}"""));
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        await story.Refused(story.Officer, "notice", new { }, "no-penalty-proposed");
    }

    [Fact]
    public async Task A_stop_of_production_that_falls_due_after_the_notice_holds_the_decision()
    {
        var story = await Under("V030", "2026-09-08", "没有收集粉尘。");
        await story.Basis("V030/code");
        await Weigh(story, 30_000);
        await Measured.Order(story);
        await story.Act(story.Officer, "submit-report", Report());
        await story.ReviewAndNotify();
        await Measured.Reinspect(story, "continuing");
        story.Day(10, 23);
        await story.RefusedBy(story.Leader, "decide", new { }, "ordered-by-law", "限产停产");
    }

    [Fact]
    public async Task The_governments_fine_is_not_the_bureaus_to_decide()
    {
        var story = await Under("V023", "2026-07-08", "在饮用水水源保护区内设置排污口。");
        await story.RefusedBy(story.Officer, "basis", new { key = "V023/pre_code", reason = "行为时的法律" }, "not-our-power", "县级以上地方人民政府");
    }

    [Fact]
    public async Task A_trial_decision_shows_a_tier_with_its_least_fine_and_what_it_orders()
    {
        var story = await CaseStory.Begin(host);
        var bases = (await story.Legal.Get("/api/causes/V042"))["entry"]!["bases"]!.AsArray();
        var at = bases.Select(each => each!["regime"].Word()).ToList().IndexOf("code");
        var lines = (await story.Legal.Get($"/api/causes/V042/trial?basis={at}&tier=0"))["lines"]!.AsArray();
        var text = string.Concat(lines.Select(line => $"{line!["text"]}"));
        foreach (var words in new[] { "《生态环境法典》第一千一百七十八条", "100万元以上500万元以下", "没收违法所得", ToGovernment })
            text.ShouldContain(words);
    }

    [Fact]
    public async Task A_case_that_was_decided_before_the_catalogue_had_tiers_keeps_the_elements_of_then()
    {
        var story = await Under("V201", "2026-09-08", "在禁燃区内使用燃煤锅炉。");
        await story.Basis("V201/code/burn");
        await host.InScope(async all =>
        {
            var (caseFile, elements) = (
                await all.GetRequiredService<MattersDb>().Set<Case>().AsNoTracking().SingleAsync(each => each.Id == story.Case),
                all.GetRequiredService<ElementLaw>()
            );
            var ofCause = elements.ListCauseElements(caseFile.Violations()[0]).Select(each => each.Id).ToList();
            ofCause.ShouldNotBeEmpty();
            caseFile.Decision = new(new(false, new Money(1), []), false, "", "", "", new(2026, 10, 1), "", host.Clock.GetUtcNow());
            ofCause.ShouldBeSubsetOf(elements.ListElements(caseFile).Select(each => each.Id));
            caseFile.Law = caseFile.Law! with { Chosen = caseFile.Law.Chosen with { Tier = null } };
            elements.ListElements(caseFile).ShouldNotContain(each => ofCause.Contains(each.Id));
            caseFile.CauseCode = "V003";
            elements.ListElements(caseFile).ShouldContain(each => each.Id == "exceeded");
            return 0;
        });
    }
}
