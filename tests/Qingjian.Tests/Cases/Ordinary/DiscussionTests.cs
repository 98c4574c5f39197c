using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Pages;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Which cases the heads discuss, and what the page of a case says of that and of the other later steps beforehand.</summary>
[Drives(typeof(DiscussCase), typeof(DiscussionSettings), typeof(LaterSteps))]
public abstract class DiscussionTests(HostFixture host)
{
    private const string Setting = "/api/settings/discussion";

    [Fact]
    public async Task By_law_a_fine_below_half_a_million_is_decided_without_a_discussion()
    {
        var story = await Investigating(new { from = "law" });
        Later(await story.Read(story.Officer), "集体讨论")["says"]!.ToString().ShouldContain("500,000");
        await story.AssessAndReport(390_000);
        await story.ReviewAndNotify();
        // A rule that is set after the notice does not reach the case.
        await Set(new { from = "hearing" }).Done();
        story.Day(10, 23);
        (await story.Leader.GetStringAsync("/api/inbox?box=todo")).ShouldContain("作出决定");
        await story.Act(story.Leader, "decide", new { });
        var decision = await story.Words("DOC25");
        decision.ShouldNotContain("集体讨论");
        decision.ShouldContain("本案由我局执法人员秦雪峰（执法证号：");
        decision.ShouldContain("联系电话");
        decision.ShouldNotContain("缴款通知");
    }

    [Fact]
    public void The_chair_of_the_hearing_reviews_the_case_where_his_bureau_has_nobody_else()
    {
        var goal = new CaseGoal("decide", "作出处罚决定", CaseDesks.Heads, [new("法制审核", "passLegalReview", CaseDesks.Legal)]);
        var hearing = new HearingRecord(default, "听证室", "chair", "方正", "李记", "");
        var namesake = new CaseDesks.Staff(new Dictionary<string, IReadOnlyList<string>> { [CaseDesks.Legal] = ["方正"] }, [], []);
        var alone = namesake with { ChairReviews = true };
        (ForOthers("chair", alone), ForOthers("chair", namesake), ForOthers("other", namesake)).ShouldBe((false, true, false));

        bool ForOthers(string reader, CaseDesks.Staff staff) => goal.ForHearingChair(hearing, staff, reader).Lacks[0].ForOthers;
    }

    [Fact]
    public async Task The_heads_discuss_a_large_fine_without_being_asked_and_others_attend()
    {
        var story = await Investigating(new { from = "law" });
        await story.AssessAndReport(500_000);
        var step = Later(await story.Read(story.Officer), "集体讨论");
        (step["title"]!.ToString(), step["basis"]!.ToString()).ShouldBe(("须经集体讨论", "生态环境行政处罚办法第五十二条"));
        await story.ReviewAndNotify();
        story.Day(10, 23);
        await story.Refused(story.Leader, "decide", new { }, "discussion-needed");
        (await story.Leader.GetStringAsync("/api/inbox?box=todo")).ShouldContain("集体讨论");
        string[] heads = [story.LeaderId, story.DeputyId];
        (await story.Read(story.Leader))["staff"]!["voters"]!.AsArray().Select(each => each!["personId"]!.ToString()).Intersect(heads).Count().ShouldBe(2);
        var votes = heads.Select(personId => new
        {
            personId,
            agrees = true,
            opinion = "同意",
        });
        await story.Act(
            story.Leader,
            "discussion",
            new
            {
                on = "2026-10-23",
                place = "局会议室",
                recorderName = "李记",
                conclusion = "维持告知的处罚",
                votes,
                attending = "刘建平、何敏",
            }
        );
        var minutes = await story.Words("DOC24");
        minutes.ShouldContain("不参与表决）；刘建平、何敏");
        minutes.ShouldNotContain("同意。同意");
        await story.Act(story.Leader, "decide", new { });
        (await story.Words("DOC25")).ShouldContain("我局负责人2026年10月23日集体讨论。");
    }

    [Fact]
    public async Task A_lower_figure_is_the_bureaus_own_rule_and_a_higher_one_is_refused()
    {
        var story = await Investigating(
            new
            {
                from = "amounts",
                person = 50_000,
                organisation = 300_000,
            }
        );
        (
            await Set(
                    new
                    {
                        from = "amounts",
                        person = 50_000,
                        organisation = 500_001,
                    }
                )
                .Code()
        ).ShouldBe("discussion-from");
        (await Set(new { from = "amounts", organisation = 300_000 }).Code()).ShouldBe("discussion-from");
        (await story.Leader.PutAsJsonAsync(Setting, new { version = 0, from = "law" }).Refused()).Status.ShouldBe(403);
        await story.AssessAndReport(300_000);
        Later(await story.Read(story.Officer), "集体讨论")["basis"]!.ToString().ShouldBe("本局规定");
        await story.ReviewAndNotify();
        story.Day(10, 23);
        (await story.Refused(story.Leader, "decide", new { }, "discussion-needed")).ToString().ShouldContain("discussion-needed");
    }

