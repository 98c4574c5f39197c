using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.RecordedSteps;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Measures.MeasureSteps;
using Transfer = Qingjian.Tests.Cases.Transfers.TransferStory;

namespace Qingjian.Tests.Cases.Measures;

/// <summary>What is held, who signs for it and why it is kept are asked as facts and choices, and not left to a text that the paper merely prints.</summary>
[Trait("run", "full")]
public sealed class StatedGroundTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly object Why = new { reason = "情况属实" };

    [Theory]
    [InlineData("impounding", "营业执照正本", "物品", "not-seizable")]
    [InlineData("impounding", "现金20000元", "物品", "not-seizable")]
    [InlineData("impounding", "混凝土沉淀池", "设施", "not-seizable")]
    [InlineData("sealing", "家属楼生活用电总闸", "设施", "necessities")]
    public async Task Papers_money_fixed_installations_and_the_supply_of_homes_are_not_taken(string kind, string name, string sort, string code)
    {
        var story = await Investigating(host);

        await story.Refused(story.Officer, "propose-seizure", Proposal(kind).With(new { things = Things(name, sort) }), code, name);
    }

    [Fact]
    public async Task Only_evidence_is_preserved_and_by_both_officers()
    {
        var story = await Investigating(host);

        await story.Refused(story.Officer, "propose-preservation", ToPreserve().With(new { onlyEvidence = false }), "not-evidence", "第五十六条");
        await story.Refused(story.Officer, "propose-preservation", ToPreserve("生产车间", "场所"), "not-evidence", "第五十六条");
        var preservation = await story.Preserving();
        await preservation.Act(story.Leader, "approve", Why);
        await preservation.Refused(story.Officer, "keep", story.Kept().With(new { bothOfficers = false }), "two-officers", "第四十二条");
    }

    [Fact]
    public async Task Only_the_party_signs_for_a_seizure_and_gets_the_goods_back()
    {
        var story = await Investigating(host);
        var seizure = await story.Begins(story.Officer, "propose-seizure", Proposal("impounding"), "seizures");
        await seizure.Act(story.Leader, "approve", Why);
        foreach (var attendeeRelation in new[] { "隔壁商店店主", "" })
            await seizure.Refused(
                story.Officer,
                "seize",
                story.Sealed().With(new { attendee = "王小二", attendeeRelation }),
                "receiver-unlawful",
                "可以签收的是"
            );
        await seizure.Refused(story.Officer, "seize", story.Sealed().With(new { bothOfficers = false }), "two-officers", "第十八条");
        await seizure.Act(story.Officer, "seize", story.Sealed());
        (await story.Words("DOC31")).ShouldContain("吕桐，环保专员");
        await seizure.Serve();
        Dictionary<string, string> keeping = new()
        {
            ["保管人"] = "秦雪峰",
            ["保管的财物"] = "潜水泵2台",
            ["保管地点"] = "其家中",
        };
        await story.MayNotRecord("entrust-keeping", keeping, "step-outsider", "不是第三人");

        await seizure.Act(story.Leader, "release", Why.With(new { ground = "other" }));
        await seizure.Serve();
        var back = new { on = story.Today(), receiver = "钱某" };
        await seizure.Refused(story.Officer, "hand-back", back.With(new { receiverRelation = "债权人" }), "receiver-unlawful", "第二十八条");
        await seizure.Act(story.Officer, "hand-back", back.With(new { receiverRelation = "委托代理人，授权委托书" }));
    }

    [Fact]
    public async Task A_correction_does_not_change_the_list_of_a_seizure()
    {
        var story = await Investigating(host);
        await story.Seized();
        await story.Refresh();
        var correct = $"papers/{await story.Paper("DOC30")}/correct";

        foreach (var (wrong, right) in new[] { ("潜水泵", "潜水泵、装载机和破碎机"), ("2台", "3台") })
            await story.Refused(story.Officer, correct, Why.With(new { wrong, right }), "changes-decision", "清单所列的对象");
        await story.Act(story.Officer, correct, Why.With(new { wrong = "WQ25", right = "WQ26" }));
    }

    [Fact]
    public async Task A_seizure_is_extended_and_upheld_only_on_a_named_ground_that_the_file_leaves_open()
    {
        var story = await Investigating(host);
        var seizure = await story.Seized();
        await seizure.Refused(story.Leader, "extend", new { reason = "承办人休假" }, "field-unfit", "情况复杂之处");
        story.Day(10, 12);
        await seizure.Act(story.Leader, "extend", Complex);
        (await story.Words("DOC32")).ShouldContain("因情况复杂，涉及的人员、财物或区域较多，仍须调查取证：尚需查明排放去向。");
        await seizure.Serve();
        await story.Fined();

        await seizure.Act(story.Officer, "report", Why);
        await seizure.Refused(story.Leader, "uphold", new { reason = "罚款尚未缴纳" }, "field-unfit", "仍须查封、扣押的原因");
        await seizure.Refused(story.Leader, "uphold", Why.With(new { need = "evidence" }), "violation-ended", "已经作出决定");
        await seizure.Act(story.Leader, "uphold", Uncorrected);
    }

    [Fact]
    public async Task A_filing_is_revoked_only_for_a_condition_that_has_failed()
    {
        var story = await Investigating(host);

        await story.Refused(story.Leader, "revoke-filing", new { reason = "为优化营商环境" }, "field-unfit", "不符合的立案条件");
        var lapsed = new { failed = "timeBarred", reason = "行为终了已逾二年" };
        await story.Refused(story.Leader, "revoke-filing", lapsed, "ground-contradicted", "未超过追责期限");

        await story.Rewrite(it => (it.ActFrom, it.ActTo) = (new(2019, 3, 1), new(2019, 3, 1)));
        await story.Act(story.Leader, "revoke-filing", lapsed);
        (await story.Words("DOC14")).ShouldContain("本案已经超过追责期限，不符合立案条件。");
    }

    [Fact]
    public async Task A_filing_is_revoked_after_a_notice_only_with_proof_of_what_is_new()
    {
        var story = await Investigating(host);
        await story.AssessAndReport(100000);
        await story.ReviewAndNotify();
        await story.Act(story.Leader, "return", Why);

        var favour = new { failed = "notPunishable", reason = "为优化营商环境" };
        await story.Refused(story.Leader, "revoke-filing", favour, "ground-unproven", "第二十条");
    }

    [Fact]
    public async Task A_party_is_missing_only_if_it_was_sought_after_it_last_received_a_paper()
    {
        var story = await Investigating(host);
        story.Day(9, 14);
        await story.Order();
        var missing = Why.With(new { ground = "partyMissing", fileIds = new[] { await Matters.MattersScene.Upload(story.Leader, "查找记录.png", 4) } });

        await story.Refused(story.Leader, "suspend", missing, "suspension-unproven", "查找当事人未果的日期");
        await story.Refused(story.Leader, "suspend", missing.With(new { triedOn = story.Today() }), "party-reachable", "第三十五条");
        story.Day(9, 21);
        await story.Act(story.Leader, "suspend", missing.With(new { triedOn = story.Today() }));
    }

    [Fact]
    public async Task A_seizure_during_a_suspension_needs_proof_and_legal_review()
    {
        var story = await Investigating(host);
        string[] fileIds = [await Matters.MattersScene.Upload(story.Officer, "照片.png", 4)];
        await story.Act(story.Leader, "suspend", Why.With(new { ground = "interpretation", fileIds }));

        await story.Refused(story.Officer, "propose-seizure", Proposal(), "ground-unproven", "第二十七条");
        var seizure = await story.Begins(story.Officer, "propose-seizure", Proposal().With(new { fileIds }), "seizures");
        await seizure.Refused(story.Leader, "approve", Why, "ground-unreviewed", "法制审核");
    }

    [Fact]
    public async Task The_grounds_for_seizure_that_are_offered_are_those_that_are_not_refused()
    {
        var story = await Investigating(host);
        await Transfer.Cause(story, "V019");
        var all = (await story.Officer.GetFromJsonAsync<JsonNode>("/api/measures/rules"))!["grounds"]!.AsArray();
        var offered = (await story.Officer.GetFromJsonAsync<JsonArray>($"/api/cases/{story.Case}/seizure-grounds"))!.Select(each => each!["ground"].Text("id"));
        var left = all.Where(ground => ground.Text("measure") == "seizure").Select(ground => ground.Text("id")).Except(offered).ToList();

        left.ShouldNotBeEmpty();
        foreach (var groundId in left)
            await story.Refused(story.Officer, "propose-seizure", Proposal(groundId: groundId), "ground-contradicted", "第四条");
        foreach (var groundId in offered)
            (
                await (
                    await story.Try(story.Officer, "propose-seizure", Proposal(groundId: groundId).With(new { related = false }))
                ).Content.ReadAsStringAsync()
            ).ShouldNotContain("ground-contradicted");
    }

    [Fact]
    public async Task An_order_to_limit_production_names_no_discussion_that_the_file_does_not_hold()
    {
        var story = await Investigating(host);
        await story.ConfirmCurbRules();
        await story.Fined("限制开展生产经营活动");
        await story.Rewrite(it => it.Discussion = null);

        await story.Begins(story.Leader, "order-curb", new { groundId = "over-standard", manner = "负荷减半" }, "curbs");
        (await story.Words("DOC34")).ShouldNotContain("集体讨论");
    }

    [Fact]
    public async Task A_limit_is_lifted_by_a_completion_that_is_filed_before_the_plan_is_due()
    {
        var story = await Investigating(host);
        await story.ConfirmCurbRules();
        await story.Fined("限制开展生产经营活动");
        var limit = await story.Begins(story.Leader, "order-curb", new { groundId = "over-standard", manner = "负荷减半" }, "curbs");
        await limit.Serve();

        story.Day(10, 30);
        var done = new
        {
            doneOn = "2026-10-29",
            result = "整改完成，监测达标",
            comparison = "用电量下降一半",
            publishedAt = "企业网站",
            fileIds = new[] { await Matters.MattersScene.Upload(story.Officer, "监测报告.png", 12) },
        };
        await limit.Act(story.Officer, "file-completion", done);
        (await limit.Says("endedOn")).ShouldBe("2026-10-30");
        (await limit.Clock("rectify_plan")).Text("result").ShouldBe("期限内已完成整改，未备案整改方案");
    }

    [Fact]
    public async Task The_only_other_head_grants_the_recusal_of_the_chief_but_does_not_deny_it()
    {
        await using var bureau = new SqliteHost();
        await bureau.InitializeAsync();
        var story = await Investigating(bureau);
        using var deputy = await bureau.As(Role.BureauLeader, "611000", name: "罗文静", personId: story.DeputyId);
        await story.Act(story.Officer, "request-recusal", new { name = "沈卫东", reason = "是当事人的近亲属" });

        await story.Refused(deputy, "decide-recusal", BuildVote(agrees: false), "votes", "两名以上负责人");
        await story.Act(deputy, "decide-recusal", BuildVote(agrees: true));
        (await story.Words("RECUSAL")).ShouldContain("沈卫东回避");

        object BuildVote(bool agrees) =>
            new
            {
                granted = agrees,
                noGround = !agrees,
                reason = "已经核实",
                on = story.Today(),
                place = "局会议室",
                recorderName = "李记",
                votes = new[] { new { personId = story.DeputyId, agrees } },
            };
    }

    [Fact]
    public async Task A_recusal_is_denied_only_where_the_head_finds_no_ground()
    {
        var story = await Investigating(host);
        await story.Act(
            story.Officer,
            "request-recusal",
            new
            {
                name = "秦雪峰",
                reason = "本人是法定代表人的兄弟",
                own = true,
            }
        );

        await story.Refused(story.Leader, "decide-recusal", new { granted = false, reason = "属实，但人手不足" }, "recusal-founded", "第四十三条");
    }

    [Fact]
    public async Task A_reached_threshold_of_a_crime_is_dismissed_only_on_a_ground_with_proof_and_goes_before_the_legal_reviewer()
    {
        var story = await Investigating(host);
        var lead = new
        {
            metal = "lead",
            value = 0.35,
            limit = 0.1,
        };
        await story.Act(story.Officer, "enter-crime-figures", lead);
        var investor = new { reason = "该企业是招商引资重点企业" };
        await story.RefusedUnder("第二十七条", story.Officer, "dismiss-crime-hints", investor, "crime-reached");
        await story.RefusedUnder("第二十七条", story.Officer, "dismiss-crime-hints", investor.With(new { ground = "wrongFigure" }), "crime-reached");

        await Transfer.NoCrime(story);
        await story.AssessAndReport(100000);
        (await story.Read(story.Leader))["doubts"]!.AsArray().ShouldContain(doubt => $"{doubt}".Contains("不得以罚代刑", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_hearing_that_was_asked_for_is_still_owed_after_a_return_and_a_notice_below_the_threshold()
    {
        var story = await Investigating(host);
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        await story.Act(story.Party, "hearing-request", Why);
        await story.Act(story.Leader, "return", new { reason = "重新裁量" });
        await story.AssessAndReport(150000);
        await story.ReviewAndNotify();

        story.Day(10, 23);
        await story.Refused(story.Leader, "decide", new { }, "hearing-not-held");
    }
}
