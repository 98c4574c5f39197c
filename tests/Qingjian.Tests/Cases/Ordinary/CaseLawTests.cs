using System.Text;
using System.Text.RegularExpressions;
using Qingjian.Cases.Discretion.Sheets;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Pages;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.ResponsiblePersons;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Judgement.Causes;
using Qingjian.Platform.Core.Rules;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Which law a case rests on and how a paper names it.</summary>
public sealed class CaseLawTests
{
    private static readonly CaseLaw Laws = new(Law.Book);
    private static readonly Party Firm = new(PartyKind.Organisation, "某公司", null, null, "", null) { Form = PartyForm.LegalPerson };
    private static readonly Party Trader = Firm with { Form = PartyForm.IndividualBusiness };

    private static IReadOnlyList<LawCandidate> Candidates(string code) => Laws.ListCandidates(code, new(2026, 7, 1), new(2026, 9, 15));

    private static AppliedBasis Applied(LawChoice basis, Party? party = null) => new(basis, party ?? Firm, Compared(basis, party), null);

    private static Refusal? Refuse(LawChoice basis, Party party) => BasisRules.Choice.FindFirstRefusal(Applied(basis, party));

    private static Refusal? LaterDuty(LawChoice basis, bool written) => BasisRules.DutyOfActDay.CheckNow(Applied(basis) with { DutyTyped = written });

    private static string? Choose(string code, string key, decimal? counted = null) => Refuse(Choice(code, key, counted), Firm)?.Code;

    private static LawChoice Choice(string code, string key, decimal? counted = null) =>
        new(Candidates(code).Single(c => c.Key == key), Candidates(code), "", "", CaseStory.Beijing(2026, 9, 15, 10)) { Counted = counted };

    private static LawComparison? Compared(LawChoice basis, Party? party = null, bool defied = false) =>
        OldOrLighter.Compare(basis, basis.Candidates, party ?? Firm, defied, new(2026, 9, 15), ImposedPenalty.Unknown);

    private static string Worded(LawChoice basis) => LawText.DescribeAppliedLaw(basis, Firm, false, ImposedPenalty.Unknown);

    [Theory]
    [InlineData("V305/regulation/sample#gains", 499_999, true)]
    [InlineData("V305/regulation/sample#gains", 500_000, false)]
    [InlineData("V305/regulation/sample", 499_999, false)]
    [InlineData("V305/regulation/sample", 500_000, true)]
    [InlineData("V641/pre_code/scope", 100_000, true)]
    [InlineData("V609/regulation/sale#gains", 4_999, true)]
    [InlineData("V463/code", 99_999, true)]
    [InlineData("V003/code", 1, false)]
    public void A_tier_that_parts_at_an_amount_holds_on_its_own_side_only(string key, int yuan, bool outside) =>
        (TierAmounts.CheckAmountInTier(Choice(key[..4], key, yuan), new Money(yuan)) is not null).ShouldBe(outside);

    [Fact]
    public void The_gains_that_a_fine_counts_from_fit_its_tier_and_are_those_that_are_confiscated()
    {
        const string key = "V305/regulation/sample#gains";
        Refuse(Choice("V305", key, 250_000), Firm)!.Code.ShouldBe("tier-amount");
        Cautions.CheckGains(Choice("V305", key, 600_000), new Money(600_000)).ShouldBeNull();
        Cautions.CheckGains(Choice("V305", key, 600_000), new Money(36_000))!.ShouldContain("没收的却是");
        Cautions.CheckGains(Choice("V305", key, 600_000), null)!.ShouldContain("却没有没收");
    }

    [Fact]
    public void The_publication_of_a_manager_does_not_make_the_act_of_the_firm_his_own() =>
        Decisions.DescribeResponsibility("朱伟", new("某公司", "总经理"), "当事人无证经营。").ShouldEndWith("负有责任：该单位无证经营。");

    [Theory]
    [InlineData("V003", "全年化学需氧量排放量超过总量控制指标", "超总量排放水污染物")]
    [InlineData("V003", "化学需氧量88mg/L，全年排放总量也超过指标", "超标排放水污染物")]
    [InlineData("V004", "氮氧化物排放总量超过控制指标12吨", "超总量排放大气污染物")]
    [InlineData("V047", "检查时提供伪造的运行台账", "在接受监督检查时弄虚作假")]
    [InlineData("V047", "门卫不开门，拖延四十分钟", "拒绝阻挠监督检查")]
    public void The_title_names_the_act_that_the_facts_tell(string code, string facts, string title)
    {
        var day = new DateOnly(2026, 9, 8);
        Laws.ComposeTitle(new(1, code, "", facts, "", day, day, day, HarmDone.None), day).ShouldBe(title);
    }

