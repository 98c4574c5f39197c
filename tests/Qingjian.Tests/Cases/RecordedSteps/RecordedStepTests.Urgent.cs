using Qingjian.Cases.Ordinary.RecordedSteps;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Tests.Cases.Collection;
using Qingjian.Tests.Cases.Ordinary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.RecordedSteps;

// Demolition, what cannot wait for the usual periods, and compensation for what was enforced wrongly.
public abstract partial class RecordedStepTests
{
    [Fact]
    public async Task The_bureau_demolishes_only_under_a_statute_after_demand_and_notice_and_once_no_suit_is_possible()
    {
        var story = await ServedWith("责令限期拆除");
        Dictionary<string, string> decision = new(Heard)
        {
            ["授予强制拆除权的法律条文"] = "《中华人民共和国生态环境法典》第一千一百零九条",
            ["拆除的方式"] = "机械拆除",
            ["拆除的时间"] = "2027-05-12T09:00:00+08:00",
        };
        story.On("2026-11-02");
        await story.Records("demand-duty", Demand);
        await story.MayNotRecord("demolition-decision", decision, "step-need", "期限尚未届满");
        story.On("2027-04-26");
        await story.MayNotRecord("demolition-decision", decision, "step-order", "强制拆除公告");
        await story.Records("demolition-notice", new() { ["应当拆除的建筑物、构筑物或者设施"] = "北侧排污口", ["自行拆除的期限"] = "2027-05-07" });
        await story.MayNotRecord("demolition-decision", decision, "step-order", "2027年5月7日");
        story.On("2027-05-10");
        await story.MayNotRecord(
            "demolition-decision",
            new(decision) { ["授予强制拆除权的法律条文"] = "《演示省水污染防治条例》第八条" },
            "step-answer",
            "条例"
        );
        var silent = "《中华人民共和国生态环境法典》第一千一百零七条";
        await story.MayNotRecord("demolition-decision", new(decision) { ["授予强制拆除权的法律条文"] = silent }, "step-basis", "没有关于强制拆除的规定");
        await story.Records("demolition-decision", decision);
        (await story.Words(PaperCode.EnforcementStep)).ShouldContain("也未拆除：北侧排污口。");

        story.On("2027-05-13");
        await story.MayNotRecord("demolition-record", Demolished("2027-05-12T23:30:00+08:00"), "step-hours", "夜间");
        await story.Records("demolition-record", Demolished("2027-05-12T09:00:00+08:00"));
        await story.Close("其他应当结案的情形");

        static Dictionary<string, string> Demolished(string at) =>
            new()
            {
                ["实施时间"] = at,
                ["到场的执法人员"] = "秦雪峰、顾长河",
                ["实施情况"] = "已拆除并封堵",
            };
    }

    [Fact]
    public async Task A_mere_fine_allows_no_demolition_and_is_enforced_at_once_only_while_a_demand_runs()
    {
        var story = await MoneyStory.Served(host);
        Dictionary<string, string> decision = new()
        {
            ["转移或者隐匿财物的迹象"] = "连夜运走主要设备",
            ["强制执行的方式"] = "加处罚款",
            ["强制执行的时间"] = "2027-05-21T09:00:00+08:00",
        };
        story.On("2027-04-26");
        Dictionary<string, string> notice = new() { ["应当拆除的建筑物、构筑物或者设施"] = "全部厂房", ["自行拆除的期限"] = "2027-05-07" };
        await story.MayNotRecord("demolition-notice", notice, "step-need", "未责令拆除");
        await story.MayNotRecord("enforce-at-once", decision, "step-state", "不能办理");
        var demand = await story.Act(story.Officer, "demand", NoFields);
        await story.Serve(story.Officer, demand["paperId"]!.GetValue<string>(), story.Today());
        await story.MayNotRecord("enforce-at-once", new(decision) { ["强制执行的方式"] = "划拨存款" }, "step-answer", "从列表中选择");
        await story.MayNotRecord("enforce-at-once", new(decision) { ["强制执行的方式"] = "拍卖已经查封、扣押的财物" }, "step-need", "没有仍在查封、扣押");
        await story.Records("enforce-at-once", decision);
        (await story.Words(PaperCode.EnforcementStep)).ShouldContain("连夜运走主要设备");
        story.On("2027-05-20");
        await story.MayNotRecord("enforce-at-once", decision, "step-need", "不在催告期间");
    }

    [Fact]
    public async Task An_urgent_application_waits_for_no_period_and_its_refusal_is_contested()
    {
        var story = await ServedWith("责令限期拆除");
        Dictionary<string, string> application = new()
        {
            ["受理法院"] = "商州区人民法院",
            ["应当履行的义务"] = "拆除暗管",
            ["危及公共安全的紧急情况"] = "废水即将流入取水口",
        };
        await story.MayNotRecord("court-at-once", new(application) { ["受理法院"] = "商州区公安分局" }, "wrong-recipient", "不是人民法院");
        await story.Records("court-at-once", application);
        (await story.Words(StepPapers.Letter)).ShouldContain("现情况紧急：废水即将流入取水口。");
        await story.MayNotRecord("court-at-once", application, "step-twice", "申请法院立即执行");
        await story.Records(
            "duty-refused",
            new()
            {
                ["裁定结果"] = "不予受理",
                ["裁定书文号"] = "（2026）陕1002行审3号",
                ["收到裁定的日期"] = "2026-10-23",
            }
        );
        Dictionary<string, string> accepted = new() { ["受理日期"] = "2026-10-23", ["案号"] = "（2026）陕1002行审4号" };
        await story.MayNotRecord("duty-accepted-on-review", accepted, "step-order", "撤销原裁定");
        await story.Records("contest-ruling", Contest);
        await story.Records("ruling-set-aside", new() { ["裁定日期"] = "2026-10-23", ["裁定书文号"] = "（2026）陕10行审复1号" });
        await story.Records("duty-accepted-on-review", accepted);
        await story.Close("人民法院受理强制执行申请");
    }

    [Fact]
    public async Task A_claim_for_compensation_is_answered_once_and_a_granted_one_stays_open_until_it_is_paid()
    {
        var story = await MoneyStory.Served(host);
        Dictionary<string, string> claim = new()
        {
            ["赔偿请求人"] = "演示丹江水质净化有限公司",
            ["收到申请的日期"] = "2026-10-22",
            ["请求的事项和理由"] = "查封期间水泵损坏",
        };
        const string remedy = "可以在三个月内提起诉讼";
        Dictionary<string, string> denial = new() { ["不予赔偿的理由"] = "损坏发生在查封以前", ["不服决定的救济途径和期限"] = remedy };
        await story.MayNotRecord("compensation-denied", denial, "step-order", "登记行政赔偿申请");
        var first = await story.Records("compensation-claim", claim);
        await story.Records("compensation-denied", denial);
        (await story.ReadStepState(first)).ShouldBe("done");

        await story.Records("compensation-claim", claim);
        var granted = await story.Records(
            "compensation-granted",
            new()
            {
                ["查明的违法行为和损失"] = "保管不善，损失3000元",
                ["赔偿的方式、项目和数额"] = "支付赔偿金3000元",
                ["不服决定的救济途径和期限"] = remedy,
            }
        );
        (await story.Words(StepPapers.Letter)).ShouldContain("我局于2026年10月22日收到赔偿申请：查封期间水泵损坏。");
        (await story.ReadStepState(granted)).ShouldBe("open");
        await story.Records("compensation-paid", new() { ["履行日期"] = "2026-10-23", ["履行情况"] = "已转账" });
        (await story.ReadStepState(granted)).ShouldBe("done");
    }
}
