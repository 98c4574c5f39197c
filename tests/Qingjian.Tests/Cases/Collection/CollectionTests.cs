using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Archiving;
using Qingjian.Cases.Collection;
using Qingjian.Cases.Collection.Ledger;
using Qingjian.Matters;
using Qingjian.Matters.Deadlines;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.RecordedSteps;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Insight.Yearly;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Collection;

/// <summary>Served on 2026-10-23: to be paid by 11-09, a suit possible until 2027-04-23.</summary>
[Drives(
    typeof(ApplyForDeferral),
    typeof(ApproveDeferral),
    typeof(RefuseDeferral),
    typeof(ObjectToDemand),
    typeof(AnswerObjectionToDemand),
    typeof(RecordAcceptance),
    typeof(RecordRejection),
    typeof(RecordRuling),
    typeof(ArchiveCase)
)]
[Trait("run", "full")]
public sealed class CollectionTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static async Task<object> Application(CaseStory story, HttpClient? by = null) =>
        new
        {
            hardship = "订单减少，连续亏损",
            wish = "分三期缴纳",
            fileIds = await story.Files(by),
        };

    private static object Plan(params (string On, decimal Amount)[] steps) =>
        new { reason = "困难属实", instalments = steps.Select(step => new { on = step.On, amount = step.Amount }) };

    private static object Closing(string ground) => new { ground, result = "见案卷" };

    private static async Task<decimal> Expected(CaseStory story) => (await story.Read(story.Officer))["debt"]!["expected"]!.GetValue<decimal>();

    [Fact]
    public async Task Complete_case_with_instalments_of_which_one_is_late_and_its_archiving()
    {
        var story = await MoneyStory.Served(host);
        await story.Published();
        story.On("2026-11-02");
        (await story.Steps(story.Party, "todo")).ShouldBe(["履行处罚决定"]);
        (await Expected(story)).ShouldBe(390000);
        var plan = Plan(("2026-11-29", 130000), ("2026-12-30", 130000), ("2027-01-29", 130000));
        await story.RefusedUnder("第六十六条", story.Leader, "approve-deferral", plan, "deferral-not-asked");
        await story.Refused(
            story.Party,
            "apply-for-deferral",
            new
            {
                hardship = "困难",
                wish = "分期",
                fileIds = Array.Empty<string>(),
            },
            "field-unfit"
        );
        await story.Act(story.Party, "apply-for-deferral", await Application(story, story.Party));
        (await story.Steps(story.Leader, "todo")).ShouldBe(["答复延期（分期）缴纳申请"]);

        // Applied for in time, answered after the last day: no late fee arises.
        story.On("2026-11-12");
        await story.RefusedUnder("第七十四条", story.Officer, "demand", new { }, "deferral-open");
        await story.RefusedUnder("第六十六条", story.Leader, "approve-deferral", Plan(("2026-12-30", 300000)), "deferral-plan");
        var notice = await story.Act(story.Leader, "approve-deferral", plan);
        await story.Serve(story.Officer, notice["paperId"]!.GetValue<string>(), story.Today());
        (await story.Words("DOC38")).ShouldContain("2026年12月30日");
        (await story.Title("DOC38")).ShouldBe("同意分期缴纳罚款通知书");
        (await story.Plain("DOC38")).ShouldMatch("1．最迟在2026年11月29日交[0-9]+元；2．最迟在2026年12月30日交[0-9]+元；3．最迟在2027年1月29日交[0-9]+元。");
        await story.Stands("2026-11-12", 390000);
        var mine = (await story.Party.GetFromJsonAsync<JsonNode>($"/api/my/cases/{story.Case}/account"))!;
        mine["parts"]!.AsArray().Select(part => part!["dueOn"]!.GetValue<string>()).ShouldBe(["2026-11-30", "2026-12-30", "2027-01-29"]);
        (await story.Steps(story.Party, "todo")).ShouldBe(["履行处罚决定"]);
        (await Expected(story)).ShouldBe(130000);

        // The 29th is a Sunday (ruling U8).
        story.On("2026-11-30");
        await story.Act(story.Officer, "payments", story.Payment(130000, receiptNo: "A-1"));
        await story.Refused(story.Officer, "payments", story.Payment(130000, receiptNo: "ａ-1"), "payment-twice");
        story.On("2027-01-04");
        await story.RefusedUnder("第七十二条", story.Officer, "demand", new { }, "not-due");
        await story.Refused(story.Officer, "payments", story.Payment(130000, 19500.01m), "payment-over");
        await story.Pay(130000, 19500);
        await story.RefusedUnder("第七十七条", story.Officer, "propose-closing", Closing(MoneyStory.Performed), "unpaid");
        story.On("2027-01-29");
        await story.Pay(130000);
        (await story.Steps(story.Party, "todo")).ShouldBeEmpty();
        (await story.Read(story.Party))["clocks"]!.AsArray().Count(clock => clock!["key"]!.GetValue<string>() == "instalment").ShouldBe(3);
        MoneyStory.Said((await story.Read(story.Leader))["clocks"]!).ShouldContain("已缴清（逾期5日）");
        await story.Stands("2027-01-01", 390000, lateFee: 7800, paid: 130000);
        await story.Stands("2027-01-29", 390000, lateFee: 19500, paid: 409500);
        (await story.ActsCounted()).ShouldBe("late-fee");
        await story.RefusedUnder("第七十四条", story.Officer, "propose-closing", Closing(MoneyStory.Performed), "bank-not-told");
        await story.Records("tell-bank", new() { ["送达日期"] = "2026-11-13" });

        foreach (
            var ground in new[]
            {
                "人民法院强制执行完毕",
                "不予行政处罚或者其他无须执行的",
                "行政处罚决定被依法撤销",
                "人民法院受理强制执行申请",
                "终止调查",
                "案件移送后无须再处罚",
            }
        )
            await story.RefusedUnder("第七十七条", story.Officer, "propose-closing", Closing(ground), "closing-ground");
        await story.Close(MoneyStory.Performed);
        using var bundle = await story.Leader.GetAsync($"/api/evidence/case/{story.Case}/bundle");
        bundle.IsSuccessStatusCode.ShouldBeTrue(await bundle.Content.ReadAsStringAsync());

        var archive = new { number = "2027-罚-001", term = "thirtyYears" };
        await story.RefusedUnder("第八十条", story.Officer, "archive", archive, "suit-open");
        story.On("2027-04-26");
        await story.RefusedUnder("第七十八条", story.Officer, "archive", archive, "papers-incomplete");
        await story.ProveServices();
        await story.Act(story.Officer, "archive", archive);
        await story.RefusedUnder("第八十条", story.Officer, "payments", story.Payment(1), "case-archived");
        (await story.Read(story.Leader))["next"]!.AsArray().Select(next => next!["act"]!.GetValue<string>()).ShouldBe(["revokeDecision", "changeDecision"]);
        (await story.Read(story.Officer))["next"]!.AsArray().Select(next => next!["act"]!.GetValue<string>()).ShouldBe(["enterDemand", "recordStep"]);
    }

    [Fact]
    public async Task Complete_case_of_demand_and_court_whose_rest_is_written_off_by_a_ruling()
    {
        var story = await MoneyStory.Served(host);
        await story.Published();
        (await story.Clock("court_enforcement"))["dueOn"]!.GetValue<string>().ShouldBe("2027-07-23");
        story.On("2026-11-09");
        await story.Act(story.Officer, "apply-for-deferral", await Application(story));
        await story.Act(story.Leader, "refuse-deferral", new { reason = "账户资金充足" });
        (await story.Words("DOC38")).ShouldContain("不同意你（单位）延期或者分期缴纳");
        (await story.Title("DOC38")).ShouldStartWith("不同意");
        story.On("2026-11-10");
        await story.RefusedUnder("第七十四条", story.Party, "apply-for-deferral", await Application(story), "deferral-late");

        story.On("2027-05-23");
        (await story.Steps(story.Leader, "urged")).ShouldBeEmpty();
        story.On("2027-05-24");
        (await story.Steps(story.Leader, "urged")).ShouldBe(["申请强制执行的期限将满"]);
        (await story.Lines("state=court")).ShouldContain(line => line["id"]!.GetValue<string>() == story.Case);
        await story.Stands("2026-12-12", 390000, lateFee: 386100);
        await story.Stands("2026-12-13", 390000, lateFee: 390000);

        var court = new { court = "演示市中级人民法院" };
        var demand = await story.Act(story.Officer, "demand", new { });
        await story.RefusedUnder("第五十四条", story.Officer, "court", court, "demand-not-served");
        var objection = new { text = "已向银行申请贷款，请求暂缓" };
        await story.RefusedUnder("第三十六条", story.Party, "object-to-demand", objection, "demand-not-served");
        await story.Serve(story.Officer, demand["paperId"]!.GetValue<string>(), story.Today());
        await story.RefusedUnder("第五十四条", story.Officer, "court", court, "demand-open");
        $"{(await story.Read(story.Party))["clocks"]!.AsArray().Single(clock => $"{clock!["key"]}" == "demand")!["dueOn"]}".ShouldBe("2027-06-07");
        await story.Refused(story.Officer, "object-to-demand", new { objection.text, on = "2027-05-23" }, "objection-day");
        await story.Act(story.Party, "object-to-demand", objection);
        (await story.Steps(story.Officer, "todo")).ShouldBe(["复核催告后的申辩"]);
        story.On("2027-06-15");
        await story.RefusedUnder("第三十六条", story.Officer, "court", court, "objection-open");
        await story.Act(story.Officer, "answer-objection", new { reason = "未提供证明" });
        var accepted = new { on = "2027-06-17", number = "（2027）陕10行审1号" };
        await story.RefusedUnder("第五十五条", story.Officer, "record-acceptance", accepted, "court-not-asked");
        await story.Act(story.Officer, "court", court);
        (await story.Words("DOC40")).ShouldContain(
            "于2027年5月24日提出陈述申辩：已向银行申请贷款，请求暂缓。申请人于2027年6月15日复核，不予采纳：未提供证明。"
        );
        await story.Act(story.Officer, "record-rejection", new { on = "2027-06-15", reason = "缺少催告回证" });
        (await story.Clock("court_enforcement"))["doneOn"].ShouldBeNull();
        await story.Act(story.Officer, "object-to-demand", new { text = "来信称已经停产", on = "2027-06-14" });
        await story.Refused(story.Officer, "court", court, "objection-open");
        await story.Act(story.Officer, "answer-objection", new { reason = "停产不免除缴纳义务" });
        await story.Act(story.Officer, "court", court);
        (await story.Clock("court_accept"))["dueOn"]!.GetValue<string>().ShouldBe("2027-06-22");
        (await story.Steps(story.Leader, "urged")).ShouldBeEmpty();

        story.On("2027-06-24");
        await story.RefusedUnder("第五十六条", story.Officer, "record-ruling", await Ruling("granted"), "court-not-accepted");
        await story.RefusedUnder("第七十七条", story.Officer, "propose-closing", Closing("人民法院受理强制执行申请"), "unpaid");
        await story.Act(story.Officer, "record-acceptance", accepted);
        (await story.Clock("court_ruling"))["dueOn"]!.GetValue<string>().ShouldBe("2027-06-28");
        await story.RefusedUnder("第五十七条", story.Officer, "record-ruling", await Ruling("ended"), "ruling-order");
        await story.Act(story.Officer, "record-ruling", await Ruling("withoutLateFee"));
        $"{(await story.Read(story.Party))["court"]![1]}".ShouldBe("2027年6月24日，演示市中级人民法院裁定准予执行，加处罚款除外，文号（2027）陕10行审1号");
        await story.RefusedUnder("第七十七条", story.Officer, "propose-closing", Closing("人民法院强制执行完毕"), "closing-ground");
        await story.Close("人民法院受理强制执行申请");

        // What the court collects, and its last word, come after the closing.
        story.On("2027-08-02");
        await story.Pay(100000);
        await story.RefusedUnder("第八十条", story.Officer, "archive", new { number = "1", term = "permanent" }, "unpaid");
        story.On("2027-10-11");
        await story.Act(story.Officer, "record-ruling", await Ruling("ended"));
        await story.Stands("2027-08-02", 390000, lateFee: 390000, paid: 100000, writtenOff: 390000);
        await story.Stands("2027-10-11", 390000, lateFee: 390000, paid: 100000, writtenOff: 680000);
        await story.Act(
            story.Officer,
            "archive",
            new
            {
                number = "2027-罚-002",
                term = "permanent",
                whyIncomplete = "纸质回证随卷保存",
            }
        );

        async Task<object> Ruling(string result) =>
            new
            {
                result,
                on = story.Today(),
                number = "（2027）陕10行审1号",
                reason = "见裁定书",
                fileIds = await story.Files(),
            };
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_deferral_beyond_the_time_to_sue_moves_the_time_to_ask_the_court_which_then_lapses()
    {
        var story = await MoneyStory.Served(host);
        await story.Act(story.Officer, "apply-for-deferral", await Application(story));
        await story.RefusedUnder("第六十七条", story.Leader, "approve-deferral", Plan(("2026-11-08", 90000), ("2027-06-10", 300000)), "deferral-plan");
        await story.Act(story.Leader, "approve-deferral", Plan(("2027-06-10", 390000)));
        var window = await story.Clock("court_enforcement");
        window["dueOn"]!.GetValue<string>().ShouldBe("2027-09-10");
        MoneyStory.Said(window["working"]!).ShouldContain("U17");
        story.On("2027-06-11");
        var demand = await story.Act(story.Officer, "demand", new { });
        await story.Serve(story.Officer, demand["paperId"]!.GetValue<string>(), story.Today());
        story.On("2027-09-11");
        await story.RefusedUnder("第五十三条", story.Officer, "court", new { court = "演示市中级人民法院" }, "court-late");
    }

    [Fact]
    public async Task A_list_of_payments_is_booked_where_one_decision_fits_and_handed_back_elsewhere()
    {
        var (one, two, three) = (await MoneyStory.Served(host, 210001), await MoneyStory.Served(host, 210002), await MoneyStory.Served(host, 210003));
        var (first, second) = (await one.Number(), await two.Number());
        const string firm = "演示丹江水质净化有限公司";
        one.On("2026-11-12");
        var table = $"""
            交易日期,贷方发生额,交易流水号,对方户名,文号,附言
            2026/11/2,"110,001.00",L1,{firm},{first.Replace('〔', '[').Replace("〕", "]第0", StringComparison.Ordinal)},
            2026年11月10日,103000,L2,,,罚款{first.Replace('〔', '（').Replace('〕', '）')}
            20261103,210003,0031,{firm},,
            2026-11-03,1,L1,,{second},
            2026-11-03,210002.01,L4,,{second},
            2026-11-03,5000,L5,{firm},,
            2026-11-03,5000,L6,别的公司,{second},
            2026-11-03,210002,L7,{firm},,演环罚〔2026〕999号
            2026-10-01,5000,L8,,{second},
            2026-11-03,-5000,L9,,{second},
            """;
        var batch = await one.Officer.Upload(table);
        var rows = batch["rows"]!.AsArray().Select(row => MoneyStory.Said(row!)).ToList();
        string[] said =
        [
            "罚款 110,001.00",
            "加处罚款 3,000.00",
            "按缴款人和金额",
            "是同一张票据",
            "多出 0.01 元",
            "均不相符",
            "确系代缴",
            "没有文号为",
            "收到决定书之日",
            "冲正",
        ];
        foreach (var (row, words) in rows.Zip(said))
            row.ShouldContain(words);
        (batch["good"]!.GetValue<int>(), batch["bad"]!.GetValue<int>()).ShouldBe((3, 7));
        await one.Officer.PostAsync($"/api/imports/batches/{batch["id"]}/take", null).Taken();

        await one.Stands("2026-11-12", 210001, lateFee: 3000, paid: 213001);
        await two.Stands("2026-11-09", 210002);
        await three.Stands("2026-11-12", 210003, paid: 210003);
        var again = await one.Officer.Upload(table);
        again["good"]!.GetValue<int>().ShouldBe(0);
        MoneyStory.Said(again["rows"]![2]!).ShouldContain("已经记入");
        var savedAgain = await one.Officer.Upload($"交易日期,贷方发生额,交易流水号,文号\n2026-11-03,5000,31,{second}");
        MoneyStory.Said(savedAgain["rows"]![0]!).ShouldContain("已经记入");
    }

    [Fact]
    public async Task An_imported_instalment_with_its_late_fee_is_booked_as_both()
    {
        var story = await MoneyStory.Served(host, 300300);
        story.On("2026-11-02");
        await story.Act(story.Officer, "apply-for-deferral", await Application(story));
        await story.Act(story.Leader, "approve-deferral", Plan(("2026-11-30", 100100), ("2026-12-02", 100100), ("2027-01-29", 100100)));
        story.On("2027-01-06");
        var number = await story.Number();
        (string Row, string Booked)[] alone =
        [
            ("2026-12-01,103103,,演示丹江水质净化有限公司", "罚款 100,100.00 元，加处罚款 3,003.00 元。"),
            ($"2026-12-03,212212,{number},", "罚款 200,200.00 元，加处罚款 12,012.00 元。"),
            ($"2026-12-03,103000,{number},", "罚款 103,000.00 元。"),
            // The late fee of the first has grown to as much as an instalment.
            ($"2027-01-05,200200,{number},", "罚款 200,200.00 元。"),
        ];
        foreach (var (row, booked) in alone)
            MoneyStory.Said((await story.Officer.Upload($"缴款日期,缴款金额,文号,缴款人,票据号\n{row},F1"))["rows"]![0]!).ShouldContain(booked);

        // Two are late, and the first is paid with its own late fee.
        var batch = await story.Officer.Upload($"缴款日期,缴款金额,文号,票据号\n2026-12-03,109109,{number},F1");
        await story.Officer.PostAsync($"/api/imports/batches/{batch["id"]}/take", null).Taken();
        await story.Stands("2026-12-04", 300300, lateFee: 15015, paid: 109109);
    }

    [Fact]
    public async Task A_case_of_an_older_build_comes_into_the_ledger_and_gets_its_time_to_ask_the_court()
    {
        var story = await MoneyStory.Served(host);
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<MattersDb>();
            await db.Set<FineStretch>().Where(row => row.AccountId == story.Case).ExecuteDeleteAsync();
            await db.Set<DeadlineInstance>().Where(clock => clock.OwnerId == story.Case && clock.Key == "court_enforcement").ExecuteDeleteAsync();
            await all.GetRequiredService<CatchUpLedger>().Run(default);
            return 0;
        });
        story.On("2026-11-11");
        await story.Stands("2026-11-11", 390000, lateFee: 23400);
        (await story.Clock("court_enforcement"))["dueOn"]!.GetValue<string>().ShouldBe("2027-07-23");
    }
}
