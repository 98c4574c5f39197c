using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Discretion;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>How far a fine may be adjusted, and which amounts a person may confirm alone (rulings U6 and U11). The statutory range is 100,000 to
/// 1,000,000 yuan; the table allows 20 % of the maximum either way, and mitigation by half of the minimum.</summary>
public sealed class FineBoundsTests
{
    private static readonly DiscretionTable General = Law.Book.Discretion("EX-GENERAL-1", Law.Day)!.ForRange(new(100_000, 1_000_000));

    // The start is 10 %. An option's id is its percent.
    private static DiscretionTable Percents(bool sums = false) =>
        General with
        {
            Factors =
            [
                new(
                    "F1",
                    "情节",
                    "",
                    sums,
                    true,
                    [.. new[] { 0, 10, 30, 70, 85 }.Select(percent => new DiscretionOption($"{percent}", $"{percent}档", percent))]
                ),
            ],
        };

    private static DiscretionTable Bands() =>
        General with
        {
            Model = "bands",
            Factors = [new("F1", "情节", "", false, true, [Row("low", 0, 200_000), Row("middle", 205_000, 395_000), Row("high", 600_000, null)])],
        };

    private static DiscretionOption Row(string id, decimal least, decimal? most) => new(id, id, 0) { Band = new(least, most, id) };

    private static Dictionary<string, IReadOnlyList<string>> Choose(string options) => options == "" ? [] : new() { ["F1"] = options.Split(' ') };

    private static DiscretionResult Suggest(
        DiscretionTable table,
        string options,
        AdjustmentKind kind = AdjustmentKind.None,
        int percent = 0,
        FineCut? cut = null
    )
    {
        Discretion.Suggest(table, Choose(options), new(kind, percent, "理由") { Cut = cut }).Try(out var result, out var why).ShouldBeTrue(why?.Message);
        return result;
    }

    private static string Refuse(DiscretionTable table, Adjustment? adjustment = null)
    {
        Discretion.Suggest(table, Choose("30"), adjustment).Try(out _, out var why).ShouldBeFalse();
        return why.Code;
    }

    private static void ShouldAllow(DiscretionResult result, AdjustmentKind kind, int least, int most) =>
        new[] { least - 1, least, most, most + 1 }.Select(yuan => result.Allows(yuan, kind)).ShouldBe([false, true, true, false]);

    [Theory]
    [InlineData("30", AdjustmentKind.None, 200_000, 600_000)]
    [InlineData("10", AdjustmentKind.Lighter, 100_000, 400_000)]
    [InlineData("85", AdjustmentKind.Heavier, 750_000, 1_000_000)]
    [InlineData("30", AdjustmentKind.Mitigated, 50_000, 600_000)]
    public void A_person_may_move_the_fine_by_a_fifth_of_the_maximum_within_the_range(string option, AdjustmentKind kind, int least, int most) =>
        ShouldAllow(Suggest(Percents(), option, kind), kind, least, most);

    [Theory]
    [InlineData(AdjustmentKind.Heavier, 20, 600_000, false)]
    [InlineData(AdjustmentKind.Heavier, 21, 610_000, true)]
    [InlineData(AdjustmentKind.Lighter, 21, 190_000, true)]
    [InlineData(AdjustmentKind.Mitigated, 51, 49_000, true)]
    [InlineData(AdjustmentKind.Mitigated, 100, 0, true)]
    [InlineData(AdjustmentKind.None, 90, 400_000, false)]
    public void A_suggestion_beyond_the_table_is_not_allowed_without_a_discussion(AdjustmentKind kind, int percent, int yuan, bool discussed)
    {
        foreach (var rounding in new FineRounding?[] { null, new(RoundingWay.Down, 1_000) })
        {
            var result = Suggest(Percents() with { Rounding = rounding }, "30", kind, percent);
            (result.Final.Yuan, result.NeedsCollectiveDiscussion, result.Rulings.Contains("U11")).ShouldBe((yuan, discussed, discussed));
            (result.Allows(yuan, kind), result.Allows(700_000, kind)).ShouldBe((!discussed, false));
            result.Rulings.Contains("U6").ShouldBe(kind is AdjustmentKind.Heavier or AdjustmentKind.Mitigated);
        }
    }

