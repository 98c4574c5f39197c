using System.Net;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>What the law forbids on the way, through HTTP.</summary>
[Drives(
    typeof(AnswerStatement),
    typeof(DecideCase),
    typeof(DiscussCase),
    typeof(NoticeHearing),
    typeof(OrderRectification),
    typeof(RecordStatement),
    typeof(SubmitToDiscussion),
    typeof(WaiveStatement)
)]
public abstract class CaseGuardTests(HostFixture host)
{
    [Fact]
    public async Task A_signed_waiver_lets_the_decision_come_before_the_window_ends()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport(150000);
        await story.ReviewAndNotify();
        await story.Refused(story.Leader, "decide", new { }, "window-open");
        await story.Act(
            story.Party,
            "waiver",
            new
            {
                confirmed = true,
                hearing = false,
                fileId = (string?)null,
            }
        );
        var done = await story.Act(story.Leader, "decide", new { });
        done["state"]!.GetValue<string>().ShouldBe("decided");
    }

    [Fact]
    public async Task Nobody_reviews_or_decides_what_he_investigated()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport();
        using var officerAsReviewer = await host.As(Role.CaseReviewer, "611000", name: "秦雪峰", personId: story.OfficerId);
        await story.Refused(officerAsReviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" }, "same-person");
        await story.ReviewAndNotify();
        await story.Discuss();
        story.Day(10, 23);
        using var officerAsHead = await host.As(Role.BureauLeader, "611000", name: "顾长河", personId: story.SecondId);
        await story.Refused(officerAsHead, "decide", new { }, "same-person");
    }

    [Fact]
    public async Task A_hearing_is_told_seven_working_days_ahead_and_held_by_people_who_never_investigated()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        var people = new List<string>();
        foreach (var name in "方正 接替者 甲听证 乙听证 丙听证 丁听证".Split(' '))
            people.Add(await host.AddColleague(name, new(2028, 1, 1)));
        var (chair, successor, assessors) = (people[0], people[1], people[2..]);
        await story.Refused(story.Officer, "hearing/notice", Notice(), "hearing-not-asked");
        await story.Act(story.Party, "hearing-request", new { reason = "" });
        await story.Act(
            story.Leader,
            "replace-officer",
            new
            {
                personId = story.SecondId,
                successorId = successor,
                reason = "调离",
            }
        );

        foreach (
            var (notice, code, said) in new (object, string, string)[]
            {
                (Notice(day: 21), "hearing-too-soon", "最早可以定在2026年10月22日"),
                (Notice(recorderName: "秦雪峰"), "same-person", "秦雪峰是本案的调查人员"),
                (Notice(recorderName: " 顾长河 "), "same-person", "顾长河是本案的原调查人员"),
                (Notice(chairId: story.SecondId), "same-person", "顾长河"),
                (Notice(assessorIds: [assessors[0], successor]), "same-person", "接替者"),
                (Notice(assessorIds: [chair]), "hearing-bench", "主持人"),
                (Notice(assessorIds: [assessors[0], assessors[0]]), "hearing-bench", "重复"),
                (Notice(assessorIds: [.. assessors, story.DeputyId]), "hearing-bench", "最多4名"),
                (Notice(secret: "trade"), "hearing-secret", "secretReason"),
                (Notice(secretReason: "涉及配方"), "hearing-secret", "第六十四条"),
            }
        )
            await story.RefusedUnder(said, story.Officer, "hearing/notice", notice, code);

        var first = (await story.Act(story.Officer, "hearing/notice", Notice()))["paperId"];
        await story.Act(story.Officer, "hearing/notice", Notice(assessorIds: assessors, secret: "trade", secretReason: "涉及配方"));
        var words = await story.Words("DOC20");
        foreach (var told in "方正 甲听证 丁听证 李记 涉及配方".Split(' '))
            words.ShouldContain(told);
        var service = new
        {
            method = "direct",
            receiver = "吕桐",
            place = "办公室",
            receivedOn = "2026-10-13",
        };
        await story.Refused(story.Officer, $"papers/{first}/serve", service, "paper-cancelled");

        // Today is Tuesday, 13 October, the seventh working day before the 22nd.
        object Notice(
            int day = 22,
            string recorderName = "李记",
            string? chairId = null,
            List<string>? assessorIds = null,
            string? secret = null,
            string? secretReason = null
        ) =>
            new
            {
                at = CaseStory.Beijing(2026, 10, day, 9),
                place = "听证室",
                chairId = chairId ?? chair,
                recorderName,
                assessorIds,
                secret,
                secretReason,
            };
    }

    [Fact]
    public async Task A_large_fine_waits_for_collective_discussion_and_a_statement_for_its_answer()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        story.Day(10, 15);
        await story.Act(story.Party, "statement", new { text = "已立即整改，请求从轻处罚", fileIds = Array.Empty<string>() });
        story.Day(10, 21);
        await story.Refused(story.Leader, "decide", new { }, "statement-unanswered");
        await story.Act(
            story.Officer,
            "answer-statement",
            new
            {
                findings = new[]
                {
                    new
                    {
                        argument = "已立即整改",
                        accepted = true,
                        reason = "复查属实",
                    },
                },
            }
        );
        await story.Refused(story.Leader, "decide", new { }, "discussion-needed");
        // A lower fine alone does not get round the discussion.
        await story.Refused(story.Leader, "decide", new { fine = 150000, reason = "从轻" }, "discussion-needed");
        await story.Discuss();
        story.Day(10, 23);
        await story.Refused(story.Leader, "decide", new { fine = 400000, reason = "加重" }, "heavier-than-notice");
        await story.Act(story.Leader, "decide", new { fine = 350000, reason = "采纳从轻意见" });
        (await story.Read(story.Leader))["case"]!["decision"]!["penalty"]!["fine"]!.GetValue<decimal>().ShouldBe(350000m);
    }

    private static object Assess(string? table, string adjustment, int percent, int confirmed) =>
        new
        {
            tableId = table,
            choices = Array.Empty<object>(),
            adjustment,
            adjustmentPercent = percent,
            confirmed,
            reason = "主动消除危害后果",
        };

    [Fact]
    public async Task A_fine_below_the_minimum_needs_a_table_and_one_beyond_the_table_a_discussion()
    {
        const string table = "EX-WATER-EXCEED-1";
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.Act(story.Officer, "basis", new { key = "V003/code", reason = "违法行为发生在法典施行之后" });
        await story.Refused(story.Officer, "assess", Assess(null, "mitigated", 50, 1000), "mitigated-without-table");
        await story.Refused(story.Officer, "assess", Assess(table, "lighter", 20, 90000), "fine-under");
        // 25 % is more than the 20 % the table allows, though the fine itself opens no discussion.
        await story.AssessAndReport(assess: Assess(table, "lighter", 25, 130000));
        await story.ReviewAndNotify();
        await story.Act(
            story.Party,
            "waiver",
            new
            {
                confirmed = true,
                hearing = false,
                fileId = (string?)null,
            }
        );
        await story.Refused(story.Leader, "decide", new { }, "discussion-needed");
        await story.Discuss();
        await story.Act(story.Leader, "decide", new { });
    }

    [Fact]
    public async Task What_is_done_after_its_last_day_is_done_and_says_how_late()
    {
        var story = await CaseStory.Begin(host);
        story.Day(9, 16);
        await story.ProposeFiling();
        // Found on 8 September, to be decided on by the 23rd.
        story.Day(9, 28);
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        (await story.Clock("case_filing"))["result"]!.GetValue<string>().ShouldBe("已立案（逾期5日）");
        (await story.Read(story.Leader))["steps"]!
            .AsArray()
            .Select(step => step!["title"]!.GetValue<string>())
            .ShouldContain(title => title.Contains("逾期5日", StringComparison.Ordinal));
    }

    [Fact]
    public async Task More_time_for_the_filing_goes_along_into_the_case()
    {
        var story = await CaseStory.Begin(host);
        story.Day(9, 22);
        var version = (await story.Leader.GetFromJsonAsync<JsonNode>($"/api/clues/{story.Clue}"))!["version"]!.GetValue<long>();
        await MattersScene.Post(story.Leader, $"/api/clues/{story.Clue}/extend-filing", new { version, reason = "等待监测报告" });
        story.Day(9, 28);
        await story.ProposeFiling();
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        var clock = await story.Clock("case_filing");
        (clock["dueOn"]!.GetValue<string>(), clock["result"]!.GetValue<string>()).ShouldBe(("2026-10-08", "已立案"));
    }

    [Fact]
    public async Task An_act_of_long_ago_is_not_filed_whatever_is_ticked()
    {
        var story = await CaseStory.Begin(host);
        story.Day(9, 16);
        (await Propose("none")).ShouldBe("limitation");
        // Before the code, pollution alone gave no longer time.
        (await Propose("pollution")).ShouldBe("limitation");
        (await Propose("lifeOrHealth")).ShouldBeNull();

        async Task<string?> Propose(string harm)
        {
            var answer = await story.Officer.PostAsJsonAsync(
                $"/api/clues/{story.Clue}/case",
                new
                {
                    causeCode = "V003",
                    reason = "举报材料属实",
                    actFrom = "2023-06-01",
                    actTo = "2023-06-01",
                    conditions = new
                    {
                        primaFacie = true,
                        punishable = true,
                        ownJurisdiction = true,
                        withinLimitation = true,
                        harm,
                    },
                }
            );
            return answer.IsSuccessStatusCode ? null : await MattersScene.CodeOf(answer);
        }
    }

    [Fact]
    public async Task A_served_paper_is_not_served_or_cancelled_again_and_a_cancelled_number_stays()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var first = await story.Act(story.Officer, "order-rectification", new { content = "立即停止超标排放", due = "2026-09-30" });
        var number = first["paperNumber"]!.GetValue<string>();
        await story.Act(story.Officer, $"papers/{first["paperId"]}/cancel", new { reason = "改正期限写错，重新制作" });
        var second = await story.Act(story.Officer, "order-rectification", new { content = "立即停止超标排放", due = "2026-10-10" });
        second["paperNumber"]!.GetValue<string>().ShouldNotBe(number);
        await story.Serve(story.Officer, second["paperId"]!.GetValue<string>(), new(2026, 9, 16));
        await story.Refused(story.Officer, $"papers/{second["paperId"]}/cancel", new { reason = "不想要了，作废它" }, "paper-served");
        await story.Refused(
            story.Officer,
            $"papers/{second["paperId"]}/serve",
            new
            {
                method = "direct",
                receiver = "吕桐",
                place = "办公室",
                receivedOn = "2026-09-16",
            },
            "already-served"
        );
        (
            await host.InScope(async all => await all.GetRequiredService<MattersDb>().Set<PaperNumber>().SingleAsync(n => n.Number == number))
        ).CancelledReason.ShouldBe("改正期限写错，重新制作");
    }

    [Fact]
    public async Task The_party_sees_nothing_before_the_first_service_and_never_another_enterprises_case()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        (await story.Party.GetAsync($"/api/my/cases/{story.Case}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await story.Party.GetAsync($"/api/cases/{story.Case}")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        var order = await story.Act(story.Officer, "order-rectification", new { content = "立即停止超标排放", due = "2026-09-30" });
        await story.Serve(story.Officer, order["paperId"]!.GetValue<string>(), new(2026, 9, 16));
        (await story.Party.GetAsync($"/api/my/cases/{story.Case}")).StatusCode.ShouldBe(HttpStatusCode.OK);
        using var other = await host.As(Role.Enterprise, CaseStory.County, Guid.NewGuid().ToString("N"));
        (await other.GetAsync($"/api/my/cases/{story.Case}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        using var elsewhere = await host.As(Role.EnforcementOfficer, "611021");
        (await elsewhere.GetAsync($"/api/cases/{story.Case}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_stale_version_is_told_and_writes_nothing()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var stale = await story.Try(
            story.Officer,
            "facts",
            new
            {
                facts = "违法事实违法事实",
                place = "总排口",
                actFrom = "2026-09-08",
                actTo = "2026-09-08",
                causeCode = "V003",
                version = 1,
            }
        );
        stale.StatusCode.ShouldBe(HttpStatusCode.Conflict);
    }

    [Fact]
    public async Task Numbers_issued_at_the_same_time_have_no_gap_and_no_double()
    {
        var stories = new List<CaseStory>();
        for (var i = 0; i < 6; i++)
        {
            var story = await CaseStory.Begin(host);
            story.Day(9, 16);
            await story.ProposeFiling();
            stories.Add(story);
        }
        await Task.WhenAll(stories.Select(story => story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" })));
        var taken = await host.InScope(async all =>
            await all.GetRequiredService<MattersDb>().Set<PaperNumber>().Where(n => n.Kind == "立").Select(n => n.Sequence).ToListAsync()
        );
        taken.Order().ShouldBe(Enumerable.Range(1, taken.Count));
    }
}

[Trait("run", "quick")]
public sealed class CaseGuardsOnSqlite(SqliteHost host) : CaseGuardTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class CaseGuardsOnPostgres(PostgresHost host) : CaseGuardTests(host), IClassFixture<PostgresHost>;
