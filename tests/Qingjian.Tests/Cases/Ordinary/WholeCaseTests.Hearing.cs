using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

// The party is heard, by people who may hear it.
public sealed partial class WholeCaseTests
{
    [Fact]
    public async Task Complete_case_in_which_the_hearing_is_asked_for_a_day_late()
    {
        var story = await Investigating();
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        story.Day(10, 20);
        await story.RefusedUnder("第四十四条", story.Leader, "decide", new { }, "window-open");
        story.Day(10, 21);
        await story.RefusedUnder("第64条", story.Party, "hearing-request", new { reason = "要求听证" }, "window-closed");
        await story.RefusedUnder("第五十二条", story.Leader, "decide", new { }, "discussion-needed");
        await story.Discuss();
        await story.RefusedUnder("第四十五条", story.Leader, "decide", new { fine = 400000, reason = "态度不好" }, "heavier-than-notice");
        await story.DecideAndServe();
        (await story.Words("DOC25")).ShouldContain("未要求听证");
        await story.PublishPayAndClose(390000);
    }

    [Fact]
    public async Task Agents_assessors_and_the_ground_of_a_closed_sitting_stand_in_notice_record_and_report_by_art_64()
    {
        var story = await Investigating();
        var until = new DateOnly(2028, 1, 1);
        var (chair, first, second) = (await Colleague("方正", until), await Colleague("甲听证", until), await Colleague("乙听证", until));
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        string[] ownPower = [await MattersScene.Upload(story.Party, "授权委托书.png", 11)],
            power = [await MattersScene.Upload(story.Officer, "授权委托书.png", 12)];
        await story.RefusedUnder("第六十四条", story.Party, "name-agent", Agent("钱律", ownPower), "hearing-not-asked");
        await story.Act(story.Party, "hearing-request", new { reason = "" });
        await story.Refused(story.Party, "name-agent", Agent("钱律", []), "field-unfit");
        await story.Refused(story.Party, "name-agent", Agent("钱律", ["没有这个文件"]), "no-file");
        await story.Act(story.Party, "name-agent", Agent("钱律", ownPower));
        await story.Act(story.Officer, "name-agent", Agent("孙律", power));
        await story.RefusedUnder("第六十四条", story.Officer, "name-agent", Agent("周律", power), "agents-too-many");
        await story.Act(story.Officer, "name-agent", Agent("周律", power, replaces: "孙律"));

        await story.RefusedUnder("不得再担任听证员", story.Officer, "hearing/notice", Sitting([story.SecondId]), "same-person");
        await story.Refused(story.Officer, "hearing/notice", Sitting([chair]), "hearing-bench");
        await story.RefusedUnder("第六十四条", story.Officer, "hearing/notice", Sitting([first], secretReason: " "), "hearing-secret");
        await story.Act(story.Officer, "hearing/notice", Sitting([first]));
        var announced = await story.Officer.PostAsJsonAsync($"/api/case-publicity/{story.Case}/hearing", new { open = true });
        (await MattersScene.CodeOf(announced)).ShouldBe("no-hearing");

        // Who has withdrawn stays out, whatever is asked later.
        await story.Act(story.Party, "request-recusal", new { name = "甲听证", reason = "是竞争对手的亲属" });
        await story.Act(story.Leader, "decide-recusal", new { granted = true, reason = "属实" });
        await story.Act(story.Party, "request-recusal", new { name = "顾长河", reason = "态度不好" });
        await story.Act(
            story.Leader,
            "decide-recusal",
            new
            {
                granted = false,
                noGround = true,
                reason = "不是法定情形",
            }
        );
        (await story.Words("DOC20")).ShouldContain("甲听证回避，原定的听证不再举行");
        await story.RefusedUnder("第六十四条", story.Officer, "hearing/notice", Sitting([first]), "withdrawal");
        await story.Act(story.Officer, "hearing/notice", Sitting([second]));
        await story.Serve(story.Officer, await story.Paper("DOC20"), story.Today());
        (await story.Plain("DOC20")).ShouldContain("时间：2026年11月3日9时");

        story.Day(11, 3, 12);
        using var chairs = await host.As(Role.LegalReviewer, "611000", name: "方正", personId: chair);
        await story.Act(
            chairs,
            "hearing/record",
            new
            {
                course = "双方质证",
                opinion = "维持",
                partyAbsent = false,
            }
        );
        (await Lacking(story)).ShouldContain(sentence => sentence.StartsWith("听证笔录") && sentence.Contains("缺签名"));
        await story.SignByHand("DOC21");
        (await Lacking(story)).ShouldNotContain(sentence => sentence.StartsWith("听证笔录"));
        await story.Act(chairs, "report-hearing", new { disputes = "数据是否有效", opinion = "建议维持" });
        foreach (var code in new[] { "DOC20", "DOC21", "DOC22" })
        {
            var words = await story.Words(code);
            foreach (
                var said in new[]
                {
                    "方正（演示市生态环境局科员）",
                    "乙听证（演示市生态环境局科员）",
                    "因涉及商业秘密（药剂配方）",
                    "钱律（演示律师事务所律师），代理权限：陈述、申辩、质证",
                    "周律",
                }
            )
                words.ShouldContain(said, customMessage: code);
            words.ShouldNotContain("孙律", customMessage: code);
        }
        await story.Refused(story.Officer, "name-agent", Agent("孙律", power, replaces: "周律"), "hearing-not-asked");

        static object Agent(string name, string[] fileIds, string? replaces = null) =>
            new
            {
                name,
                post = "演示律师事务所律师",
                powers = "陈述、申辩、质证",
                fileIds,
                replaces,
            };

        object Sitting(string[] assessorIds, string secretReason = "药剂配方") =>
            new
            {
                at = CaseStory.Beijing(2026, 11, 3, 9),
                place = "听证室",
                chairId = chair,
                recorderName = "李记",
                assessorIds,
                secret = "trade",
                secretReason,
            };
    }

