using System.Text.Json.Nodes;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Tests.Cases.Redress;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Going back loses no duty: each refusal is repeated after each way back. The first notice tells 150,000 yuan on 2026-10-13.</summary>
[Drives(typeof(FailLegalReview), typeof(GrantHearing), typeof(WithdrawHearing))]
public abstract partial class WayBackTests(HostFixture host)
{
    private const decimal Told = 150000,
        Higher = 180000,
        WithHearing = 390000;

    private static readonly object Why = new { reason = "核实情况" };

    public enum Way
    {
        ByHead,
        ByLegalReviewer,
        Twice,
        Revoked,
        Remanded,
    }

    public static TheoryData<Way> Ways => [.. Enum.GetValues<Way>()];

    [Theory]
    [MemberData(nameof(Ways))]
    public async Task After_a_plea_the_penalty_rises_only_on_new_facts_and_the_decision_tells_of_the_plea(Way way)
    {
        var story = await Notify();
        await Plead(story, "设备故障是供货方造成的", accepted: false);
        await GoBack(story, way);
        await Assess(story, Higher);
        await story.RefusedUnder("第四十五条", story.Officer, "submit-report", BuildReport(), "heavier-than-before");
        await AddEvidence(story, "法定代表人身份证复印件", "violation");
        await RecordNewFacts(story);
        await Assess(story, Higher);
        await story.Refused(story.Officer, "submit-report", BuildReport(), "heavier-than-before");

        await AddEvidence(story, "中控室运行记录", "violation");
        await NotifyAgain(story, Higher);
        await story.Refused(story.Leader, "decide", new { }, way == Way.ByLegalReviewer ? "legal-review-needed" : "doubt-unreviewed");
        await story.PassLegalReview();
        (await story.Words("DOC23")).ShouldContain("本次建议的处罚更重");
        await story.Act(story.Leader, "decide", new { });
        (await story.Words("DOC25")).ShouldMatch("(?s)2026年10月13日向你.*设备故障是供货方造成的.*不予采纳.*未再提出陈述申辩");
        (await story.Leader.GetStringAsync($"/api/cases/{story.Case}/dossier/contents")).ShouldContain("陈述申辩内容");
    }

    [Fact]
    public async Task Without_a_plea_the_penalty_may_rise_after_a_return_but_not_after_a_remand()
    {
        var story = await Notify();
        await GoBack(story, Way.ByHead);
        await NotifyAgain(story, Higher);
        await GoBack(story, Way.Remanded);
        await Assess(story, Higher + 10000);
        await story.RefusedUnder("复议或诉讼", story.Officer, "submit-report", BuildReport(), "heavier-than-before");
        await NotifyAgain(story, Higher);
        await story.Act(story.Leader, "decide", new { });
    }

    [Fact]
    public async Task A_new_filing_for_the_same_act_does_not_escape_the_plea()
    {
        var story = await Notify();
        await Plead(story, "设备故障是供货方造成的", accepted: false);
        await GoBack(story, Way.ByHead);
        await story.Act(story.Leader, "revoke-filing", Why);
        var refiled = await CaseStory.Begin(host);
        await refiled.ToInvestigation();
        await refiled.Rewrite(caseFile => caseFile.EnterpriseId = story.EnterpriseId);
        await Assess(refiled, Higher);
        await refiled.Refused(refiled.Officer, "submit-report", BuildReport(), "heavier-than-before");
        await refiled.AssessAndReport(Told);
    }

    [Fact]
    public async Task A_plea_that_arrives_after_the_return_counts_too()
    {
        var story = await Notify();
        await story.Act(story.Leader, "return", Why);
        await Plead(story, "设备故障是供货方造成的", accepted: false);
        await Assess(story, Higher);
        await story.Refused(story.Officer, "submit-report", BuildReport(), "heavier-than-before");
        await NotifyAgain(story, Told);
        await story.Act(story.Leader, "decide", new { copyTo = "演示工业园管理委员会" });
        (await story.Words("DOC25")).ShouldMatch("(?s)设备故障是供货方造成的.*抄送：演示工业园管理委员会。");
    }