    [Theory]
    [InlineData("V023/pre_code", "611000", true)]
    [InlineData("V023/pre_code", "610000", true)]
    [InlineData("V023/code", "611000", false)]
    [InlineData("V210/code", "611000", true)]
    [InlineData("V210/code", "610000", false)]
    public void A_fine_of_the_government_or_the_province_is_not_the_bureaus(string key, string agency, bool refused) =>
        (Laws.CheckOwnPower(Candidates(key[..4]).Single(c => c.Key == key), agency, new(2026, 9, 15)) is not null).ShouldBe(refused);

    [Fact]
    public void Text_without_cells_is_named_as_copied_from_a_PDF()
    {
        const string pasted = "§2.3 裁量标准\n处罚依据\n《水污染防治法》第八十三条\n违法行为 裁量要素 违法程度 裁量权重\n超标 倍数 1倍以下 5%";
        using var content = new MemoryStream(Encoding.UTF8.GetBytes(pasted));
        ImportSheets.CheckPastedCells(pasted, ImportSheets.Read(content)).ShouldNotBeNull().Message.ShouldContain("不含单元格");
    }

    [Theory]
    // From 20,000 under the old law, from 50,000 under the code.
    [InlineData("V047", "V047/code", null, "newer-heavier")]
    [InlineData("V047", "V047/pre_code", null, null)]
    // Three to five times the cost against 200,000 to 2,000,000: which is lighter hangs on the cost.
    [InlineData("V039", "V039/code/waste", null, "base-missing")]
    [InlineData("V039", "V039/code/waste", 500000, null)]
    [InlineData("V039", "V039/pre_code", 100000, null)]
    [InlineData("V039", "V039/pre_code", 500000, "older-heavier")]
    // One to five per cent of a small investment is less than 200,000.
    [InlineData("V024", "V024/code", 1000000, "newer-heavier")]
    // The same range is not a lighter one.
    [InlineData("V003", "V003/code", null, "newer-heavier")]
    [InlineData("V003", "V003/pre_code", null, null)]
    [InlineData("V040", "V040/pre_code/plan", null, "older-heavier")]
    public void The_law_that_is_not_the_lighter_one_is_no_basis(string code, string key, int? counted, string? refused) =>
        Choose(code, key, counted).ShouldBe(refused);

    [Fact]
    public void A_stop_of_production_falls_on_an_article_that_has_it_only_for_defiance_when_no_other_has_it()
    {
        var (exceeded, unmonitored) = (Under("V003"), Under("V007"));
        Laws.ListCarryingKind([exceeded, unmonitored], PenaltyKinds.Stop, false, new(2026, 9, 15)).ShouldBe([exceeded]);
        Laws.ListCarryingKind([exceeded, unmonitored], PenaltyKinds.Stop, true, new(2026, 9, 15)).ShouldBe([exceeded, unmonitored]);
        Laws.ListCarryingKind([unmonitored], PenaltyKinds.Stop, false, new(2026, 9, 15)).ShouldBe([unmonitored]);

        static Violation Under(string code)
        {
            var day = new DateOnly(2026, 9, 1);
            var all = Laws.ListCandidates(code, day, day);
            return new(1, code, "", "", "", day, day, day, HarmDone.None) { Law = new(all[0], all, "", "", default) };
        }
    }

