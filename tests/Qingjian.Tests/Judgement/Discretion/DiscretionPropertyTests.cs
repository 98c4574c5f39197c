using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Discretion;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>What holds for every shipped table, under every range of the catalogue, whatever is chosen.</summary>
public class DiscretionPropertyTests
{
    private const int Seed = 20260815,
        Rounds = 300;

    private static readonly DiscretionTable General = Law.Book.Discretion("EX-GENERAL-1", Law.Day)!,
        National = Law.Book.Discretion("NR-EIA", Law.Day)!.ForRange(new(100_000, 1_000_000));

    public static TheoryData<string> Tables() => [.. Law.Book.DiscretionTables.Select(table => table.Rule.Id).Distinct()];

    private static DiscretionTable FindNewest(string id) => Law.Book.DiscretionTables.Last(table => table.Rule.Id == id);

    private static DiscretionResult Suggest(DiscretionTable table, Dictionary<string, IReadOnlyList<string>> choices, Adjustment? adjustment = null)
    {
        Discretion.Suggest(table, choices, adjustment).Try(out var result, out var why).ShouldBeTrue(why?.Message);
        return result;
    }

    // Costs and investments to the fen, so that the ends of a range are no whole yuan; a fifth of the factors is unknown.
    private static IEnumerable<(FineRange Range, DiscretionTable Table, Dictionary<string, IReadOnlyList<string>> Choices, Adjustment Adjustment)> Cases(
        string id
    )
    {
        var (random, shipped) = (new Random(Seed), FindNewest(id));
        var causes = Law.Book.Causes(Law.Day).All.Where(cause => cause.FineMax is not null).ToLookup(cause => FineRange.IsCounted(cause.FineBasis));
        for (var round = 0; round < Rounds; round++)
        {
            var some = causes[round % 3 == 0].ToList();
            var cause = some[random.Next(some.Count)];
            var fine = cause.Basis.Tiers[0].Fine!;
            var range = fine.CalculateRange(fine.UnitName() is null ? random.Next(100_000, int.MaxValue) / 100m : random.Next(1, 100))!;
            var choices = shipped
                .Factors.Where(_ => random.Next(5) > 0)
                .ToDictionary(factor => factor.Id, factor => (IReadOnlyList<string>)[factor.Options[random.Next(factor.Options.Count)].Id]);
            yield return (range, shipped.ForRange(range), choices, new((AdjustmentKind)random.Next(4), random.Next(101), "理由"));
        }
    }

    [Theory]
    [MemberData(nameof(Tables))]
    public void No_fine_leaves_the_statutory_range_but_by_mitigation(string id)
    {
        foreach (var (range, table, choices, adjustment) in Cases(id))
        {
            var result = Suggest(table, choices, adjustment);
            result.Base.ShouldBeInRange(range.Min, range.Max!.Value);
            if (adjustment.Kind != AdjustmentKind.Mitigated)
                result.Final.ShouldBeInRange(range.Min, range.Max.Value);
            else
                result.Final.Yuan.ShouldBeInRange(result.NeedsCollectiveDiscussion ? 0 : Math.Floor(range.Min.Yuan / 2), Math.Ceiling(range.Min.Yuan) + 1);
        }
    }

    [Theory]
    [MemberData(nameof(Tables))]
    public void A_graver_grade_never_lowers_the_fine_and_an_unknown_factor_never_raises_it(string id)
    {
        TableTrial.FindFlaw(FindNewest(id)).ShouldBeNull();
        foreach (var (_, table, choices, adjustment) in Cases(id).Take(Rounds / 3))
        foreach (var factor in table.Factors)
        {
            var without = Suggest(table, choices.Where(each => each.Key != factor.Id).ToDictionary(), adjustment).Final.Yuan;
            var fines = factor.Options.Select(option => Suggest(table, new(choices) { [factor.Id] = [option.Id] }, adjustment).Final.Yuan).ToList();
            fines.Prepend(without).ShouldBeInOrder(SortDirection.Ascending, $"{factor.Name} {adjustment}");
        }
    }