    [Theory]
    [InlineData("30", 30, 280_000, 200_000, 280_000)]
    [InlineData("30", 50, 200_000, 200_000, 280_000)]
    [InlineData("0", 40, 100_000, 100_000, 100_000)]
    public void An_item_of_a_list_takes_thirty_to_fifty_percent_off_the_fine_down_to_the_minimum(string option, int percent, int yuan, int least, int most)
    {
        var result = Suggest(Percents(), option, AdjustmentKind.Lighter, percent, new(30, 50));
        (result.Final.Yuan, result.NeedsCollectiveDiscussion).ShouldBe((yuan, false));
        ShouldAllow(result, AdjustmentKind.Lighter, least, most);
    }

    [Fact]
    public void A_wide_cut_allows_nothing_below_the_minimum() =>
        ShouldAllow(Suggest(Percents(), "10", AdjustmentKind.Lighter, 30, new(30, 80)), AdjustmentKind.Lighter, 100_000, 140_000);

    [Fact]
    public void A_share_outside_its_bounds_and_a_table_without_a_range_are_refused()
    {
        Refuse(Percents(), new(AdjustmentKind.Lighter, 29, "理由") { Cut = new(30, 50) }).ShouldBe("adjustment-percent");
        Refuse(Percents(), new(AdjustmentKind.Lighter, 51, "理由") { Cut = new(30, 50) }).ShouldBe("adjustment-percent");
        Refuse(Percents(), new(AdjustmentKind.Heavier, 101, "理由")).ShouldBe("adjustment-percent");
        Refuse(Percents().ForRange(new(0, null))).ShouldBe("discretion-range");
        Refuse(Percents().ForRange(new(100_000, null))).ShouldBe("discretion-range");
        Refuse(Percents().ForRange(new(2, 1))).ShouldBe("discretion-range");
    }

    [Theory]
    [InlineData(false, "10 30", 40)]
    [InlineData(true, "10 30", 50)]
    [InlineData(true, "30 70", 100)]
    public void Several_grades_of_a_factor_add_up_or_count_by_the_gravest_and_the_sum_stops_at_a_hundred(bool sums, string options, int percent)
    {
        var result = Suggest(Percents(sums), options);
        (result.SumPercent, result.Final.Yuan).ShouldBe((percent, percent * 10_000));
        result.Steps.Single(step => step.Name == "起点").Value.ShouldBe("10%");
        result.Steps.Single(step => step.Name == "合计").Value.ShouldBe($"{percent}%");
        result.Steps.Single(step => step.Name == "按基准算得").InCase.ShouldEndWith($"1,000,000 × {percent}%");
        result.Rulings.ShouldBeEmpty();
    }

    [Fact]
    public void A_table_may_stop_its_sum_below_the_statutory_maximum() => Suggest(Percents() with { CapPercent = 80 }, "85").Final.Yuan.ShouldBe(800_000);

    [Fact]
    public void The_paragraph_names_the_chosen_grade_and_the_rows_say_where_the_law_cut_an_adjustment_short()
    {
        string Describe(string option, AdjustmentKind kind) => Suggest(Percents(), option, kind, 10).Steps[^3].InCase;
        Suggest(Percents(), "30", AdjustmentKind.Heavier, 10).Paragraph.ShouldEndWith("经查，情节为“30档”。按裁量表计算为400,000元，从重后为500,000元。");
        (Describe("30", AdjustmentKind.Heavier), Describe("85", AdjustmentKind.Heavier)).ShouldBe(("加1,000,000 × 10%", "加1,000,000 × 10%，以法定上限为限"));
        (Describe("30", AdjustmentKind.Lighter), Describe("0", AdjustmentKind.Lighter)).ShouldBe(("减1,000,000 × 10%", "减1,000,000 × 10%，以法定下限为限"));
    }