    [Fact]
    public void A_title_names_the_chosen_tier_or_the_one_item_and_else_the_cause()
    {
        var day = new DateOnly(2026, 9, 1);
        Violation Of(string code) => new(1, code, "", "", "", day, day, day, HarmDone.None);
        Laws.ComposeTitle(Of("V003"), day).ShouldBe("超标排放水污染物");
        Laws.ComposeTitle(Of("V001"), day).ShouldBe("无证排污");
        Laws.ComposeTitle(Of("V040") with { CauseKey = "V040/code/plan" }, day).ShouldBe("未按规定制定危险废物管理计划");
        var all = Laws.ListCandidates("V042", day, day);
        var collecting = Of("V042") with { Law = new(all.Single(each => each.Key == "V042/code#collect"), all, "", "", default) };
        Laws.ComposeTitle(collecting, day).ShouldBe("无许可证收集、贮存危险废物");
        Laws.ComposeTitle(collecting with { CauseCode = "V003" }, day).ShouldBe("超标排放水污染物");
        var his = PersonsLaw.ToPersonBases(all);
        var manager = collecting with { Title = "无许可证收集、贮存危险废物", Law = new(his.Single(), his, "", "", default) };
        Laws.ComposeTitle(manager, day).ShouldBe(manager.Title);
        Laws.ComposeTitle(manager with { Title = null }, day).ShouldBe("无许可证从事危险废物经营活动");
        Laws.ListCauses(day).Select(cause => Laws.ComposeTitle(Of(cause.Code), day)).ShouldAllBe(title => !title.Contains('/') && title.Length > 3);
    }

    [Fact]
    public void A_paper_under_the_newer_law_names_what_held_on_the_day_of_the_act()
    {
        Worded(Choice("V040", "V040/code/plan"))
            .ShouldMatch(
                "^行为发生时的规定是《固体废物污染环境防治法》第七十八条第一款、.*第一百一十二条第一款第二项、第二款，罚款为10万元以上100万元以下。行为发生后"
            );
        Worded(Choice("V003", "V003/pre_code"))
            .ShouldContain("并不更轻，依照《行政处罚法》第三十七条的规定，适用行为发生时的规定。新的规定是《生态环境法典》第一千一百零七条");
        var stored = Choice("V040", "V040/code/plan");
        stored.FindViolatedBasis().ShouldBe(stored.Chosen);
        Worded(stored with { NamesEarlierDuty = true }).ShouldNotContain("第七十八条");
        (stored with { NamesEarlierDuty = true }).FindViolatedBasis().ViolatedLaw.ShouldStartWith("固体废物污染环境防治法第78条");
        Worded(Choice("V040", "V040/code/plan")).ShouldContain("第三十七条的规定，适用新的规定");
        Worded(Choice("V040", "V040/code/plan")).ShouldContain("新的规定处罚较轻");
        Worded(Choice("V040", "V040/pre_code/plan")).ShouldNotContain("较轻");
        var fresh = stored with { NamesEarlierDuty = true };
        LaterDuty(fresh, written: false).ShouldBeNull();
        var unknown = fresh with { Candidates = [.. fresh.Candidates.Select(each => each with { ViolatedLaw = "" })] };
        LaterDuty(unknown, written: false)!.Message.ShouldContain("请勾选");
        LaterDuty(unknown, written: true)!.Message.ShouldContain("尚未施行");
        LaterDuty(unknown with { Chosen = fresh.Chosen with { ViolatedLaw = "固体废物污染环境防治法第78条" } }, written: true).ShouldBeNull();
        var written = fresh with { DutyReason = "当时的条款", Chosen = fresh.Chosen with { ViolatedLaw = "固体废物污染环境防治法第78条第2款" } };
        Worded(written).ShouldStartWith("行为发生时的处罚依据是");
        var picked = Choice("V049", "V049/code") with { NamesEarlierDuty = true, Compared = "V049/pre_code/air" };
        picked.FindViolatedBasis().ViolatedLaw.ShouldBe("大气污染防治法第24条第1款");
        var tier = stored.Chosen.GetTier();
        var crossing = stored.Chosen with { FineMax = 2_000_000, Tier = tier with { Fine = tier.Fine! with { Max = 2_000_000 } } };
        Worded(stored with { Chosen = crossing }).ShouldNotContain("较轻");
    }

    [Theory]
    [InlineData("V231", "V231/pre_code", "spot-lighter")]
    [InlineData("V231", "V231/code", "ordered-by-law")]
    [InlineData("V227", "V227/pre_code", null)]
    public void A_lighter_new_law_or_a_confiscation_of_goods_is_not_passed_over_on_the_spot(string code, string key, string? refusal)
    {
        var choice = Choice(code, key);
        var fined = OldOrLighter.Compare(choice, choice.Candidates, Firm, false, new(2026, 9, 15), SpotRules.ToImposed(new Money(2_000), warns: false));
        (
            SpotRules
                .CatalogueBasisRules.Where(rule => rule is { Code: "spot-lighter" or "ordered-by-law", Field: "basisKey" })
                .FindFirstRefusal((Applied(choice) with { Compared = fined }, false))
                ?.Code
        ).ShouldBe(refusal);
    }

