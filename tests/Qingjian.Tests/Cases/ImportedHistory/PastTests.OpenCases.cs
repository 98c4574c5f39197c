using Qingjian.Cases.Collection.Ledger;
using Qingjian.Registry.Risk;
using Qingjian.Tests.Cases.Discretion;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.ImportedHistory;

// Cases that go on in the program.
public abstract partial class PastTests
{
    [Fact]
    public async Task A_case_under_investigation_keeps_its_deadline_and_is_carried_to_its_closing()
    {
        var past = await PastStory.Begin(host);
        var story = past.Case;
        await past.OpenCase("当前环节", "调查取证");
        (await story.Clock("decision"))["dueOn"].Word().ShouldBe("2026-12-15");
        await past.Correct(story.Case, "批准延期日期", "2026-11-10").Done();
        (await story.Clock("decision"))["dueOn"].Word().ShouldBe("2027-01-14");
        (await story.Read(story.Leader))["clocks"]!.AsArray().Count.ShouldBe(1);
        (await story.Officer.Box("todo")).ShouldContain(story.Case);
        (await Reported()).ShouldNotContain(story.Case);

        await story.Refresh();
        await AddEvidence(story);
        (await past.Lead.PostAsJsonAsync($"/api/past/{story.Case}/remove", new { reason = "不对" }).Code()).ShouldBe("past-worked-on");
        await story.AssessAndReport(100_000);
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        await story.Serve(story.Officer, (await story.Act(story.Officer, "notice", new { }))["paperId"].Word(), story.Today());
        story.Day(11, 27);
        await story.DecideAndServe();
        await story.PublishPayAndClose(100_000);
        (await past.Lead.Get($"/api/cases/{story.Case}/quality"))["defects"]!.AsArray().ShouldBeEmpty();
        (await Reported()).ShouldContain(story.Case);
    }

    [Fact]
    public async Task A_case_that_was_notified_elsewhere_is_decided_here_on_its_paper_file()
    {
        var past = await PastStory.Begin(host);
        var story = past.Case;
        await past.OpenCase(
            "当前环节,调查终结日期,罚款金额（万元）,告知书文号,告知书送达日期,是否告知听证权,陈述申辩",
            $"事先告知,2026-11-02,10,演{past.Tag}环罚告〔2026〕9号,2026-11-16,否,无"
        );
        (await story.Clock("statement"))["dueOn"].Word().ShouldBe("2026-11-23");
        await story.Refused(story.Leader, "decide", new { }, "no-evidence");
        await AddEvidence(story);
        await story.Basis();
        await story.Refused(story.Leader, "decide", new { }, "past-file");
        await story.Act(story.Officer, "assess", await story.ByTable(null, 100_000));
        await story.Refused(story.Leader, "decide", new { }, "window-open");
        story.Day(11, 24);
        (await story.Leader.Box("todo")).ShouldContain(story.Case);
        await story.DecideAndServe();

        (await story.Words("DOC25")).ShouldContain($"2026年11月16日向你（单位）送达《行政处罚事先告知书》（演{past.Tag}环罚告〔2026〕9号）");
        (await story.Read(story.Leader))["papers"]!.AsArray().Select(each => each!["code"].Word()).ShouldBe(["DOC25", "DOC36"], ignoreOrder: true);
        (await past.Lead.Get($"/api/cases/{story.Case}/quality"))["defects"]!.AsArray().ShouldBeEmpty();
        await story.PublishPayAndClose(100_000);
    }

    [Fact]
    public async Task A_case_under_review_gets_its_notice_here_and_may_ask_for_a_visit()
    {
        var past = await PastStory.Begin(host);
        var story = past.Case;
        await past.OpenCase("当前环节,调查终结日期,罚款金额（元）", "案件审查,2026-11-02,100000");
        (await story.Officer.Box("todo")).ShouldContain(story.Case);
        (await story.Reviewer.Box("todo")).ShouldNotContain(story.Case);
        await AddEvidence(story);
        await story.Basis();
        await story.Act(story.Officer, "assess", await story.ByTable(null, 100_000));
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        await story.Act(story.Officer, "notice", new { });
        (await story.Words("DOC18")).ShouldContain("壹拾万元");
        await story.Act(story.Officer, "legal-review/submit", new { });
        await story.Act(story.Legal, "legal-review/return", new { reason = "补充取证" });
        await story.Act(story.Officer, "request-visit", new { purpose = "supplement", matter = "核实排放量" });
        var brought = (await story.Read(story.Leader))["case"]!;
        brought["title"].Word().ShouldStartWith(past.Firm);
        (await past.Lead.GetStringAsync($"/api/clues/{brought["clueId"]}")).ShouldNotContain(brought["facts"].Word());
        await Run<CountRisk>();
        var credit = $"/api/sources/{story.EnterpriseId}/credit";
        (await past.Lead.GetStringAsync(credit)).ShouldContain(brought["number"].Word());
        (await story.Party.GetStringAsync(credit)).ShouldNotContain(brought["number"].Word());
    }