    [Theory]
    [InlineData("NR-EXCEED-WATER", KnownFact.Multiple, 0.0999, "超标不足10%")]
    [InlineData("NR-EXCEED-WATER", KnownFact.Multiple, 0.1, "超标10%以上不足50%")]
    [InlineData("NR-EXCEED-WATER", KnownFact.Multiple, 2, "超标200%以上")]
    [InlineData("NR-EVADE-WATER", KnownFact.Multiple, 0.01, "超标不足50%")]
    [InlineData("NR-EXCEED-WATER", KnownFact.WaterFlow, 30000, "1000吨")]
    [InlineData("NR-EXCEED-WATER", KnownFact.PlantFlow, 30000, "废水日排放不足10吨")]
    [InlineData("NR-EXCEED-AIR", KnownFact.GasFlow, 10000, "1万以上不足10万")]
    [InlineData("NR-PERMIT-AIR", KnownFact.Days, 30, "20天以上不足1个月")]
    [InlineData("NR-PERMIT-AIR", KnownFact.Days, 31, "1个月以上")]
    [InlineData("NR-PERMIT-AIR", KnownFact.Permit, 2, "简化管理")]
    [InlineData("NR-EIA", KnownFact.Repeats, 4, "3次以上")]
    public void A_number_of_the_file_falls_under_the_grade_whose_words_name_it(string id, KnownFact fact, double value, string words) =>
        FindNewest(id).Factors.Single(factor => factor.Facts.Contains(fact)).FindGrade(fact, value.ToDecimal())!.Text.ShouldStartWith(words);

    [Theory]
    [InlineData("max(LOW, min(f1 * 0.1 * HIGH, 250000.5))", 250001)]
    [InlineData("LOW + 7 / 2 * 1000 - -F2", 103501)]
    [InlineData("HIGH * 3", 1000000)]
    [InlineData("0", 100000)]
    public void A_formula_counts_in_decimals_and_is_held_to_the_range(string formula, int yuan) =>
        Suggest(National with { Formula = formula }, new() { ["F1"] = ["3"] }).Final.Yuan.ShouldBe(yuan);

    [Theory]
    [InlineData("F9 + 1", "不是因素编号")]
    [InlineData("(LOW + ", "无法识别")]
    [InlineData("LOW / (F1 - 1)", "除以了零")]
    [InlineData("HIGH * HIGH * HIGH * HIGH * HIGH * HIGH", "数值过大")]
    [InlineData("Pow(9, 99)", "0至10的整数")]
    [InlineData("9 ** 99", "0至10的整数")]
    [InlineData("'文字'", "只能用")]
    [InlineData("F1 > 1 ? LOW : HIGH", "只能用")]
    [InlineData("HIGH / F1", "罚款反而减少")]
    public void A_formula_that_is_more_than_arithmetic_or_rewards_the_graver_case_is_a_flaw(string formula, string said) =>
        TableTrial.FindFlaw(National with { Formula = formula }).ShouldNotBeNull().ShouldContain(said);

    [Fact]
    public void Weights_begin_at_nought_and_the_minimum_holds()
    {
        var weights = General.ForRange(new(100_000, 1_000_000)) with { Model = "weight_sum" };
        Suggest(weights, new() { ["F1"] = ["2"] }).Final.Yuan.ShouldBe(100_000);
        Suggest(weights, new() { ["F1"] = ["3"], ["F6"] = ["3"] }).Final.Yuan.ShouldBe(420_000);
    }

    [Theory]
    [InlineData(20000, 200000, 110000, 200000)]
    [InlineData(0, 50000, 25000, 50000)]
    [InlineData(10000, null, 20000, 50000)]
    public void An_interval_gives_its_middle_with_heavier_above_and_lighter_below(int min, int? max, int usual, int heaviest)
    {
        var result = Suggest(Law.Book.Discretion("EX-INTERVAL-1", Law.Day)!.ForRange(new(min, max)), []);
        result.Final.Yuan.ShouldBe(usual);
        (result.Allows(heaviest, AdjustmentKind.Heavier), result.Allows(heaviest + 1, AdjustmentKind.Heavier)).ShouldBe((true, false));
        (result.Allows(usual - 1, AdjustmentKind.Lighter), result.Allows(usual, AdjustmentKind.Lighter)).ShouldBe((true, false));
    }
}