    [Theory]
    [InlineData("当事人未制定计划")]
    [InlineData("某公司未制定计划")]
    [InlineData("该公司未制定计划")]
    [InlineData("未制定计划")]
    public void Who_acted_is_named_once(string facts) => CaseText.ContinueAfterSubject(facts, Firm).ShouldBe("未制定计划");

    [Theory]
    [InlineData("2026年12月24日，你单位未制定计划", "2026年12月24日未制定计划")]
    [InlineData("自2026年3月起，当事人某公司未制定计划", "自2026年3月起未制定计划")]
    [InlineData("2026-07-01至07-31期间该公司未制定计划", "2026-07-01至07-31期间未制定计划")]
    [InlineData("2026年7月1日夜间，在厂区北侧，某公司倾倒废油", "存在下列情况：2026年7月1日夜间，在厂区北侧，某公司倾倒废油")]
    [InlineData("2026年7月1日未制定计划", "2026年7月1日未制定计划")]
    public void Facts_that_begin_with_a_date_do_not_name_him_again(string facts, string told) => CaseText.ContinueAfterSubject(facts, Firm).ShouldBe(told);

    [Fact]
    public void Where_the_laws_count_differently_the_note_asks_for_what_they_count_from()
    {
        Compared(Choice("V039", "V039/code/waste"))!.Said.ShouldContain("请填写所需处置费用");
        Compared(Choice("V025", "V025/code"))!.Said.ShouldContain("请填写建设项目总投资额");
        Compared(Choice("V047", "V047/code"))!.Said.ShouldContain("应当适用行为时的法律");
        OldOrLighter.Note(Laws.ListCandidates("V003", new(2026, 9, 1), new(2026, 9, 15)), new(2026, 9, 1), new(2026, 9, 15)).ShouldBeNull();
    }

    [Theory]
    [InlineData("V022", "不能正常发挥作用", 50_000, 200_000)]
    [InlineData("V024", "情节严重", 1_000_000, 10_000_000)]
    [InlineData("V040", "拒不改正", 200_000, 1_000_000)]
    [InlineData("V053", "^重大", 2_000_000, 10_000_000)]
    [InlineData("V001", "为工业噪声", 20_000, 200_000)]
    [InlineData("V042", "收集", 200_000, 1_000_000)]
    [InlineData("V042", "其他生产经营者", 20_000, 100_000)]
    public void Each_range_of_an_article_can_be_chosen(string code, string when, int min, int max) =>
        Laws.ListCandidates(code, new(2026, 9, 1), new(2026, 9, 1))
            .ShouldContain(c => c.Range(null) == new FineRange(min, max) && Regex.IsMatch(c.DescribeCondition() ?? "", when));

    [Theory]
    // No plan for hazardous waste: 100,000 to 1,000,000 then, 50,000 to 200,000 now.
    [InlineData("V040", "V040/pre_code/plan", false, "V040/code/plan", 200_000)]
    // After a defied order the code goes as high as the old law.
    [InlineData("V040", "V040/pre_code/plan", true, "V040/code/plan#defied", null)]
    // An item of the old law is a tier of the new one.
    [InlineData("V001", "V001/pre_code/noise", false, "V001/code#noise", null)]
    [InlineData("V001", "V001/pre_code/air", false, "V001/code", null)]
    [InlineData("V001", "V001/code#noise", false, "V001/pre_code/noise", null)]
    [InlineData("V046", "V046/pre_code#serious", false, "V046/code#serious", null)]
    [InlineData("V008", "V008/pre_code", false, "V007/code", null)]
    public void Like_is_compared_with_like(string code, string key, bool defied, string other, int? ceiling)
    {
        var compared = Compared(Choice(code, key), defied: defied)!;
        (compared.Other!.Key, compared.Ceiling?.Yuan, compared.Undecided).ShouldBe((other, ceiling, false));
    }

    [Fact]
    public void The_tier_that_answers_hangs_on_the_party_and_on_what_the_officer_says()
    {
        var old = Choice("V042", "V042/pre_code");
        Compared(old, Trader)!.Ceiling!.Value.Yuan.ShouldBe(100_000);
        Compared(old with { Found = [Aggravation.Serious] }, Trader)!.Ceiling!.Value.Yuan.ShouldBe(500_000);
        Compared(old)!.Ceiling.ShouldBeNull();
        BasisRules.Reasons.FindFirstRefusal(Applied(old))!.Code.ShouldBe("compared-unsaid");
        Compared(old with { Compared = "V042/code#collect" })!.Ceiling!.Value.Yuan.ShouldBe(1_000_000);
        Refuse(old with { Compared = "V042/code#other-operator" }, Firm)!.Code.ShouldBe("no-candidate");
    }