    [Fact]
    public async Task The_law_has_each_of_its_kinds_discussed_and_says_when_it_sums()
    {
        var story = await Investigating(new { from = "law" });
        string[] byLaw =
        [
            "吊销许可证件",
            "一定时期内不得申请行政许可",
            "责令停产整治",
            "责令停产停业",
            "责令关闭",
            "限制从业",
            "禁止从业",
            "没收违法所得",
            "没收非法财物",
        ];
        var discussed = new List<string>();
        foreach (var kind in PenaltyKinds.All)
            if (await Why(new(false, null, [kind])) is not null)
                discussed.Add(kind);
        discussed.ShouldBe(byLaw, ignoreOrder: true);
        var both = new Penalty(false, new Money(400_000), [PenaltyKinds.Confiscation]) { Confiscated = new Money(100_000) };
        (await Why(both))!.ShouldContain("合并计算");
        (await Why(both with { Confiscated = new Money(99_999.99m) })).ShouldBeNull();
        (await Why(new(false, new Money(500_000), []) { Parts = [new(new Money(300_000), null), new(new Money(200_000), null)] }))!.ShouldStartWith(
            "各项罚款合计"
        );

        Task<string?> Why(Penalty penalty) =>
            host.InScope(async all =>
            {
                var caseFile = await all.GetRequiredService<Qingjian.Matters.MattersDb>().Set<Qingjian.Cases.Ordinary.Case>().FindAsync(story.Case);
                return all.GetRequiredService<DiscussionLaw>().DetermineForNotice(caseFile!, penalty, story.Today()).Why;
            });
    }

    [Fact]
    public async Task The_report_is_drafted_from_the_file_and_each_stage_names_its_people()
    {
        var story = await Investigating(new { from = "law" });
        var file = await story.Read(story.Officer);
        var course = file["draft"]!["course"]!.AsArray();
        var said = string.Concat(course.Select(piece => piece!["text"]!.ToString()));
        said.ShouldStartWith("2026年9月8日，我局获得自动监控发现的线索");
        said.ShouldContain("对演示丹江水质净化有限公司进行现场检查，制作现场检查笔录");
        said.ShouldEndWith("2026年9月16日，我局经批准立案，由秦雪峰、顾长河调查。");
        course.Single(piece => piece!["text"]!.ToString() == "现场检查笔录")!["path"]!.ToString().ShouldStartWith("/inspections/");
        file["draft"]!["conclusion"]!.AsArray().ShouldBeEmpty();
        var stages = file["procedure"]!["stages"]!.AsArray().ToDictionary(stage => stage!["name"]!.ToString(), stage => stage!["by"]?.ToString());
        (stages["调查取证"], stages["陈述申辩"]).ShouldBe(("秦雪峰、顾长河", "当事人"));
        Later(file, "法制审核")["title"]!.ToString().ShouldBe("法制审核暂不需要");

        await story.AssessAndReport();
        file = await story.Read(story.Officer);
        file["draft"].ShouldBeNull();
        Later(file, "事先告知")["title"]!.ToString().ShouldBe("告知书须写明听证权");
    }

    [Fact]
    public async Task A_review_that_nobody_had_to_ask_for_is_shown_as_awaited_everywhere()
    {
        var story = await Investigating(new { from = "law" });
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        Later(await story.Read(story.Officer), "法制审核")["title"]!.ToString().ShouldBe("法制审核暂不需要");
        await story.Act(story.Officer, "legal-review/submit", new { });
        var file = await story.Read(story.Leader);
        Later(file, "法制审核")["title"]!.ToString().ShouldBe("已提请法制审核，等待意见");
        file["goal"]!["lacks"]!.AsArray().Select(lack => lack!["what"]!.ToString()).ShouldContain("法制审核");
        (await story.Leader.GetFromJsonAsync<JsonNode>($"/api/cases/{story.Case}/quality"))!["systems"]![2]!["standing"]!.ToString().ShouldBe("ahead");
    }

    [Fact]
    public async Task A_plea_of_no_fault_that_is_rejected_goes_before_the_legal_reviewer()
    {
        var story = await Investigating(new { from = "law" });
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        await story.Act(story.Officer, "statement", new { text = "暴雨冲毁了管道。", fileIds = Array.Empty<string>() });
        await story.Act(
            story.Officer,
            "answer-statement",
            new
            {
                findings = new[]
                {
                    new
                    {
                        argument = "暴雨属于不可抗力",
                        accepted = false,
                        reason = "此前已经超标",
                    },
                },
            }
        );
        (await story.Read(story.Leader))["doubts"]!.AsArray().ShouldContain(doubt => doubt!.ToString().Contains("没有主观过错"));
    }

    private static JsonNode Later(JsonNode file, string stage) => file["later"]!.AsArray().First(step => step!["stage"]!.ToString() == stage)!;

    private async Task<CaseStory> Investigating(object rule)
    {
        var story = await CaseStory.Begin(host);
        await Set(rule).Done();
        await story.ToInvestigation();
        return story;
    }

    private async Task<HttpResponseMessage> Set(object rule)
    {
        using var admin = await host.As(Role.SystemAdministrator);
        var body = System.Text.Json.JsonSerializer.SerializeToNode(rule)!;
        body["version"] = (long)(await admin.GetFromJsonAsync<JsonNode>(Setting))!["state"]!["version"]!;
        return await admin.PutAsJsonAsync(Setting, body);
    }
}

[Trait("run", "quick")]
public sealed class DiscussionOnSqlite(SqliteHost host) : DiscussionTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class DiscussionOnPostgres(PostgresHost host) : DiscussionTests(host), IClassFixture<PostgresHost>;
