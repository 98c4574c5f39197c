using Qingjian.Judgement.Causes;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>How the catalogue reads citations and facts, and words fines as the articles do.</summary>
public sealed class CauseWordingTests
{
    [Theory]
    [InlineData("水污染防治法第83条第2项", "水污染防治法第83条第2项")]
    [InlineData("生态环境法典第1175条第1款第8项、第2款", "生态环境法典第1175条第1款第8项 生态环境法典第1175条第2款")]
    [InlineData("某法第3条第1款第2项、第4项、第5条； 另一法第10条", "某法第3条第1款第2项 某法第3条第1款第4项 某法第5条 另一法第10条")]
    [InlineData("某法第3条；附则", null)]
    [InlineData("某法第2款", null)]
    [InlineData("第3条", null)]
    public void A_later_place_of_a_citation_keeps_only_the_higher_levels_of_the_earlier_one(string text, string? places) =>
        (Citation.Parse(text) is { } read ? string.Join(' ', read) : null).ShouldBe(places);

    [Theory]
    [InlineData("yuan", null, 200_000, 1_000_000, "20万元以上100万元以下", null)]
    [InlineData("yuan", null, 9_999, 10_000, "9999元以上1万元以下", null)]
    [InlineData("yuan", null, null, 25_000, "2.5万元以下", null)]
    [InlineData("yuan_per", "台", 5_000, 5_000, "每台5000元", "数量（台）")]
    [InlineData("yuan_per_time", null, 5_000, 20_000, "每次5000元以上2万元以下", "次数")]
    [InlineData("times_of", "违法所得", 1, 3, "违法所得1倍以上3倍以下", "违法所得（元）")]
    [InlineData("times_of_disposal_cost", null, 3, null, "所需处置费用3倍以上", "所需处置费用（元）")]
    [InlineData("percent_of_total_investment", null, 1, 5, "建设项目总投资额1%以上5%以下", "建设项目总投资额（元）")]
    public void A_fine_is_worded_by_its_base_and_asks_for_that_base(string basis, string? of, int? min, int? max, string words, string? asked)
    {
        var fine = new StatutoryFine
        {
            Basis = basis,
            Of = of,
            Min = min,
            Max = max,
        };
        (fine.InWords(), fine.GetInputLabel()).ShouldBe((words, asked));
    }

    [Fact]
    public void The_bounds_of_a_fine_are_told_and_hold_at_both_ends()
    {
        var fine = new StatutoryFine
        {
            Basis = "times_of",
            Of = "货值金额",
            Min = 1,
            Max = 3,
            Floor = 10_000,
            Least = 20_000,
            Most = 500_000,
        };
        fine.InWords().ShouldBe("货值金额1倍以上3倍以下（不足1万元的按1万元计算，不低于2万元，不超过50万元）");
        fine.CalculateRange(1).ShouldBe(new FineRange(20_000, 30_000));
        fine.CalculateRange(200_000).ShouldBe(new FineRange(200_000, 500_000));
        (fine with { Max = null }).CalculateRange(200_000).ShouldBe(new FineRange(200_000, 500_000));
        var share = new StatutoryFine
        {
            Basis = "percent_of",
            Of = "直接损失",
            Min = 20,
            Max = 20,
        };
        share.CalculateRange(100.09m).ShouldBe(new FineRange(new Money(20.01m), new Money(20.01m)));
    }

    [Fact]
    public void A_penalty_of_another_body_replaces_only_an_order_of_the_bureau_under_the_same_condition()
    {
        var own = new FurtherPenalty(["责令停产整治"], Ordered.Shall) { If = Aggravation.Defied };
        var other = own with { Kinds = ["责令停产停业", "责令关闭"], By = ImposedBy.Government, Instead = true, When = "拒不改正" };
        other.Replaces(own).ShouldBeTrue();
        FurtherPenalty[] unlike = [own with { If = null }, own with { Kinds = ["警告"] }, own with { By = ImposedBy.Issuer }];
        unlike.Where(other.Replaces).ShouldBeEmpty();
        ((other with { Instead = false }).Replaces(own), (other with { By = null }).Replaces(own)).ShouldBe((false, false));
        (own.InWords(), other.InWords()).ShouldBe(("应当责令停产整治", "拒不改正：或者责令停业、关闭（报政府批准）"));
    }

    [Fact]
    public void An_addition_drops_and_adds_words_and_takes_the_place_of_a_basis_with_its_key()
    {
        CauseBasis old = new("pre_code", "旧法第1条", []),
            code = new("code", "法典第2条", []);
        var (corrected, further) = (old with { Penalty = "旧法第3条" }, code with { Item = "sea" });
        var shipped = new CauseEntry("V003", "超标", "water", [old, code]) { Words = ["超标", "废水"], Told = ["废水", "总磷超标"] };
        var cause = new CauseAddition("V003")
        {
            Words = ["超排", "超标"],
            Told = ["氨氮超标"],
            Dropped = ["废水"],
            Bases = [further, corrected],
        }.ApplyTo(shipped);
        cause.Words.ShouldBe(["超标", "超排"]);
        cause.Told.ShouldBe(["总磷超标", "氨氮超标"]);
        cause.Bases.ShouldBe([corrected, code, further]);
    }

    [Theory]
    [InlineData("总磷超标", "water", "总磷超标 废水")]
    [InlineData("二氧化硫超标", "air", "二氧化硫超标 废气")]
    [InlineData("烟尘超标", "water", "烟尘超标")]
    [InlineData("台账缺失", "waste", "台账缺失")]
    [InlineData("某某污水处理有限公司台账缺失", "", "台账缺失")]
    [InlineData("未发现暗管,台账缺失", "", ",台账缺失")]
    [InlineData("设施正常运行,台账缺失", "", ",台账缺失")]
    [InlineData("设施不正常运行,台账缺失", "", "设施不正常运行,台账缺失")]
    [InlineData("未发现违法行为", "water", "")]
    public void Neither_the_trade_of_a_firm_nor_what_was_in_order_is_searched_for(string facts, string element, string searched) =>
        FactsForSearch.ReduceFacts(facts, element).ShouldBe(searched);

    [Theory]
    [InlineData("废水", "0 1")]
    [InlineData("废水噪声", "2 0 1")]
    [InlineData("cod", "3")]
    [InlineData("噪", "2")]
    [InlineData("水声", "")]
    public void A_rare_word_and_a_short_document_weigh_more_and_single_characters_alone_find_nothing(string text, string found)
    {
        var documents = "废水 废水直排外环境 噪声 COD超标".Split(' ');
        var index = new WordIndex<int>(documents.Select((words, at) => (at, Enumerable.Repeat(words, 1))));
        string.Join(' ', index.ScoreDocuments(text).OrderByDescending(score => score.Value).Select(score => score.Key)).ShouldBe(found);
    }
}