    [Fact]
    public void A_new_law_is_no_basis_where_the_old_one_did_not_punish()
    {
        var basis = Choice("V039", "V039/code/waste");
        Refuse(basis with { Candidates = [basis.Chosen] }, Firm)!.Message.ShouldContain("没有规定处罚");
        // Obstruction at sea was fined as it is now.
        Refuse(Choice("V047", "V047/code") with { Compared = "V047/pre_code/sea" }, Firm)!.Message.ShouldContain("并不轻于");
    }

    [Fact]
    public void A_tier_for_enterprises_is_not_for_a_trader_also_where_his_kind_is_guessed()
    {
        var (basis, guessed) = (Choice("V042", "V042/code"), Firm with { Kind = PartyKind.Person, Form = null });
        Refuse(basis, Trader)!.Code.ShouldBe("tier-party");
        Refuse(basis, guessed)!.Code.ShouldBe("tier-party");
    }

    [Fact]
    public void No_old_article_is_applied_in_silence_where_the_new_law_has_none_or_fines_only_defiance()
    {
        var rows = Law.Book.Causes(new(2026, 9, 1)).ListInForce(new(2026, 7, 1)).Where(row => row.ValidTo is not null).ToList();
        var all = rows.ConvertAll(row => (row.Key, row.Basis.Successor, Compared: Compared(Choice(row.Code, row.Key, 1_000_000))));
        all.ShouldAllBe(each => each.Compared != null);
        var gone = all.FindAll(each => each.Successor == CauseBasis.NoSuccessor);
        gone.ShouldNotBeEmpty();
        gone.ShouldAllBe(each => each.Compared!.Applies == LawApplied.Neither && each.Compared.Said.Contains("不再处罚"));
        all.ShouldContain(each => each.Compared!.Ceiling == Money.Zero && each.Compared.Said.Contains("改正"));
        // Whatever else has ended is answered by an article in force.
        all.Except(gone).Where(each => each.Compared!.Said.Contains("不再处罚")).Select(each => each.Key).ShouldBeEmpty();
    }

    [Fact]
    public void An_act_that_outlasts_its_cause_goes_on_under_the_successor()
    {
        var day = new DateOnly(2026, 8, 20);
        Laws.FindCauseOrSuccessor("V008", day)!.Code.ShouldBe("V007");
        Laws.ListCandidates("V008", day, day).ShouldContain(c => c.Key == "V007/code" && c.InForceOnActDay);
    }

    [Fact]
    public void A_fine_from_any_base_or_for_each_unit_needs_its_figure()
    {
        var day = new DateOnly(2026, 9, 1);
        var counted = Laws.ListCauses(day).SelectMany(cause => Laws.ListCandidates(cause.Code, day, day)).Where(c => c.FineBaseName() is not null).ToList();
        counted.Select(c => c.FineBasis).Distinct().ShouldContain("times_of");
        counted.Select(c => c.FineBasis).Distinct().ShouldContain("yuan_per");
        foreach (var tier in counted)
        {
            var party = tier.GetTier().Parties is [var form, ..] ? Firm with { Form = form } : Firm;
            var basis = new LawChoice(tier, [tier], "", "", CaseStory.Beijing(2026, 9, 1, 10));
            Refuse(basis, party)!.Message.ShouldContain(tier.FineBaseName()!);
            Refuse(basis with { Counted = 1_000_000 }, party).ShouldBeNull();
            (basis with { Counted = 3 }).MaxFine().ShouldBe(tier.GetTier().Fine!.CalculateRange(3)!.Max);
        }
    }

    [Theory]
    [InlineData("2018-06-01", "2025-03-03", false)]
    [InlineData("2023-03-03", "2025-03-03", true)]
    [InlineData("2023-03-02", "2025-03-03", false)]
    public void An_act_is_punished_only_when_it_was_found_in_time(string ended, string found, bool mayBe) =>
        (Laws.CheckLimitation(DateOnly.Parse(ended), DateOnly.Parse(found), HarmDone.None) is null).ShouldBe(mayBe);