    [Fact]
    public async Task After_a_revocation_for_lack_of_evidence_only_evidence_of_the_violation_allows_a_decision()
    {
        var story = await Notify();
        await DecideAndRemand(story, "evidence");
        await AddEvidence(story, "法定代表人身份证复印件", point: null);
        await RecordNewFacts(story);
        await NotifyAgain(story, Told);
        await story.PassLegalReview();
        await story.RefusedUnder("证明违法行为的证据", story.Leader, "decide", new { }, "same-decision");
        await story.Act(story.Legal, "legal-review/return", Why);
        await AddEvidence(story, "中控室运行记录", "violation");
        await NotifyAgain(story, Told);
        await story.PassLegalReview();
        await story.Act(story.Leader, "decide", new { });
    }

    [Fact]
    public async Task After_a_revocation_for_lack_of_power_neither_a_lower_fine_nor_evidence_allows_a_decision()
    {
        var story = await Notify();
        await DecideAndRemand(story, "beyondPower");
        await AddEvidence(story, "中控室运行记录", "violation");
        await NotifyAgain(story, Told - 100);
        await story.PassLegalReview();

        await story.RefusedUnder("不能弥补没有职权", story.Leader, "decide", new { }, "same-decision");
    }

    [Theory]
    [InlineData(Way.ByHead)]
    [InlineData(Way.Twice)]
    [InlineData(Way.Revoked)]
    [InlineData(Way.Remanded)]
    public async Task A_failed_legal_review_bars_the_decision_until_one_is_passed(Way way)
    {
        var story = await Notify();
        await story.Act(story.Officer, "legal-review/submit", new { });
        string[] fileIds = [await MattersScene.Upload(story.Legal, "法律顾问意见.png", 3)];
        await story.Act(
            story.Legal,
            "legal-review/return",
            new
            {
                reason = "监测数据的有效性存疑",
                disagrees = true,
                fileIds,
            }
        );
        (await story.Words("DOC23")).ShouldMatch("(?s)监测数据的有效性存疑.*书面意见1份.*不同意拟作出的处罚决定");
        await NotifyAgain(story, Told);
        await story.RefusedUnder("此前的法制审核未通过", story.Leader, "decide", new { }, "legal-review-needed");
        await GoBack(story, way);
        await NotifyAgain(story, Told);
        await story.Refused(story.Leader, "decide", new { }, "legal-review-needed");
        await story.PassLegalReview();
        await story.Act(story.Leader, "decide", new { });
    }

    [Theory]
    [InlineData(Way.ByHead)]
    [InlineData(Way.ByLegalReviewer)]
    [InlineData(Way.Twice)]
    public async Task An_accepted_plea_that_a_figure_is_wrong_has_to_change_something(Way way)
    {
        var story = await Notify();
        await Plead(story, "超标倍数计算有误", accepted: true);
        story.Day(10, 21);
        await story.RefusedUnder("第四十五条", story.Leader, "decide", new { pleaEffect = "不影响" }, "plea-not-followed");
        await GoBack(story, way);
        await NotifyAgain(story, Told);
        await story.PassLegalReview();
        await story.Refused(story.Leader, "decide", new { pleaEffect = "不影响" }, "plea-not-followed");
        await story.Act(story.Leader, "decide", new { fine = 120000, reason = "按更正的倍数计算" });
    }

    [Fact]
    public async Task An_accepted_plea_of_no_fault_bars_the_fine_after_a_return_too()
    {
        var story = await Notify();
        await Plead(story, "没有主观过错", accepted: true);
        await GoBack(story, Way.ByHead);
        await NotifyAgain(story, Told);
        await story.PassLegalReview();
        (await story.Words("DOC23")).ShouldContain("此前已经采纳当事人没有主观过错的意见");
        await story.Refused(story.Leader, "decide", new { fine = 120000, reason = "从轻" }, "no-fault-accepted");
    }