    [Fact]
    public async Task A_hearing_rests_on_its_own_served_notice_and_the_decision_answers_it_by_art_64()
    {
        var clerk = (await CaseStory.Begin(host)).OfficerId;
        var (story, chair) = await Asking();
        foreach (var recorder in new[] { "秦雪峰", "顾 长河", "顾长河（科员）" })
            await story.RefusedUnder("听证程序规定第八条", story.Officer, "hearing/notice", HearingOn("10-27", chair, recorder), "same-person");
        var old = (await story.Act(story.Officer, "hearing/notice", HearingOn("10-27", chair, "秦雪峰岚")))["paperId"];
        await story.Act(story.Officer, "hearing/notice", HearingOn("11-03", chair));
        var service = new
        {
            method = "direct",
            receiver = "吕桐",
            place = "办公室",
            receivedOn = "2026-10-13",
        };
        await story.Refused(story.Officer, $"papers/{old}/serve", service, "paper-cancelled");
        var swap = new
        {
            personId = story.SecondId,
            successorId = await Colleague("李记", new(2028, 1, 1)),
            reason = "调离",
        };
        await story.RefusedUnder("听证程序规定第八条", story.Leader, "replace-officer", swap, "same-person");

        story.Day(11, 3, 12);
        using var chairs = await host.As(Role.LegalReviewer, "611000", name: "方正", personId: chair);
        using var namesake = await host.As(Role.LegalReviewer, "611000", name: "方正");
        await story.RefusedUnder("第六十四条第二项", chairs, "hearing/record", Minutes, "hearing-not-served");
        await story.Serve(story.Officer, await story.Paper("DOC20"), new(2026, 10, 13));
        await story.Act(chairs, "hearing/record", Minutes);
        story.Day(11, 5);
        await story.Act(story.Officer, "legal-review/submit", new { });
        foreach (var (reader, forOthers) in new[] { (chairs, true), (story.Legal, false) })
            (await story.Read(reader))["goal"]!["lacks"]!.AsArray().Count(lack => (bool)lack!["forOthers"]!).ShouldBe(forOthers ? 1 : 0);
        await story.Act(story.Legal, "legal-review", new { items = CaseStory.ReviewItems(CaseStory.Art50), opinion = "通过" });
        await story.Act(story.Officer, "discussion/submit", new { });
        await story.RefusedUnder("听证（2026年11月3日）", story.Leader, "discussion", Meeting(story, "11-02"), "discussion-early");
        await story.RefusedUnder("早于法制审核（2026年11月5日）", story.Leader, "discussion", Meeting(story, "11-04"), "discussion-early");
        var meeting = System.Text.Json.JsonSerializer.SerializeToNode(Meeting(story, "11-05"))!;
        meeting["votes"]![1]!["personId"] = clerk;
        await story.RefusedUnder("第五十二条", story.Leader, "discussion", meeting, "not-a-head");
        meeting["votes"]![1]!["personId"] = await HeadOfAnotherCounty();
        await story.RefusedUnder("不在其辖区", story.Leader, "discussion", meeting, "head-elsewhere");
        // The post makes a head, whatever the personnel file calls him.
        using var promoted = await host.As(Role.BureauLeader, "611000", personId: clerk);
        meeting["votes"]![1]!["personId"] = clerk;
        await story.Act(story.Leader, "discussion", meeting);

        await story.Refused(story.Leader, "decide", Answering(" "), "required");
        await story.Act(story.Leader, "decide", Answering("校准记录表明设备正常"));
        var words = await story.Words("DOC25");
        words.ShouldContain("对“设备故障”的意见，我局不予采纳，理由：校准记录表明设备正常。");
        words.ShouldNotMatch("未提出陈述申辩|核减");
        words.ShouldMatch("(?s)^[^《]*(《(?!生态环境法典)[^《]*)*《中华人民共和国生态环境法典》.*《生态环境法典》");

        static object Answering(string reason) =>
            new
            {
                fine = 390000,
                reason = "核减",
                hearingFindings = new[]
                {
                    new
                    {
                        argument = "设备故障",
                        accepted = false,
                        reason,
                    },
                },
            };
    }