    [Theory]
    [InlineData(AdjustmentKind.None, 550_000, 550_000)]
    [InlineData(AdjustmentKind.Heavier, 550_000, 1_000_000)]
    [InlineData(AdjustmentKind.Lighter, 100_000, 549_999)]
    [InlineData(AdjustmentKind.Mitigated, 50_000, 549_999)]
    public void In_an_interval_heavier_begins_at_the_middle_and_lighter_stays_below_it(AdjustmentKind kind, int least, int most)
    {
        var result = Suggest(General with { Model = "interval", Factors = [] }, "", kind, 40);
        (result.SumPercent, result.NeedsCollectiveDiscussion).ShouldBe((55, false));
        ShouldAllow(result, kind, least, most);
    }

    [Theory]
    [InlineData("middle", AdjustmentKind.None, 300_000, 300_000, 300_000)]
    [InlineData("low middle", AdjustmentKind.Heavier, 395_000, 300_000, 395_000)]
    [InlineData("middle", AdjustmentKind.Lighter, 205_000, 205_000, 299_999)]
    [InlineData("high", AdjustmentKind.Heavier, 1_000_000, 800_000, 1_000_000)]
    [InlineData("low", AdjustmentKind.Lighter, 100_000, 100_000, 100_000)]
    [InlineData("middle", AdjustmentKind.Mitigated, 70_000, 50_000, 299_999)]
    public void A_fine_stays_in_the_gravest_chosen_row_unless_it_is_mitigated(string rows, AdjustmentKind kind, int yuan, int least, int most)
    {
        var result = Suggest(Bands(), rows, kind, 30);
        (result.Final.Yuan, result.Unknown.Count).ShouldBe((yuan, 0));
        result.Band!.Min.Yuan.ShouldBeGreaterThanOrEqualTo(100_000);
        ShouldAllow(result, kind, least, most);
    }

    [Fact]
    public void Rounding_does_not_leave_the_row_but_an_item_of_a_list_may()
    {
        var table = Bands() with { Rounding = new(RoundingWay.Down, 10_000) };
        Suggest(table, "middle", AdjustmentKind.Lighter, 30).Final.Yuan.ShouldBe(205_000);
        Suggest(table, "middle", AdjustmentKind.Lighter, 45, new(30, 50)).Final.Yuan.ShouldBe(160_000);
        Suggest(table, "middle", AdjustmentKind.Mitigated, 25).Final.Yuan.ShouldBe(70_000);
    }

    [Theory]
    [InlineData(1, 3, true)]
    [InlineData(0, 1, true)]
    [InlineData(3, null, true)]
    [InlineData(0, 0, false)]
    [InlineData(2, 4, false)]
    [InlineData(4, null, false)]
    public void A_row_belongs_to_an_article_of_one_to_three_times_when_it_lies_within_that(int least, int? most, bool within) =>
        new FineBand(least, most, "").IsWithin(new() { Min = 1, Max = 3 }).ShouldBe(within);

    [Fact]
    public void Rows_in_times_of_a_cost_become_yuan_and_those_of_another_tier_are_left_out()
    {
        var article = new StatutoryFine
        {
            Min = 3,
            Max = 5,
            Basis = "times_of_disposal_cost",
            Floor = 200_000,
        };
        var table = Bands() with { Factors = [new("F1", "情节", "", false, true, [Row("other", 1, 3), Row("low", 3, 4), Row("high", 4, 5)])] };
        var fitted = table.ForTier(article, 50_000);
        fitted.Factors[0].Options.Select(option => option.Id).ShouldBe(["low", "high"]);
        var result = Suggest(fitted, "low");
        (result.Band, result.Final.Yuan).ShouldBe((new FineRange(600_000, 800_000), 700_000));
        table.ForTier(article with { Min = 6, Max = 9 }, 50_000).Factors.ShouldBe(table.Factors);
        table.ForTier(article, null).ShouldBe(table);
        Percents().ForTier(article, 300_000).Max.Yuan.ShouldBe(1_500_000);
    }