    [Fact]
    public async Task Another_accepted_plea_leaves_the_penalty_only_with_a_printed_reason()
    {
        var story = await Notify();
        await Plead(story, "已经整改", accepted: true);
        story.Day(10, 21);
        (await story.Read(story.Leader))["awaitsPleaEffect"]!.GetValue<bool>().ShouldBeTrue();
        await story.Refused(story.Leader, "decide", new { }, "plea-effect");
        await story.Act(story.Leader, "decide", new { pleaEffect = "告知时已经据此从轻" });
        (await story.Words("DOC25")).ShouldContain("对处罚的影响：告知时已经据此从轻。");
    }

    [Fact]
    public async Task A_discussion_that_nobody_demanded_and_that_failed_bars_the_decision_also_after_a_return()
    {
        var story = await Notify();
        story.Day(10, 21);
        await story.Act(story.Leader, "discussion", BuildMeeting(story, agrees: false));
        await story.RefusedUnder("此前的集体讨论未通过", story.Leader, "decide", new { }, "discussion-needed");
        await GoBack(story, Way.ByHead);
        await NotifyAgain(story, Told);
        await story.Refused(story.Leader, "decide", new { }, "discussion-needed");
        await story.Act(story.Leader, "discussion", BuildMeeting(story, agrees: true));
        await story.Act(story.Leader, "decide", new { });
    }

