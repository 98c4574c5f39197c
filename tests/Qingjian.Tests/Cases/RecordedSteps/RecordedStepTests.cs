using System.Text.Json.Nodes;
using Qingjian.Cases.Ordinary.RecordedSteps;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Tests.Cases.Collection;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.RecordedSteps;

/// <summary>Served on 2026-10-23: to be paid by 11-09, a suit possible until 2027-04-23.</summary>
[Drives(
    typeof(RecordStep),
    typeof(RecordSpotStep),
    typeof(ApproveStep),
    typeof(RefuseStep),
    typeof(RevokeStep),
    typeof(PutStepIntoEffect),
    typeof(ApplyStepToCase),
    typeof(StepServed),
    typeof(EndStep),
    typeof(ReopenStep),
    typeof(StartStepAtClosing)
)]
[Trait("run", "full")]
public abstract partial class RecordedStepTests(HostFixture host)
{
    private static readonly object NoFields = new { };

    private static Dictionary<string, string> Hardship =>
        new() { ["中止的情形"] = "当事人履行行政决定确有困难或者暂无履行能力", ["具体情况"] = "厂房被洪水冲毁。" };

    private static Dictionary<string, string> Waiver(string kept) =>
        new()
        {
            ["当事人采取的补救措施"] = "已更换曝气设备",
            ["减免后仍应缴纳的加处罚款"] = kept,
            ["协议不损害公共利益和他人合法权益"] = "true",
        };

    private static object Closing(string ground) => new { ground, result = "见案卷" };

    [Fact]
    public async Task An_agreement_waives_the_late_fee_and_the_case_closes_as_performed_and_is_filed_with_the_superior()
    {
        var story = await MoneyStory.Served(host);
        await story.Published();
        await story.MayNotRecord("agree-waiver", Waiver("0"), "step-need", "第四十二条");
        var supervised = await story.Records("supervised", new() { ["督办机关"] = "省生态环境厅", ["督办文号"] = "督〔2026〕4号" });
        story.On("2026-11-19");
        await story.Pay(390000);
        await story.Refused(story.Officer, "propose-closing", Closing(MoneyStory.Performed), "unpaid");
        await story.MayNotRecord("agree-waiver", Waiver("117000"), "step-amount", "117,000.00");
        await story.MayNotRecord("agree-waiver", new(Waiver("0")) { ["当事人采取的补救措施"] = " " }, "step-answer", "补救措施");
        await story.MayNotRecord("pardon-all", [], "step-kind", "未找到该事项");

        var agreement = await story.Records("agree-waiver", Waiver("0"));
        (await story.ReadStepState(agreement)).ShouldBe("open");
        (await story.Words(StepPapers.Notice)).ShouldContain("已采取下列补救措施：已更换曝气设备。");
        await story.Stands("2026-11-18", 390000, lateFee: 105300);
        await story.Stands("2026-11-19", 390000, lateFee: 117000, paid: 390000, writtenOff: 117000);
        await story.MayNotRecord("supervised-filing", new() { ["上一级生态环境主管部门"] = "省生态环境厅" }, "step-state", "第八十三条");
        await story.Close(MoneyStory.Performed);
        await story.Leader.Ask(agreement, "revoke", StepStory.Agreed).Barred("step-closed", "已经依据该事项结案");

        (await story.ReadStepParts(supervised))["clocks"]![0]!["dueOn"]!.GetValue<string>().ShouldBe("2026-12-09");
        await story.Records("supervised-filing", new() { ["上一级生态环境主管部门"] = "省生态环境厅" });
        (await story.Words(StepPapers.Letter)).ShouldContain("省生态环境厅督办（督〔2026〕4号）");
        (await story.ReadStepState(supervised)).ShouldBe("done");
    }

