using Qingjian.Judgement.Patterns;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>When several hits are one, and which hours are a stretch. Times are hours from the first day.</summary>
public sealed class MergeHitsTests
{
    private static PatternHit Hit(int from, int to, decimal score = 0.5m, string code = "P02", string factor = "a") =>
        new(code, factor, Given.First.AddHours(from), Given.First.AddHours(to), score, 0m, score, $"自{from}时");

    [Theory]
    [InlineData(4, 8, 8)]
    [InlineData(6, 8, 8)]
    [InlineData(3, 4, 6)]
    [InlineData(7, 8, null)]
    public void Hits_that_touch_or_overlap_are_one_with_the_higher_score(int from, int to, int? end)
    {
        var (first, second) = (Hit(2, 6), Hit(from, to, 0.9m));
        FindPatterns
            .MergeTouching([second, first])
            .ShouldBe(end is { } last ? [second with { From = first.From, To = Given.First.AddHours(last) }] : [first, second]);
    }

    [Fact]
    public void A_milder_hit_only_prolongs_and_other_checks_and_factors_stay_apart() =>
        FindPatterns
            .MergeTouching([Hit(0, 4, code: "P03"), Hit(0, 4, factor: "b"), Hit(0, 4, 0.9m), Hit(4, 6), Hit(6, 9)])
            .ShouldBe([Hit(0, 9, 0.9m), Hit(0, 4, factor: "b"), Hit(0, 4, code: "P03")]);

    [Theory]
    [InlineData("D04", 3, 4, true)]
    [InlineData("P10", 3, 4, true)]
    [InlineData("D04", 2, 4, false)]
    [InlineData("D04", 3, 5, false)]
    [InlineData("P02", 3, 4, false)]
    public void A_fault_of_the_line_in_three_factors_over_the_same_hours_is_one_hit(string code, int factors, int lastEnd, bool merged)
    {
        PatternHit[] hits = [Hit(0, lastEnd, 0.2m, code), .. Enumerable.Range(1, factors - 1).Select(n => Hit(0, 4, 0.3m * n, code, $"f{n}"))];
        FindPatterns.MergeAcrossFactors(hits).ShouldBe(merged ? [hits[^1] with { Factor = "", Say = "自0时（3个因子）" }] : hits);
    }

    [Fact]
    public void Late_data_are_one_incident_that_is_told_by_the_most_delayed_value()
    {
        var (early, worst) = (Hit(0, 2, 0.2m, "D02"), Hit(5, 7, 0.9m, "D02"));
        FindPatterns.MergeAcrossFactors([worst]).ShouldBe([worst]);
        FindPatterns.MergeAcrossFactors([early, worst]).ShouldBe([worst with { From = early.From, Say = "1个因子的2段缺数事后补传，其中自5时" }]);
        FindPatterns.MergeAcrossFactors([worst, Hit(5, 9, 0.2m, "D02", "b")]).Select(hit => (hit.Factor, hit.To)).ShouldBe([("", Given.First.AddHours(9))]);
        // A gap that two factors share is one gap.
        FindPatterns.MergeAcrossFactors([early, worst, Hit(5, 7, 0.2m, "D02", "b")]).Single().Say.ShouldBe("2个因子的2段缺数事后补传，其中自5时");
    }

    // x is a wanted hour, a dot is another, and a blank is an hour that the series lacks.
    [Theory]
    [InlineData("xx.xxx", 3, "3+3")]
    [InlineData("xx.xxx.", 2, "0+2 3+3")]
    [InlineData("xx xx", 2, "0+2 2+2")]
    [InlineData("xx xx", 3, "")]
    [InlineData("..", 1, "")]
    public void A_stretch_ends_at_another_hour_or_at_a_gap(string hours, int min, string runs)
    {
        var series = hours.Index().Where(hour => hour.Item != ' ').Select(hour => new SeriesHour(Given.First.AddHours(hour.Index), hour.Item == 'x' ? 1 : 0));
        string.Join(' ', FindPatterns.FindRuns([.. series], min, hour => hour.Value == 1).Select(run => $"{run.From}+{run.Count}")).ShouldBe(runs);
    }

    [Fact]
    public void The_median_of_an_even_number_of_values_lies_between_the_middle_two() =>
        (FindPatterns.Median([9m, 1m, 2m]), FindPatterns.Median([9m, 1m, 2m, 5m])).ShouldBe((2m, 3.5m));
}