    [Fact]
    public async Task A_case_that_goes_back_voids_its_unserved_notices_and_its_decision_still_tells_of_the_hearing()
    {
        var (story, chair) = await Asking();
        using var chairs = await host.As(Role.LegalReviewer, "611000", name: "方正", personId: chair);
        await story.Act(story.Officer, "hearing/notice", HearingOn("10-27", chair));
        await story.Act(story.Officer, $"papers/{await story.Paper("DOC20")}/cancel", new { reason = "地点有误" });
        (await story.Read(story.Officer))["goal"]!["lacks"]!.AsArray().ShouldContain(lack => $"{lack!["act"]}" == "noticeHearing");
        await story.Act(story.Officer, "hearing/notice", HearingOn("10-27", chair));
        await story.Serve(story.Officer, await story.Paper("DOC20"), story.Today());
        story.Day(10, 27, 12);
        await story.Act(chairs, "hearing/record", Minutes);
        await Again(story.Leader, "return");
        await story.Act(story.Officer, "legal-review/submit", new { });
        var unserved = await story.Paper("DOC18H");
        await Again(story.Legal, "legal-review/return");
        (await story.Leader.GetFromJsonAsync<JsonNode>($"/api/papers/{unserved}"))!["cancelledReason"]!.ToString().ShouldBe("案件退回补充调查");

        await story.Serve(story.Officer, await story.Paper("DOC18H"), story.Today());
        story.Day(11, 5);
        await story.Act(story.Officer, "legal-review/submit", new { });
        await story.Act(story.Legal, "legal-review", new { items = CaseStory.ReviewItems(CaseStory.Art50), opinion = "通过" });
        await story.Act(story.Officer, "discussion/submit", new { });
        await story.RefusedUnder("案件审查", story.Leader, "discussion", Meeting(story, "10-26"), "discussion-early");
        await story.Act(story.Leader, "discussion", Meeting(story, "11-05"));
        await story.Act(story.Leader, "decide", new { fine = 380000, reason = "已经修复设备" });
        (await story.Words("DOC25")).ShouldMatch("(?s)2026年10月27日9时[^。]*举行听证.*未再提出陈述申辩.*未再要求听证.*另考虑：已经修复设备");

        async Task Again(HttpClient who, string act)
        {
            await story.Act(who, act, new { reason = "核实设备故障" });
            await story.AssessAndReport();
            await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
            await story.Act(story.Officer, "notice", new { });
        }
    }

    private static readonly object Minutes = new
    {
        course = "当事人称设备故障",
        opinion = "维持",
        partyAbsent = false,
    };

    private static object HearingOn(string day, string chairId, string recorderName = "李记") =>
        new
        {
            at = $"2026-{day}T09:00:00+08:00",
            place = "听证室",
            chairId,
            recorderName,
        };

    private static object Meeting(CaseStory story, string day) =>
        new
        {
            on = $"2026-{day}",
            place = "局会议室",
            recorderName = "李记",
            conclusion = "同意",
            votes = new[] { story.LeaderId, story.DeputyId }.Select(personId => new { personId, agrees = true }),
        };

    // A party that asked for a hearing on 10-13, and somebody who may chair it.
    private async Task<(CaseStory Story, string Chair)> Asking()
    {
        var story = await Investigating();
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        await story.Act(story.Party, "hearing-request", new { reason = "" });
        return (story, await Colleague("方正", new(2028, 1, 1)));
    }

    private Task<string> HeadOfAnotherCounty() =>
        host.InScope(async all =>
        {
            var (db, branch, head) = (all.GetRequiredService<RegistryDb>(), NewId.Make(), NewId.Make());
            db.Add(
                new Organisation
                {
                    Id = branch,
                    Division = "611026",
                    Kind = OrganisationKind.Branch,
                    Name = "演示市生态环境局柞水分局",
                    ShortName = "柞水分局",
                    DocumentPrefix = "演环柞",
                }
            );
            db.Add(
                new Person
                {
                    Id = head,
                    Division = "611026",
                    OrganisationId = branch,
                    Name = "韩立新",
                    JobTitle = "副局长",
                }
            );
            await db.Commit(new AuditRecord("test.head", "person", head, "登记分局负责人"), default);
            return head;
        });
}
