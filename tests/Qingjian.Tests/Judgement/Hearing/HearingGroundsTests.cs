using Qingjian.Judgement.Hearing;
using Qingjian.Judgement.Rules;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>生态环境行政处罚办法 arts 46 and 89, ruling U7.</summary>
public sealed class HearingGroundsTests
{
    [Theory]
    [InlineData("警告", 199_999, 199_999, true, false, false)]
    [InlineData("警告", 200_000, null, true, true, true)]
    [InlineData("警告", 200_000, null, false, false, false)]
    [InlineData("警告", 200_001, null, false, true, true)]
    [InlineData("没收违法所得", null, 199_999, true, false, false)]
    [InlineData("没收违法所得", null, 200_000, true, true, true)]
    [InlineData("没收违法所得", null, null, true, true, false)]
    [InlineData("通报批评", null, null, true, true, false)]
    [InlineData("吊销许可证件", null, 1, true, true, true)]
    public void A_fine_and_a_confiscation_are_each_held_against_the_threshold(string kind, int? fine, int? gains, bool inclusive, bool offered, bool certain)
    {
        var grounds = HearingGrounds.Find([kind], Money.Of(fine), Money.Of(gains), 200_000, inclusive);
        (grounds.Exist, grounds.AreCertain).ShouldBe((offered, certain));
    }

    [Fact]
    public void The_nearest_area_sets_the_threshold_and_the_figure_counts_unless_that_area_says_otherwise()
    {
        var country = new HearingArea("", 5_000, 200_000, null, "", Trust.Text);
        var thresholds = new HearingThresholds(
            Law.Book.Rules[0],
            [country with { Division = "61", Inclusive = false }, country, country with { Division = "6110" }]
        );
        new[] { "611002", "610100", "440100" }
            .Select(thresholds.FindArea)
            .Select(area => (area.Division, area.IncludesFigure(Law.Book, Law.Day)))
            .ShouldBe([("6110", true), ("61", false), ("", true)]);
    }
}
