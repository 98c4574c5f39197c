using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Quality.Checks;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Judgement;
using Qingjian.Judgement.Causes;
using Qingjian.Platform.Core.Rules;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;
using Measured = Qingjian.Tests.Cases.Measures.MeasureSteps;
using Scored = Qingjian.Tests.Cases.Quality.QualityStory;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>A case under one tier of its article: its range, its further penalties, and the other law where the law has changed.</summary>
[Trait("run", "full")]
[Drives(typeof(ForgoPenalty))]
public sealed partial class TierTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly string[] Serious = ["serious"],
        Defied = ["defied"];

    private async Task<CaseStory> Under(string cause, string day, string facts)
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.Facts(cause, day, day, facts);
        await story.ReviewMonitor();
        return story;
    }

    private static async Task Weigh(CaseStory story, decimal fine) => await story.Act(story.Officer, "assess", await story.ByTable(null, fine));

    private static JsonObject Report(string more = "{}")
    {
        var report = JsonSerializer.SerializeToNode(ReportOf())!.AsObject();
        foreach (var (name, value) in JsonNode.Parse(more)!.AsObject())
            report[name] = value?.DeepClone();
        return report;
    }

    private static async Task Decide(CaseStory story)
    {
        await story.ReviewAndNotify();
        await Measured.Decided(story, discussed: true);
    }

    private static async Task<string> Defects(CaseStory story) =>
        string.Join('\n', FatalDefects.FindAll(await Scored.Whole(story)).Select(each => $"{each.Ordinal} {each.Sentence}"));

    private static async Task<List<string>> Ordered(CaseStory story) =>
        [.. (await story.Read(story.Officer))["ordered"]!.AsArray().Select(each => each!["step"].Word())];

    [Fact]
    public async Task A_fine_above_the_lighter_new_law_is_refused_and_where_the_other_penalties_are_heavier_legal_review_decides()
    {
        var story = await Under("V040", "2025-10-09", "未制定2025年度危险废物管理计划。");
        await story.Refused(story.Officer, "basis", new { key = "V040/pre_code/plan", reason = "行为时的法律" }, "older-heavier");
        var outlook = await story.Ask("basis-outlook?key=V040/pre_code/plan&found=defied");
        outlook["comparison"]!["other"]!["key"].Word().ShouldBe("V040/code/plan#defied");

        // The new law fines less, but has to close a serious offender, where the old one only may.
        await story.Refused(story.Officer, "basis", OldAndSerious(""), "old-law-unsaid");
        await story.Act(story.Officer, "basis", OldAndSerious("新法对情节严重的应当责令停业、关闭，整体并不更轻"));
        await story.RefusedBy(story.Officer, "assess", await story.ByTable(null, 300_000), "fine-over-lighter", "200,000");
        await Weigh(story, 200_000);
        await Scored.Link(story);
        await story.RefusedBy(story.Officer, "submit-report", Report(), "ordered-by-law", "应当没收违法所得");
        await story.Act(story.Officer, "submit-report", Report("""{"forgone":[{"of":"没收违法所得","reason":"没有违法所得"}]}"""));
        (await story.TextOf("DOC16")).ShouldContain("没有违法所得");
        await story.ReviewAndNotify();
        await story.Discuss();
        story.Day(10, 23);
        await story.RefusedBy(story.Leader, "decide", new { }, "doubt-unreviewed", "新旧法无法区分轻重");
        await Measured.Decided(story, discussed: false);

        (await Measured.Words(story, "DOC23")).ShouldContain("新旧法无法区分轻重");
        (await story.TextOf("DOC25")).ShouldContain("整体并不更轻");
        (await story.TextOf("DOC25")).ShouldContain("规定的没收违法所得，本案不予适用，理由是：没有违法所得。");
        (await Defects(story)).ShouldBeEmpty();
    }

    private static object OldAndSerious(string oldLawReason) =>
        new
        {
            key = "V040/pre_code/plan",
            reason = "行为时的法律",
            found = Serious,
            condition = "连续三年没有制定",
            oldLawReason,
        };

    [Fact]
    public async Task What_a_stored_case_lacks_shows_as_a_defect_until_its_reason_is_written()
    {
        var story = await Under("V040", "2025-10-09", "未制定2025年度危险废物管理计划。");
        await story.Act(story.Officer, "basis", OldAndSerious("旧法的罚款较轻"));
        await Weigh(story, 200_000);
        await story.Act(story.Officer, "forgo-penalty", new { step = "没收违法所得", reason = "没有违法所得" });
        await story.Act(story.Officer, "submit-report", Report());
        await Decide(story);
        await story.Rewrite(caseFile => (caseFile.Law, caseFile.Forgone) = (caseFile.Law! with { OldLawReason = null }, []));

        var defects = await Defects(story);
        defects.ShouldContain("适用了旧法，未写明理由");
        defects.ShouldContain("应当没收违法所得");
        await story.Refused(story.Officer, "forgo-penalty", new { step = "警告", reason = "无" }, "not-ordered");
        await story.Act(story.Officer, "forgo-penalty", new { step = "没收违法所得", reason = "没有违法所得" });
        (await Defects(story)).ShouldNotContain("没收违法所得");
    }

    [Fact]
    public async Task A_serious_false_report_is_fined_in_its_tier_with_all_that_the_article_orders()
    {
        var story = await Under("V055", "2026-09-08", "为三十辆冒黑烟的货车出具合格报告，收费9000元。");
        await Transfers.TransferStory.NoCrime(story);
        await story.Basis("V055/code/vehicle");
        await story.Refused(story.Officer, "assess", await story.ByTable(null, 800_000), "fine-over");
        var basis = new
        {
            key = "V055/code/vehicle#serious",
            reason = "数量多",
            condition = "",
        };
        await story.Refused(story.Officer, "basis", basis, "condition-unsaid");
        await story.Act(story.Officer, "basis", basis with { condition = "一个月内出具虚假报告三十份" });
        await Weigh(story, 800_000);
        await story.Act(story.Officer, "forgo-responsible", new { reason = "授权签字人已经死亡" });
        await Scored.Link(story, "aggravation");
        (await Ordered(story)).ShouldBe(["没收违法所得", "禁止从业", "罚款", "移送发证机关吊销许可证件", "报请人民政府批准责令停业、关闭"]);

        await story.Refused(story.Officer, "submit-report", Report("""{"other":["没收违法所得","禁止从业"]}"""), "confiscation");
        await story.Refused(story.Officer, "submit-report", Report("""{"other":["责令关闭"]}"""), "penalty-condition");
        await story.Refused(story.Officer, "submit-report", Report("""{"other":["吊销许可证件"]}"""), "licence");
        CaseText.PenaltyLine(new(false, null, ["吊销许可证件"]) { Licence = "排污许可证第7号" }).ShouldBe("吊销许可证件：排污许可证第7号");
        await story.Refused(story.Officer, "submit-report", Report("""{"other":["没收违法所得","禁止从业"],"confiscated":9000}"""), "gains-unfound");
        const string kinds = """ "other":["没收违法所得","禁止从业"],"gainsFound":"收费台账记载三十份，每份300元","confiscated":9000""";
        await story.RefusedBy(story.Officer, "submit-report", Report($"{{{kinds}}}"), "elements-unproven", "情节严重");
        await story.Act(story.Officer, "submit-report", Report($$"""{{{kinds}},"unproven":[{"of":"aggravation","reason":"份数已见于检验记录"}]}"""));
        await Decide(story);

        (await story.TextOf("DOC25")).ShouldContain("一个月内出具虚假报告三十份");
        foreach (var code in "DOC16 DOC18H DOC25".Split(' '))
            (await story.TextOf(code)).ShouldContain("关于违法所得：收费台账记载三十份，每份300元。据此认定违法所得为");
        (await Ordered(story)).ShouldBe(["移送发证机关吊销许可证件", "报请人民政府批准责令停业、关闭"]);
        var referral = new
        {
            recipient = "演示市市场监督管理局",
            toBureau = false,
            why = "依法应当吊销资质认定证书",
            decides = "issuer",
            designation = "",
        };
        await story.Act(story.Officer, "propose-referral", referral);
        (await Ordered(story)).ShouldBe(["报请人民政府批准责令停业、关闭"]);
    }

    [Fact]
    public async Task An_exceedance_on_a_site_record_alone_is_a_defect_and_a_serious_one_goes_to_the_government()
    {
        var story = await Under("V003", "2026-09-08", "总排口化学需氧量超标。");
        await story.Act(
            story.Officer,
            "basis",
            new
            {
                key = "V003/code",
                reason = "行为时的法律",
                found = Serious,
                condition = "两年内第三次超标",
            }
        );
        await Weigh(story, 150_000);
        await Scored.Link(story, "exceeded");
        await story.Act(story.Officer, "submit-report", Report());
        await story.ReviewAndNotify();
        var notice = await story.TextOf("DOC18H");
        notice.ShouldContain("的规定，我局还拟报请人民政府批准责令停业、关闭。");
        notice.ShouldContain("有权要求听证");
        story.Day(10, 23);
        await story.Refused(story.Leader, "decide", new { }, "discussion-needed");
        await story.Discuss(23);
        await Measured.Decided(story, discussed: false);

        (await story.TextOf("DOC25")).ShouldContain("责令停业、关闭的事项，由我局另行办理");
        (await Defects(story)).ShouldBeEmpty();
        (await Ordered(story)).ShouldBe(["报请人民政府批准责令停业、关闭"]);
    }

    [Fact]
    public async Task A_mitigated_fine_needs_its_ground_and_no_table_and_the_decision_names_the_goods_and_the_officers_own_duty()
    {
        var story = await Under("V201", "2026-09-08", "在禁燃区内使用燃煤锅炉。");
        story.FaultsOnPaper.Add("articles-mismatch");
        var basis = new
        {
            key = "V201/code/burn",
            reason = "行为时的法律",
            violated = "有关规定",
            dutyReason = "本案违反的是另一项义务",
        };
        await story.Refused(story.Officer, "basis", basis, "duty-unread");
        await story.Act(story.Officer, "basis", basis with { violated = "《生态环境法典》第一百八十三条" });
        await story.Refused(story.Officer, "assess", await story.ByTable(null, 10_000, "mitigated"), "mitigated-without-table");
        await story.Act(story.Officer, "claim-ground", await story.Claim("restored", "mitigated", "restored"));
        await story.Refused(story.Officer, "assess", await story.ByTable(null, 20_000, "mitigated"), "not-mitigated");
        await story.Act(story.Officer, "assess", await story.ByTable(null, 10_000, "mitigated"));
        (await story.Assessment())["beyondTable"]!.GetValue<bool>().ShouldBeTrue();

        await Scored.Link(story);
        await story.Refused(story.Officer, "submit-report", Report("""{"other":["没收非法财物"]}"""), "goods");
        await story.Act(story.Officer, "submit-report", Report("""{"other":["没收非法财物"],"goods":"燃煤锅炉1台"}"""));
        await story.ReviewAndNotify();
        await story.Discuss();
        story.Day(10, 23);
        await story.Refused(story.Leader, "decide", new { }, "legal-review-needed");
        await story.Act(story.Officer, "legal-review/submit", new { });
        await story.Act(story.Legal, "legal-review", new { items = CaseStory.ReviewItems(CaseStory.Art50), opinion = "通过" });
        await story.Act(story.Leader, "decide", new { });

        (await Measured.Words(story, "DOC23")).ShouldContain("本案违反的是另一项义务");
        var decision = await story.TextOf("DOC25");
        decision.ShouldContain("违反了《生态环境法典》第一百八十三条");
        decision.ShouldContain("没收燃用高污染燃料的设施：燃煤锅炉1台");
        decision.ShouldContain("予以减轻处罚");
        (await Defects(story)).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_fine_for_each_unit_follows_their_number_and_a_tier_without_a_fine_has_nothing_to_weigh()
    {
        var story = await Under("V017", "2026-09-08", "未如实记录环境管理台账。");
        await story.Refused(story.Officer, "basis", new { key = "V017/regulation/untrue", reason = "行为时的法律" }, "count-missing");
        await story.Basis("V017/regulation/untrue", 6);
        await Weigh(story, 60_000);
        await story.Basis("V017/regulation/untrue", 1);
        await story.Refused(story.Officer, "submit-report", Report(), "no-assessment");

        await story.Facts("V215", "2026-09-08", "2026-09-08", "三辆车排放不合格。");
        var basis = new
        {
            key = "V215/code",
            reason = "行为时的法律",
            counted = 2.5m,
        };
        await story.Refused(story.Officer, "basis", basis, "base-missing");
        await story.Basis("V215/code", 3);
        await story.Refused(story.Officer, "assess", await story.ByTable(null, 5_000), "fine-under");
        await Weigh(story, 15_000);

        await story.Facts("V600", "2026-09-08", "2026-09-08", "未建立医疗废物管理制度。");
        await story.Basis("V600/regulation/system");
        await story.Refused(story.Officer, "assess", await story.ByTable(null, 2_000), "no-fine");
        (await Ordered(story)).ShouldBe(["警告"]);
    }

    [Theory]
    [InlineData("检查“许可证是否有效”一项时发现问题。无许可证收集废矿物油。", "你（单位）无许可证收集废矿物油。")]
    [InlineData("执法人员查看库房，见有收集的废矿物油。", "你（单位）存在下列情况：执法人员查看库房")]
    public async Task The_party_never_inspects_itself(string facts, string printed)
    {
        var caseFile = (await Scored.Whole(await Under("V042", "2026-09-08", facts))).Case;
        CaseText.FactsAndEvidence(caseFile, [], "你（单位）").OfType<Paragraph>().First().Text.ShouldStartWith(printed);
        caseFile.AllFacts().ShouldNotContain("是否");
    }

    [Fact]
    public async Task The_list_of_evidence_never_carries_the_words_of_a_clue_with_its_attachment()
    {
        var caseFile = (await Scored.Whole(await Under("V042", "2026-09-08", "无许可证收集废矿物油。"))).Case;
        var attached = new CaseEvidence
        {
            Id = "e",
            CaseId = caseFile.Id,
            Division = caseFile.Division,
            Name = "线索材料1",
            Origin = "file",
            OriginId = "f",
            Provider = "值班员",
            Proves = "我住在隔壁，夜里看见他们收油",
            AddedByName = "值班员",
        };
        var said = string.Concat(CaseText.FactsAndEvidence(caseFile, [attached], "").OfType<Paragraph>().Select(each => each.Text));
        said.ShouldContain("证明案件的来源。");
        said.ShouldNotContain("隔壁");
    }

    [Fact]
    public void A_citizens_tier_is_offered_on_the_spot_and_an_aggravated_one_is_not()
    {
        var (law, day) = (new CaseLaw(host.Services.GetRequiredService<Rulebook>()), new DateOnly(2026, 9, 8));
        DecideOnSpot.WithoutAggravation(law.ListCandidates("V272", day, day)).Select(each => each.Key).ShouldBe(["V272/code", "V272/code#person"]);
        DecideOnSpot.WithoutAggravation(law.ListCandidates("V600", day, day)).ShouldAllBe(each => !each.Key.Contains('#'));
    }

    [Fact]
    public void Where_the_new_law_rules_out_every_fine_of_an_old_tier_the_new_law_can_be_chosen()
    {
        var law = new CaseLaw(host.Services.GetRequiredService<Rulebook>());
        var (act, now) = (new DateOnly(2026, 8, 1), new DateTimeOffset(2026, 10, 23, 2, 0, 0, TimeSpan.Zero));
        var (today, barred, stuck) = (new DateOnly(2026, 10, 23), 0, new SortedSet<string>(StringComparer.Ordinal));
        foreach (var all in law.ListCauses(act).Select(cause => law.ListCandidates(cause.Code, act, today)))
        foreach (var party in Enum.GetValues<PartyForm>().Select(form => new Party(PartyKind.Organisation, "某", null, null, "", null) { Form = form }))
        foreach (var old in all.Where(each => each.InForceOnActDay && each.FitsParty(party)))
        {
            var choice = new LawChoice(old, all, "", "", now) { Counted = 300_000 };
            var compared = OldOrLighter.Compare(choice, all, party, false, today, ImposedPenalty.Unknown);
            // A choice that was stored before the catalogue had tiers has the same ceiling.
            var stored = choice with { Chosen = old with { Tier = null } };
            if (old.Tier is { Id: null, If: null } && old.FineBaseName() is null)
                (OldOrLighter.Compare(stored, all, party, false, today, ImposedPenalty.Unknown)?.Ceiling).ShouldBe(compared?.Ceiling, old.Key);
            if (compared is not { Ceiling.Yuan: > 0, Other: { } newer } || compared.Ceiling >= choice.Range()!.Min)
                continue;
            barred++;
            var anew = choice with { Chosen = newer, Compared = old.Key, Found = old.Tier!.If is { } condition ? [condition] : [] };
            if (
                BasisRules.Choice.FindFirstRefusal(
                    new(anew, party, OldOrLighter.Compare(anew, anew.Candidates, party, false, BeijingTime.DayOf(anew.At), ImposedPenalty.Unknown), null)
                ) is
                { } why
            )
                stuck.Add($"{old.Key} {newer.Key} {why.Code}");
        }
        barred.ShouldBeGreaterThan(0);
        string.Join('\n', stuck).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_fine_that_was_weighed_under_an_aggravation_is_refused_with_the_report_once_that_is_withdrawn()
    {
        var story = await Under("V040", "2025-10-09", "未制定2025年度危险废物管理计划。");
        var basis = new
        {
            key = "V040/pre_code/plan",
            reason = "行为时的法律",
            found = Defied,
            condition = "责令改正后仍未制定",
            oldLawReason = "新法整体并不更轻",
        };
        await story.Act(story.Officer, "basis", basis);
        await Weigh(story, 300_000);
        await story.Refused(story.Officer, "basis", basis with { found = [] }, "older-heavier");
        await story.Act(story.Officer, "basis", basis with { found = Serious });
        await story.RefusedBy(story.Officer, "submit-report", Report(), "fine-over-lighter", "200,000");
    }

    [Fact]
    public async Task A_refusal_to_correct_is_not_found_without_an_order_on_file()
    {
        var story = await Under("V040", "2025-10-09", "未制定2025年度危险废物管理计划。");
        var basis = new
        {
            key = "V040/pre_code/plan",
            reason = "行为时的法律",
            found = Defied,
            condition = "当事人拒不改正",
            oldLawReason = "新法整体并不更轻",
        };
        await story.Act(story.Officer, "basis", basis);
        await Weigh(story, 200_000);
        await story.Act(story.Officer, "forgo-penalty", new { step = "没收违法所得", reason = "没有违法所得" });
        await Scored.Link(story, "aggravation");
        await story.RefusedBy(story.Officer, "submit-report", Report(), "defiance-unproven", "登记复查");
    }

    [Fact]
    public async Task A_fine_that_the_article_only_allows_is_dropped_without_mitigation()
    {
        var story = await Under("V272", "2026-09-08", "经责令改正仍使用高音广播喇叭。");
        await Catalogue.Assignments.Assign(story, "V272");
        var basis = new
        {
            key = "V272/code",
            reason = "行为时的法律",
            condition = "责令改正后仍然使用",
        };
        await story.Act(story.Officer, "basis", basis);
        await Weigh(story, 5_000);
        await story.Act(story.Officer, "submit-report", Report("""{"warning":true}"""));
        await Decide(story);

        var change = new
        {
            ground = "improper",
            reason = "警告已经足够",
            fine = 1_000,
        };
        await story.Refused(story.Leader, "change-decision", change, "fine-under");
        await story.Act(story.Leader, "change-decision", change with { fine = 0 });
        (await story.TextOf("AMEND")).ShouldNotContain("减轻处罚");
    }

    [Fact]
    public async Task Sludge_on_farmland_is_fined_by_the_day_under_the_code()
    {
        var story = await Under("V046", "2026-09-08", "向农用地排放重金属超标的污泥。");
        await story.Basis("V046/code");
        await Weigh(story, 200_000);
        await Measured.Order(story);
        story.Day(9, 26);
        await Measured.Reinspect(story, "continuing");
        await story.Act(story.Officer, "submit-report", Report("""{"forgone":[{"of":"没收违法所得","reason":"没有违法所得"}]}"""));
        await Decide(story);

        (await story.Act(story.Officer, "propose-daily-fine", new { reason = "拒不改正" })).ShouldNotBeNull();
        var daily = (await story.Ask("rounds"))["cases"]![0]!["id"].Word();
        (await story.Officer.Get($"/api/cases/{daily}"))["daily"]!["basis"].Word().ShouldStartWith("生态环境法典第1060条");
    }
}