    [Fact]
    public void The_ends_of_a_range_are_rounded_inwards_to_the_fen()
    {
        var table = General.ForRange(new(new(100.001m), new(200.009m)));
        (table.Min.Yuan, table.Max.Yuan).ShouldBe((100.01m, 200m));
    }

    [Theory]
    [InlineData("floor(2.9)", 2)]
    [InlineData("2^10", 1024)]
    public void A_formula_rounds_down_and_raises_up_to_the_tenth_power(string formula, int value)
    {
        FineFormula.Compute(formula, new Dictionary<string, decimal?>(), 0, 0).Try(out var computed, out _).ShouldBeTrue();
        computed.ShouldBe(value);
    }

    [Fact]
    public void Each_grade_is_shown_with_its_fine_and_the_chosen_one_is_marked()
    {
        var steps = Sensitivity.Analyse(Percents(), Choose("30")).ShouldHaveSingleItem().Steps;
        steps.Select(step => step.Yuan.Yuan).ShouldBe([100_000, 200_000, 400_000, 800_000, 950_000]);
        steps.Single(step => step.Chosen).OptionId.ShouldBe("30");
        var options = Percents().Factors[0].Options;
        options.Select(option => option.IsMilderThan(options[1])).ShouldBe([true, false, false, false, false]);
    }

    [Fact]
    public void An_item_without_causes_serves_every_cause_and_classes_are_numbered_from_one()
    {
        var item = new LeniencyItem("i", "事项", [], "", ["A"], []);
        (item.AppliesTo("A"), item.AppliesTo("B"), (item with { Causes = [] }).AppliesTo("B")).ShouldBe((true, false, true));
        (KnownFact.Permit.FindClass("登记管理"), KnownFact.Permit.FindClass("重点管理"), KnownFact.Permit.FindClass(null)).ShouldBe((1, 3, null));
    }

    [Theory]
    [InlineData("超标倍数", KnownFact.Multiple, "50%以下|超过50%", 0.5, 0)]
    [InlineData("超标倍数", KnownFact.Multiple, "50%以下|超过50%", 0.51, 1)]
    [InlineData("日排水量", KnownFact.WaterFlow, "2万吨以下|超过2万吨", 20_000, 0)]
    [InlineData("日排水量", KnownFact.WaterFlow, "2万吨以下|超过2万吨", 20_001, 1)]
    [InlineData("持续时间", KnownFact.Days, "不足1年|1年以上", 365, 1)]
    [InlineData("面积", KnownFact.Area, "不足100平方米|100平方米以上", 100, 1)]
    [InlineData("排放去向", KnownFact.Multiple, "50%以下|超过50%", 0.5, null)]
    [InlineData("污染物类别", KnownFact.FirstClass, "其他污染物|第一类污染物", 0, null)]
    public void The_wording_of_a_grade_keeps_its_ends_in_every_unit(string name, KnownFact fact, string grades, double value, int? chosen)
    {
        var factor = new DiscretionFactor("F1", name, "", false, true, [.. grades.Split('|').Select((text, index) => new DiscretionOption("", text, index))]);
        (factor.FindGrade(fact, value.ToDecimal())?.Percent).ShouldBe(chosen);
    }

    [Fact]
    public void The_rounded_fine_is_allowed_in_place_of_the_middle_of_an_interval()
    {
        var result = Suggest(General with { Model = "interval", Factors = [], Max = 999_000, Rounding = new(RoundingWay.Down, 10_000) }, "");
        (result.Allows(540_000, AdjustmentKind.None), result.Allows(549_500, AdjustmentKind.None)).ShouldBe((true, false));
    }
}
