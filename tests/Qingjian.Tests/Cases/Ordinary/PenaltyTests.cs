using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>What follows from a penalty alone: its kinds, its period, a hearing, and the reasons that it needs.</summary>
public sealed class PenaltyTests
{
    private static Penalty Of(int? fine, params string[] kinds) => new(kinds.Contains("警告"), Money.Of(fine), [.. kinds.Except(["警告"])]);

    [Theory]
    [InlineData(null, "警告", "warning")]
    [InlineData(100, "警告", "fine")]
    [InlineData(100, "没收违法所得", "gains")]
    [InlineData(100, "责令停产整治 没收违法所得", "stopped")]
    [InlineData(null, "责令限期拆除", "other")]
    public void Statistics_count_a_penalty_under_its_heaviest_kind(int? fine, string kinds, string column) =>
        HeaviestKind.Of(Of(fine, kinds.Split(' '))).Key.ShouldBe(column);

    [Fact]
    public void A_warning_is_a_penalty_and_comes_first_among_the_kinds()
    {
        new[] { Of(null), Of(null, "警告"), Of(1), Of(null, "通报批评") }.Select(penalty => penalty.IsNone()).ShouldBe([true, false, false, false]);
        Of(1, "通报批评", "警告").ListKinds().ShouldBe(["警告", "通报批评"]);
        Of(1, "通报批评").ListKinds().ShouldBe(["通报批评"]);
        PenaltyKinds.FindUnknownKind(["通报批评", "拘役"]).ShouldBe("拘役");
        new[] { "暂扣许可证件", "吊销许可证件", "降低资质等级" }.Select(PenaltyKinds.TakesLicence).ShouldBe([true, true, false]);
    }

    [Fact]
    public void Each_violation_has_its_own_share_of_the_fine_or_its_pardon()
    {
        (Of(300).FineFor(1), Of(300).FineFor(2)).ShouldBe((300, null));
        var several = Of(300) with { Parts = [new(100, null), new(null, "轻微"), new(200, null)] };
        Enumerable.Range(1, 3).Select(number => (several.FineFor(number), several.PardonOf(number))).ShouldBe([(100, null), (null, "轻微"), (200, null)]);
        (several.FineWord(), (several with { Parts = [new(300, null), new(null, "轻微")] }).FineWord()).ShouldBe(("各项罚款合计", "罚款"));
    }

    [Theory]
    [InlineData(true, 5_000, true)]
    [InlineData(true, 4_999, false)]
    [InlineData(false, 199_999, false)]
    [InlineData(false, 200_000, true)]
    public void A_person_has_a_hearing_from_a_lower_fine_than_an_organisation(bool person, int fine, bool heavy) =>
        (new ThresholdForCase(5_000, 200_000, true, "办法").ExplainHeavy(person ? PartyKind.Person : PartyKind.Organisation, Of(fine)) is not null).ShouldBe(
            heavy
        );

    [Theory]
    [InlineData("十五日", 15)]
    [InlineData("3个月", 90)]
    [InlineData("半年", 180)]
    [InlineData("两年", 720)]
    [InlineData("若干年", null)]
    public void Periods_are_compared_in_months_of_thirty_days(string period, int? days)
    {
        PenaltyTerms.MeasurePeriod(period).ShouldBe(days);
        PenaltyTerms.MeasurePeriod("终身").ShouldNotBeNull().ShouldBeGreaterThan(days ?? 0);
    }

    [Fact]
    public void A_decision_says_how_each_penalty_without_money_is_performed()
    {
        var told = PenaltyTerms.DescribePerformance(Of(100, "通报批评", "没收非法财物", "限制从业")).ToList();
        told.Count.ShouldBe(2);
        told[0].ShouldContain("15日内交至我局");
        told[1].ShouldStartWith("限制从业自");
    }

    // The article fines from 100,000 to 1,000,000 yuan, so its top tenth begins at 910,000.
    [Theory]
    [InlineData(909_999, "情节较重", false)]
    [InlineData(910_000, "情节较重", true)]
    [InlineData(1_000_000, "持续三个月", true)]
    [InlineData(1_000_000, "持续三个月，拒不改正", false)]
    [InlineData(1_000_000, null, false)]
    public void A_fine_at_the_top_of_its_range_needs_two_circumstances_of_article_41(int fine, string? reason, bool refused)
    {
        var candidates = new CaseLaw(Law.Book).ListCandidates("V003", Law.Day, Law.Day);
        var law = new LawChoice(candidates.Single(each => each.Key == "V003/pre_code"), candidates, "", "", default);
        (HighestFine.Reasoned.CheckNow((law, fine, reason)) is not null).ShouldBe(refused);
    }
}