    [Theory]
    [InlineData("complex", "此前经审查认定案情疑难复杂")]
    [InlineData("reviewRule", "演示省行政执法条例第30条")]
    public async Task A_reviewed_ground_for_legal_review_is_not_lost_by_leaving_it_out_of_the_next_report(string field, string why)
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await Assess(story, Told);
        var report = BuildReport();
        report[field] = field == "complex" ? JsonValue.Create(true) : JsonValue.Create(why);
        await story.Act(story.Officer, "submit-report", report);
        await story.ReviewAndNotify();
        story.Day(10, 21);
        await story.Refused(story.Leader, "decide", new { }, "legal-review-needed");
        await GoBack(story, Way.ByHead);
        await NotifyAgain(story, Told);
        await story.RefusedUnder(why, story.Leader, "decide", new { }, "legal-review-needed");
    }

    [Fact]
    public async Task An_investigation_is_suspended_only_on_a_proven_ground()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.RefusedUnder("第三十五条", story.Leader, "suspend", Why, "suspension-ground");
        await story.Refused(story.Leader, "suspend", new { reason = "洪水阻断道路", ground = "forceMajeure" }, "suspension-unproven");
        var suspension = new
        {
            reason = "办案期限将满",
            ground = "other",
            fileIds = await Upload(story.Leader),
        };
        await story.Refused(story.Leader, "suspend", suspension, "suspension-own-delay");
        (await story.Act(story.Leader, "suspend", suspension with { reason = "洪水阻断道路", ground = "forceMajeure" }))["state"]!
            .ToString()
            .ShouldBe("suspended");
    }

    private async Task<CaseStory> Notify(decimal fine = Told)
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport(fine);
        await story.ReviewAndNotify();
        return story;
    }

    private static void PassDays(CaseStory story, int days)
    {
        var day = story.Today().AddDays(days);
        story.Host.Clock.SetBeijing(day.Year, day.Month, day.Day, 10);
    }

    private static async Task GoBack(CaseStory story, Way way)
    {
        switch (way)
        {
            case Way.ByLegalReviewer:
                await story.Act(story.Officer, "legal-review/submit", new { });
                await story.Act(story.Legal, "legal-review/return", Why);
                break;
            case Way.Revoked:
                await DecideLawfully(story);
                await story.Act(story.Leader, "revoke-decision", new { ground = "procedure", reason = "程序有误" });
                await story.Act(story.Leader, "reinvestigate", Why);
                break;
            case Way.Remanded:
                await DecideAndRemand(story, "procedure");
                break;
            default:
                await story.Act(story.Leader, "return", Why);
                break;
        }
        if (way == Way.Twice)
        {
            await story.AssessAndReport(Told);
            await story.Act(story.Reviewer, "review/return", Why);
        }
        PassDays(story, 1);
    }

    private static async Task DecideLawfully(CaseStory story)
    {
        PassDays(story, 8);
        await story.PassLegalReview();
        await story.DecideAndServe();
        await story.Host.DeliverEvents();
        await story.Refresh();
    }

    private static async Task DecideAndRemand(CaseStory story, string ground)
    {
        await DecideLawfully(story);
        var review = await story.Contest("begin-review");
        await story.Step(review, "conclude", await story.Outcome("remanded", ground));
        PassDays(story, 1);
    }

    // Reports, reviews and tells the party again, and waits until its time is over.
    private static async Task NotifyAgain(CaseStory story, decimal fine)
    {
        await story.AssessAndReport(fine);
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        await story.Serve(story.Officer, $"{(await story.Act(story.Officer, "notice", new { }))["paperId"]}", story.Today());
        PassDays(story, 8);
    }

    private static async Task Plead(CaseStory story, string argument, bool accepted)
    {
        await story.Act(story.Party, "statement", new { text = argument, fileIds = Array.Empty<string>() });
        await story.Act(
            story.Officer,
            "answer-statement",
            new
            {
                findings = new[]
                {
                    new
                    {
                        argument,
                        accepted,
                        reason = "已经核查",
                    },
                },
            }
        );
    }

    private static async Task AnnounceHearing(CaseStory story)
    {
        var sitting = new
        {
            at = "2026-11-03T09:00:00+08:00",
            place = "听证室",
            chairId = story.LegalId,
            recorderName = "李记",
        };
        await story.Serve(story.Officer, $"{(await story.Act(story.Officer, "hearing/notice", sitting))["paperId"]}", story.Today());
    }

    private static async Task Assess(CaseStory story, decimal confirmed)
    {
        await story.Act(story.Officer, "basis", new { key = "V003/code", reason = "违法行为发生在法典施行之后" });
        await story.Act(
            story.Officer,
            "assess",
            new
            {
                choices = Array.Empty<object>(),
                tableId = (string?)null,
                adjustment = "none",
                adjustmentPercent = 0,
                confirmed,
                reason = "综合考虑情节",
            }
        );
    }

    private static async Task AddEvidence(CaseStory story, string name, string? point)
    {
        var fileId = await MattersScene.Upload(story.Officer, "证据.png", 7);
        await story.Act(
            story.Officer,
            "evidence",
            new
            {
                kind = "documentary",
                name,
                fileId,
                takenOn = story.Today(),
                provider = "当事人",
                proves = "有关情况",
                monitoringReport = false,
                resultToldOn = (string?)null,
                point,
            }
        );
    }

    private static async Task RecordNewFacts(CaseStory story) =>
        await RecordFacts(story, $"{(await story.Read(story.Officer))["case"]!["facts"]!.ToString().TrimEnd('。')}。当日中控室已经报警，当事人仍继续排放。");

    private static async Task RecordFacts(CaseStory story, string facts)
    {
        var known = (await story.Read(story.Officer))["case"]!;
        await story.Act(
            story.Officer,
            "facts",
            new
            {
                facts,
                place = $"{known["place"]}",
                actFrom = $"{known["actFrom"]}",
                actTo = $"{known["actTo"]}",
                causeCode = "V003",
            }
        );
    }

    private static async Task<string[]> Upload(HttpClient who) => [await MattersScene.Upload(who, "材料.png", 5)];

    private static JsonObject BuildReport() =>
        new()
        {
            ["course"] = "调取数据",
            ["conclusion"] = "属实",
            ["warning"] = false,
            ["withFine"] = true,
            ["other"] = new JsonArray(),
            ["complex"] = false,
            ["publicInterest"] = false,
        };

    private static object BuildMeeting(CaseStory story, bool agrees) =>
        new
        {
            on = story.Today(),
            place = "局会议室",
            recorderName = "李记",
            conclusion = "见表决",
            votes = new[] { story.LeaderId, story.DeputyId }.Select(personId => new { personId, agrees }),
        };
}

[Trait("run", "full")]
public sealed class WayBackOnSqlite(SqliteHost host) : WayBackTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class WayBackOnPostgres(PostgresHost host) : WayBackTests(host), IClassFixture<PostgresHost>;