    [Fact]
    public async Task A_decision_made_elsewhere_is_served_demanded_paid_and_closed_without_being_published_again()
    {
        var past = await PastStory.Begin(host);
        var story = past.Case;
        var number = $"演{past.Tag}环罚〔2026〕5号";
        await past.OpenCase("当前环节,决定书文号,决定日期,罚款金额（元）,陈述申辩", $"已作决定,{number},2026-10-20,100000,无");
        Lists
            .Faults(await past.Check("old-decisions", $"文号,当事人,违法事实,决定日期\n{number},{past.Firm},超标,2026-10-20"))
            .ShouldHaveSingleItem()
            .ShouldContain("另一条");
        await story.Refused(story.Officer, "record-service", new { receivedOn = "2026-10-19" }, "received-day");
        await story.Act(story.Officer, "record-service", new { receivedOn = "2026-10-23" });
        (await story.Clock("pay_fine"))["dueOn"].Word().ShouldBe("2026-11-09");
        await story.Act(story.Officer, "demand", new { });
        (await story.Words("DOC39")).ShouldContain($"《行政处罚决定书》（{number}）已于2026年10月23日送达");
        await story.Act(
            story.Officer,
            "payments",
            new
            {
                on = "2026-11-05",
                principal = 100_000,
                lateFee = 0,
                receiptNo = $"票{past.Tag}",
                channel = "银行",
            }
        );
        await story.Act(story.Officer, "propose-closing", new { ground = "行政处罚决定由当事人履行完毕", result = "罚款缴清" });
        (await story.Act(story.Leader, "close", new { }))["state"].Word().ShouldBe("closed");
        await host.DeliverEvents();
        (await story.Legal.GetStringAsync("/api/publications?size=200")).ShouldNotContain(number);
    }

    [Fact]
    public async Task What_is_owed_on_a_served_decision_is_in_the_ledger_until_it_is_taken_back()
    {
        var past = await PastStory.Begin(host);
        await past.OpenCase(
            "当前环节,决定书文号,决定日期,罚款金额（元）,陈述申辩,决定书送达日期,已缴罚款（元）,缴款日期",
            $"执行中,演{past.Tag}环罚〔2026〕5号,2026-11-09,100000,无,2026-11-10,40000,2026-11-12"
        );
        await Run<CatchUpLedger>();
        (await past.Case.Read(past.Lead))["debt"]!["principal"].Amount().ShouldBe(60_000);
        await past.Correct(past.Case.Case, "已缴罚款（元）", "30000").Done();
        (await past.Case.Read(past.Lead))["debt"]!["principal"].Amount().ShouldBe(70_000);
        (await past.Lead.Get($"/api/fines?q={past.Firm}"))["total"].Amount().ShouldBe(1);

        await past.Lead.PostAsJsonAsync($"/api/past/{past.Case.Case}/remove", new { reason = "不是本局的" }).Done();
        (await past.Lead.Get($"/api/fines?q={past.Firm}"))["total"].Amount().ShouldBe(0);
        (await past.Case.Officer.Box("todo")).ShouldNotContain(past.Case.Case);
        (await past.Lead.GetStringAsync("/api/clocks?size=200")).ShouldNotContain(past.Case.Case);
    }

    [Fact]
    public async Task An_open_case_says_what_its_step_lacks()
    {
        var past = await PastStory.Begin(host);
        var faults = Lists.Faults(
            await past.Check(
                "open-cases",
                $"""
                立案文号,当事人,承办人,案由,违法事实,案件来源,发现日期,立案日期,当前环节,决定日期
                演环立〔2026〕801号,没登记的厂,{past.Officers},V003,超标,日常检查,2026-09-08,2026-09-16,调查取证,
                演环立〔2026〕802号,{past.Firm},秦{past.Tag}、查无此人,V003,超标,日常检查,2026-09-08,2026-09-16,调查取证,
                演环立〔2026〕803号,{past.Firm},{past.Officers},V003,超标,日常检查,2026-09-08,2026-09-16,事先告知,
                演环立〔2026〕804号,{past.Firm},{past.Officers},V003,超标,日常检查,2026-09-08,2026-09-16,调查取证,2026-10-08
                """
            )
        );
        string[] expected =
        [
            "行2 当事人：“没登记的厂”未登记为污染源",
            "行3 承办人：人员名录中没有在岗的“查无此人”",
            "行4 告知书送达日期：请填写",
            "行4 陈述申辩：请填写",
            "行5 决定日期：当前环节是“调查取证”",
        ];
        expected.Where(start => !faults.Exists(fault => fault.StartsWith(start, StringComparison.Ordinal))).ShouldBeEmpty(string.Join('\n', faults));
    }

    private static async Task AddEvidence(CaseStory story) =>
        await story.Act(
            story.Officer,
            "evidence",
            new
            {
                kind = "appraisal",
                name = "监测报告",
                fileId = (await story.Officer.PostAsync("/api/files", Lists.Form("%PDF-1.4\n%%EOF"u8.ToArray(), "笔录.pdf")).Done()).Id(),
                takenOn = "2026-09-08",
                provider = "演示市生态环境局",
                proves = "超标排放",
                monitoringReport = true,
                resultToldOn = "2026-09-08",
            }
        );
}