    [Fact]
    public void Harm_gives_five_years_and_not_a_day_more()
    {
        Laws.CheckLimitation(new(2018, 6, 1), new(2025, 3, 3), HarmDone.LifeOrHealth).ShouldNotBeNull();
        Laws.CheckLimitation(new(2021, 6, 1), new(2025, 3, 3), HarmDone.LifeOrHealth).ShouldBeNull();
        Laws.CheckLimitation(new(2026, 9, 1), new(2030, 3, 3), HarmDone.Pollution).ShouldBeNull();
    }

    [Theory]
    [InlineData("生态环境法典第1107条", "《生态环境法典》第一千一百零七条")]
    [InlineData("大气污染防治法第100条第3项", "《大气污染防治法》第一百条第三项")]
    [InlineData("固体废物污染环境防治法第112条第1款第13项、第2款", "《固体废物污染环境防治法》第一百一十二条第一款第十三项、第二款")]
    [InlineData("环境保护法第42条；水污染防治法第10条", "《环境保护法》第四十二条、《水污染防治法》第十条")]
    [InlineData("《水法》第十条", "《水法》第十条")]
    public void Papers_name_articles_in_words(string article, string words) => CaseText.FormatArticle(article).ShouldBe(words);

    // 水污染防治法 art 83: from 100,000 to 1,000,000 yuan.
    [Theory]
    [InlineData(99_999, false, "fine-under")]
    [InlineData(99_999, true, null)]
    [InlineData(100_000, false, null)]
    [InlineData(1_000_000, false, null)]
    [InlineData(1_000_001, true, "fine-over")]
    public void Both_ends_belong_to_the_range_and_only_a_mitigation_goes_below_it(int fine, bool mitigated, string? refused) =>
        (BasisRules.Range.FindFirstRefusal(Applied(Choice("V003", "V003/pre_code")) with { Fine = fine, Mitigated = mitigated })?.Code).ShouldBe(refused);

    [Fact]
    public void A_base_is_above_nought_and_may_have_fen_but_a_number_of_times_is_whole()
    {
        Choose("V039", "V039/pre_code", 0).ShouldBe("base-missing");
        Choose("V039", "V039/pre_code", 100_000.5m).ShouldBeNull();
        var day = new DateOnly(2026, 9, 1);
        var tier = Laws.ListCauses(day).SelectMany(cause => Laws.ListCandidates(cause.Code, day, day)).First(c => c.FineBasis == "yuan_per_time");
        string? CodeOf(decimal? times) => Refuse(new(tier, [tier], "", "", default) { Counted = times }, Firm)?.Code;
        (CodeOf(null), CodeOf(2.5m), CodeOf(3)).ShouldBe(("count-missing", "base-missing", null));
    }

    [Fact]
    public void A_condition_needs_its_facts_unless_no_penalty_is_proposed_yet()
    {
        static string? CodeOf(LawChoice basis, bool waits = false) =>
            BasisRules.Reasons.FindFirstRefusal(new AppliedBasis(basis, Firm, null, null) { ConditionWaits = waits })?.Code;
        var (plain, serious) = (Choice("V003", "V003/pre_code"), Choice("V046", "V046/pre_code#serious"));
        (CodeOf(plain), CodeOf(plain with { Found = [Aggravation.Serious] })).ShouldBe((null, "condition-unsaid"));
        (CodeOf(serious), CodeOf(serious, waits: true), CodeOf(serious with { Condition = "两年内三次" })).ShouldBe(("condition-unsaid", null, null));
        (plain.MeetsCondition(Aggravation.Serious, true), serious.MeetsCondition(Aggravation.Serious, false)).ShouldBe((false, true));
        (plain.MeetsCondition(Aggravation.Defied, true), plain.MeetsCondition(Aggravation.Defied, false)).ShouldBe((true, false));
        (plain with { Found = [Aggravation.Serious] }).MeetsCondition(Aggravation.Serious, false).ShouldBeTrue();
    }

    [Theory]
    [InlineData("2026年3月5日，当事人的废水总排口化学需氧量超标排放", true)]
    [InlineData("废水总排口氨氮超标排放", false)]
    [InlineData("", false)]
    public void Facts_are_alike_when_only_the_day_and_the_name_of_the_party_differ(string facts, bool alike) =>
        OneFine.HasSimilarFacts("2026年4月1日，你单位废水总排口化学需氧量超标排放。", facts).ShouldBe(alike);
}