    [Fact]
    public async Task A_late_fee_that_nobody_claimed_need_not_be_imposed_once_the_fine_is_paid()
    {
        var story = await MoneyStory.Served(host);
        await story.Published();
        Dictionary<string, string> reason = new() { ["不予加处罚款的理由"] = "银行转账延误，仅逾期六日" };
        story.On("2026-11-15");
        await story.MayNotRecord("no-late-fee", reason, "step-need", "罚款本身尚未缴清");
        await story.Pay(390000);

        await story.Records("no-late-fee", reason);
        await story.Close(MoneyStory.Performed);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_broken_agreement_brings_the_late_fee_and_the_enforcement_back()
    {
        var story = await MoneyStory.Served(host);
        story.On("2026-11-19");
        await story.MayNotRecord("agree-waiver", new(Waiver("17000")) { ["履行安排"] = "分两期缴纳" }, "step-stages", "同时填写");
        await story.Records("agree-waiver", Waiver("17000"));
        story.On("2026-11-24");
        await story.Stands("2026-11-24", 390000, lateFee: 117000, writtenOff: 100000);
        await story.RefusedUnder("第四十二条", story.Officer, "demand", NoFields, "enforcement-stayed");
        await story.Records("agreement-broken", new() { ["不履行协议的情况"] = "第一期款项未缴" });
        await story.Stands("2026-11-24", 390000, lateFee: 175500);
        await story.Act(story.Officer, "demand", NoFields);
    }

    [Fact]
    public async Task A_stay_bars_the_demand_until_it_is_ended_and_is_given_up_only_after_three_years()
    {
        var story = await MoneyStory.Served(host);
        await story.Published();
        story.On("2026-11-19");
        var kinds = (await story.Officer.GetFromJsonAsync<JsonNode>($"/api/cases/{story.Case}/step-kinds"))!["kinds"]!.AsArray();
        kinds.Single(kind => $"{kind!["code"]}" == "stay")!["blocked"].ShouldBeNull();
        kinds.Single(kind => $"{kind!["code"]}" == "resume")!["blocked"]!.ToString().ShouldContain("中止执行");

        var refused = await story.Proposes("stay", Hardship);
        await story.MayNotRecord("stay", Hardship, "step-twice", "待批准");
        await story.Leader.Ask(refused, "refuse", new { reason = "材料不足" }).Taken();
        var stay = await story.Records("stay", Hardship);
        (await story.Words(StepPapers.Decision)).ShouldContain("查明：厂房被洪水冲毁。");
        await story.RefusedUnder("第三十九条", story.Officer, "demand", NoFields, "enforcement-stayed");

        var resumed = await story.Records("resume", new() { ["情形消失的情况"] = "已恢复生产" });
        (await story.ReadStepState(stay)).ShouldBe("done");
        await story.Leader.Ask(stay, "revoke", StepStory.Agreed).Barred("step-followed", "恢复执行");
        await story.Leader.Ask(resumed, "revoke", new { reason = "情况有误" }).Taken();
        (await story.Words(StepPapers.Notice)).ShouldContain("现予撤销。理由：情况有误。");
        await story.Refresh();
        await story.RefusedUnder("第三十九条", story.Officer, "demand", NoFields, "enforcement-stayed");

        Dictionary<string, string> destitute = new() { ["没有明显社会危害"] = "true", ["当事人确无能力履行的情况"] = "已无任何财产" };
        story.On("2029-11-16");
        await story.MayNotRecord("give-up", destitute, "step-order", "2029年11月19日");
        story.On("2029-11-22");
        await story.Records("give-up", destitute);
        await story.Stands("2029-11-22", 390000, lateFee: 390000, writtenOff: 780000);
    }

    [Fact]
    public async Task An_agreement_sets_stages_that_end_while_the_court_can_be_asked_and_waives_no_part_of_the_fine()
    {
        var story = await MoneyStory.Served(host);
        story.On("2026-11-02");
        await story.MayNotRecord("agree-stages", Stages("罚款390000元减为10000元，于年底前缴纳"), "step-waives-fine", "罚款本身");
        await story.MayNotRecord("agree-stages", Stages("年底前缴纳一半，免除其余罚款"), "step-waives-fine", "罚款本身");
        await story.MayNotRecord("agree-stages", Stages("每季度缴纳一期", last: "2027-07-23"), "step-stages", "2027年7月23日");
        var agreement = await story.Records("agree-stages", Stages("年底前分两期缴清，不予减免罚款；缴清罚款后另议减免加处罚款"));
        (await story.ReadStepState(agreement)).ShouldBe("open");
        (await story.Words(StepPapers.Notice)).ShouldContain("最后一期至迟于2026年12月31日履行。");

        static Dictionary<string, string> Stages(string stages, string last = "2026-12-31") =>
            new()
            {
                ["履行安排"] = stages,
                ["最后一期的履行期限"] = last,
                ["协议不损害公共利益和他人合法权益"] = "true",
            };
    }

    [Fact]
    public async Task Enforcement_ends_for_a_dissolved_firm_on_a_ground_that_fits_the_party()
    {
        var story = await MoneyStory.Served(host);
        await story.Published();
        story.On("2026-11-02");
        await story.MayNotRecord("end-enforcement", Ending("公民死亡，无遗产可供执行，又无义务承受人"), "step-need", "当事人不是公民");
        await story.MayNotRecord("end-enforcement", Ending("执行标的灭失"), "step-need", "金钱义务");
        await story.Records("end-enforcement", Ending("法人或者其他组织终止，无财产可供执行，又无义务承受人"));
        await story.Stands("2026-11-02", 390000, writtenOff: 390000);
        await story.Refused(story.Officer, "propose-closing", Closing(MoneyStory.Performed), "closing-ground");
        await story.Close("其他应当结案的情形");

        static Dictionary<string, string> Ending(string ground) => new() { ["终结的情形"] = ground, ["查明的情况"] = "已注销，清算无剩余财产" };
    }
}

public sealed class RecordedStepsOnSqlite(SqliteHost host) : RecordedStepTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class RecordedStepsOnPostgres(PostgresHost host) : RecordedStepTests(host), IClassFixture<PostgresHost>;
