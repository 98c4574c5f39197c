using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Judgement.Causes;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

public sealed class BasisTextTests
{
    private static LawCandidate Basis(FineTier tier, string? orders = null) =>
        new("V1", "", "code", null, null, "某条例第1条", "某条例第9条第2款", null, null, "", "", true, true, "text") { Tier = tier, Orders = orders };

    private static LawChoice Choice(FineTier tier, decimal? counted = null) => new(Basis(tier), [], "", "", default) { Counted = counted };

    [Fact]
    public void The_range_is_stated_with_its_tier_its_base_and_its_result()
    {
        BasisText
            .DescribeRange(
                Choice(
                    new()
                    {
                        When = "一般情形",
                        Fine = new() { Min = 100000, Max = 1000000 },
                    }
                )
            )
            .ShouldBe("该行为法定罚款幅度为10万元以上100万元以下。");
        BasisText
            .DescribeRange(
                Choice(
                    new()
                    {
                        When = "情节严重",
                        Fine = new()
                        {
                            Min = 1,
                            Max = 5,
                            Basis = "percent_of_total_investment",
                        },
                    },
                    5600000
                )
            )
            .ShouldBe("该行为适用“情节严重”一档，法定罚款幅度为建设项目总投资额1%以上5%以下；本案建设项目总投资额为5600000元，据此计算为56000元至280000元。");
        BasisText
            .DescribeRange(
                Choice(
                    new()
                    {
                        Fine = new()
                        {
                            Min = 5000,
                            Max = 5000,
                            Basis = "yuan_per",
                            Of = "台",
                        },
                    },
                    3
                )
            )
            .ShouldBe("该行为法定罚款数额为每台5000元；本案共3台，据此计算为15000元。");
        BasisText.DescribeRange(Choice(new())).ShouldBeEmpty();
    }

    [Fact]
    public void A_further_penalty_has_the_words_and_the_article_that_provide_for_it()
    {
        FurtherPenalty[] further =
        [
            new([PenaltyKinds.Stop], Ordered.Shall) { If = Aggravation.Defied, When = "拒不改正（条文用语是责令停工整治）" },
            new([PenaltyKinds.Confiscation], Ordered.Shall) { Article = "某条例第12条" },
        ];
        var one = new Violation(1, "V1", "", "", "", default, default, default, HarmDone.None) { Law = Choice(new() { Further = further }) };
        BasisText
            .DescribeFurtherBasis(one, [PenaltyKinds.Stop, PenaltyKinds.Confiscation])
            .ShouldBe("责令停工整治的依据是《某条例》第九条第二款；没收违法所得的依据是《某条例》第十二条。");
        BasisText.DescribeFurtherBasis(one, [PenaltyKinds.Stop]).ShouldBeEmpty();
    }

    [Fact]
    public void A_ban_says_from_what_and_for_how_long()
    {
        FurtherPenalty[] further =
        [
            new(["禁止从业"], Ordered.Shall) { When = "五年内禁止从事监测业务" },
            new(["禁止从业"], Ordered.Shall) { If = Aggravation.Serious, When = "情节严重的，十年内禁止从事监测业务" },
        ];
        var law = Choice(new() { Further = further });
        var one = new Violation(1, "V1", "", "", "", default, default, default, HarmDone.None) { Law = law };
        BasisText.FormatKind("禁止从业", [one]).ShouldBe("禁止从业（五年内禁止从事监测业务）");
        BasisText.FormatKind("禁止从业", [one with { Law = law with { Found = [Aggravation.Serious] } }]).ShouldContain("十年内");
    }

    [Fact]
    public void An_order_stops_what_its_article_stops_and_threatens_only_what_the_law_allows()
    {
        var basis = Basis(new(), "责令停止建设，并可以责令恢复原状") with { DailyFine = false };
        BasisText.DescribeStopOrders([basis]).ShouldBe("停止建设");
        BasisText.DescribeStopOrders([Basis(new(), "责令限期拆除，逾期不拆除的强制拆除"), null]).ShouldBeNull();
        BasisText.DescribeDefiance([basis]).ShouldBe("拒不改正的，我局将依法处理。");
        var stopping = Basis(new() { Further = [new([PenaltyKinds.Stop], Ordered.Shall)] }) with { DailyFine = false };
        BasisText.DescribeDefiance([stopping]).ShouldBe("拒不改正的，依法可以责令停产整治或者采取其他措施。");
        BasisText.DescribeDefiance([basis, null]).ShouldContain("按日连续处罚");
    }
}
