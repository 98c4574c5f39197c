using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>排污许可管理条例 art 34 orders a fine of 200,000 to 1,000,000 yuan. In a serious case the permit is revoked, and the government approves the
/// closing.</summary>
public sealed class OrderedPenaltyTests
{
    private const string Revocation = "吊销许可证件",
        Closing = "报请人民政府批准责令停业、关闭";

    private static readonly CaseLaw Laws = new(Law.Book);
    private static readonly DateOnly Day = new(2026, 7, 1);
    private static readonly Penalty Fine = new(Warning: false, 200_000, []);

    private static Case Build(bool serious = false, CaseState state = CaseState.Investigating, string facts = "")
    {
        var (caseFile, candidates) = (CaseStateMachineTests.In(state), Laws.ListCandidates("V002", Day, Day));
        (caseFile.CauseCode, caseFile.Facts, caseFile.ActFrom, caseFile.ActTo) = ("V002", facts, Day, Day);
        caseFile.Law = new(candidates.Single(each => each.Key == "V002/regulation"), candidates, "", "", default)
        {
            Found = serious ? [Aggravation.Serious] : [],
        };
        return caseFile;
    }

    private static string Owed(Case caseFile, Penalty penalty) =>
        string.Join(' ', new Mandates([], Laws).ListOwed(caseFile, penalty, [], Day).Select(each => each.Step));

    [Theory]
    [InlineData(false, 200_000, "警告", "", "")]
    [InlineData(false, null, "警告", "", "罚款")]
    [InlineData(true, 200_000, "警告", "", Revocation)]
    [InlineData(true, 200_000, Revocation, "", "")]
    [InlineData(true, null, "警告", "", $"{Revocation} 罚款")]
    [InlineData(false, 200_000, "警告", "违法所得3万元", "没收违法所得")]
    [InlineData(false, 200_000, "没收违法所得", "违法所得3万元", "")]
    public void A_penalty_lacks_what_the_article_orders_under_the_conditions_that_were_found(bool serious, int? fine, string kind, string facts, string owed) =>
        Owed(Build(serious, facts: facts), new(Warning: false, Money.Of(fine), [kind])).ShouldBe(owed);

    [Fact]
    public void Nothing_is_owed_without_a_penalty_after_the_end_or_where_a_reason_was_given_for_that_article()
    {
        Owed(Build(serious: true), Fine with { Fine = null }).ShouldBe("");
        foreach (var state in new[] { CaseState.Terminated, CaseState.Transferred, CaseState.Revoked })
            Owed(Build(serious: true, state), Fine).ShouldBe("");
        var caseFile = Build(serious: true);
        var reason = new Forgone(
            Revocation,
            OrderedPenalties.ListMissing(Laws, caseFile, Fine, fineBarred: false, Day).Single().Article,
            "已注销",
            "秦雪峰",
            Day
        );
        caseFile.Forgone = [reason with { Article = "另一条" }];
        Owed(caseFile, Fine).ShouldBe(Revocation);
        caseFile.Forgone.Add(reason);
        Owed(caseFile, Fine).ShouldBe("");
        OrderedPenalties.ListExcused(Laws, caseFile, Fine, Day).ShouldBe([reason]);
    }

    [Fact]
    public void No_fine_is_owed_after_that_of_a_court()
    {
        var caseFile = Build();
        caseFile.FinedByCourt = true;
        Owed(caseFile, new(Warning: true, null, [])).ShouldBe("");
    }

    [Fact]
    public void The_closing_goes_to_the_government_in_a_serious_case_unless_it_is_imposed_or_forgone()
    {
        var serious = Build(serious: true);
        var referred = Referred(serious, Fine).ShouldNotBeNull().ShouldHaveSingleItem();
        referred.Step.ShouldBe(Closing);
        Referred(Build(), Fine).ShouldBeNull();
        Referred(serious, Fine with { Other = ["责令关闭"] }).ShouldBeNull();
        Referred(serious, Fine with { Fine = null }).ShouldBeNull();
        serious.Forgone = [new(Closing, referred.Article, "已自行关闭", "秦雪峰", Day)];
        Referred(serious, Fine).ShouldBeNull();

        static IReadOnlyList<ReferredPenalty>? Referred(Case caseFile, Penalty penalty) => OrderedPenalties.WithReferred(Laws, caseFile, penalty, Day).Referred;
    }

    // 行政处罚法 art 29. The act of the case is on day 0.
    [Theory]
    [InlineData("V003", 1_000_001, 0, 0, true)]
    [InlineData("V003", 1_000_000, 0, 0, false)]
    [InlineData("V002", 1_000_001, 0, 0, false)]
    [InlineData("V003", 1_000_001, 1, 5, false)]
    [InlineData("V003", 1_000_001, -5, -1, false)]
    public void A_reason_is_told_only_for_another_cause_of_the_same_days_with_a_higher_fine(string code, int maxFine, int from, int to, bool told)
    {
        var caseFile = Build();
        caseFile.Filing = caseFile.Filing with
        {
            SetAside = [new(code, "另一案由", "某法第1条", maxFine, Day.AddDays(from), Day.AddDays(to)) { Reason = "不成立" }],
        };
        HigherFine.DescribeReasons(caseFile, Fine).Any().ShouldBe(told);
        HigherFine.DescribeReasons(caseFile, new(Warning: true, null, [])).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("V002", "water", "V003")]
    [InlineData("V002", "air", "V004")]
    [InlineData("V002", null, "V003 V004")]
    [InlineData("V003", "water", "V002")]
    [InlineData("V004", "air", "V002")]
    [InlineData("V005", "water", "")]
    public void An_exceedance_may_fall_under_the_permit_or_the_standard_of_its_element(string code, string? element, string rivals)
    {
        var caseFile = Build();
        var candidates = Laws.ListRivalCandidates(caseFile, caseFile.Violations()[0] with { CauseCode = code }, element, new(2026, 9, 15));
        string.Join(' ', candidates.Select(each => each.Code).Distinct()).ShouldBe(rivals);
        candidates.Select(each => each.Tier?.Id).ShouldNotContain("noise");
    }

    [Theory]
    [InlineData("通报批评", 30, null, null)]
    [InlineData("没收非法财物", null, null, 15)]
    [InlineData(Revocation, 30, null, 30)]
    [InlineData("暂扣许可证件", null, "六个月", 15)]
    [InlineData("责令停产停业", 30, "六个月", null)]
    [InlineData("责令限期拆除", 30, null, 30)]
    [InlineData("责令限期拆除", null, null, null)]
    public void A_penalty_keeps_the_typed_period_and_days_only_where_its_kind_has_them(string kind, int? typedDays, string? period, int? days)
    {
        var penalty = PenaltyTerms.WithTerms(Build(), Fine with { Other = [kind] }, "六个月", typedDays);
        (penalty.Period, penalty.WithinDays).ShouldBe((period, days));
    }
}
