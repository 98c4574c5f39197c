using Qingjian.Judgement.Patterns;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>The statistics of the models, on numbers that can be worked by hand.</summary>
public sealed class RobustTests
{
    private const double Gap = double.NaN;

    [Fact]
    public void A_quantile_is_the_value_of_its_rank_whatever_the_order_and_the_gaps()
    {
        // 37 and 101 have no common factor, so these are 0 to 100, shuffled.
        double[] values = [Gap, .. Enumerable.Range(0, 101).Select(n => n * 37 % 101.0), Gap];
        for (var rank = 0; rank <= 100; rank++)
            Robust.Quantile(values, rank / 100.0).ShouldBe(rank);
        Robust.CountKnown(values).ShouldBe(101);
        Robust.DistanceQuantile(values, 0.5, centre: 50).ShouldBe(25);
        double.IsNaN(Robust.Median([Gap])).ShouldBeTrue();
    }

    [Theory]
    [InlineData(-5, 3, 2)]
    [InlineData(1, 4, 3)]
    [InlineData(4, 99, 50)]
    public void The_median_of_a_range_stays_within_the_hours_that_exist(int from, int until, double median) =>
        Robust.Median([1, 2, 3, 40, 50], from, until).ShouldBe(median);

    [Fact]
    public void The_mean_before_an_hour_has_both_ends_of_its_window_and_no_gaps()
    {
        double[] values = [2, 4, Gap, Gap, 10, 20];
        Robust.MeansBefore(values, farthest: 2, nearest: 1).ShouldBe([Gap, 2, 3, 4, Gap, 10]);
        Robust.MeansBefore(values, farthest: 1, nearest: 0).ShouldBe([2, 3, 4, Gap, 10, 15]);
    }

    [Fact]
    public void A_correlation_needs_enough_common_hours_in_which_both_move()
    {
        Robust.Correlation([1, 2, 3, Gap], [1, 3, 2, 9], min: 3).ShouldBe(0.5, 1e-12);
        Robust.Correlation([1, 2, 3, Gap], [1, 3, 2, 9], min: 4).ShouldBe(0);
        Robust.Correlation([1, 2, 3], [6, 4, 2]).ShouldBe(-1, 1e-12);
        Robust.Correlation([1, 2, 3], [5, 5, 5]).ShouldBe(0);
    }

    [Fact]
    public void A_regression_learns_from_the_first_hours_and_ignores_a_wild_hour_and_a_repeated_column()
    {
        var (load, swing) = (Enumerable.Range(0, 60).Select(at => (double)at).ToArray(), Enumerable.Range(0, 60).Select(at => at % 3.0).ToArray());
        var target = load.Zip(swing, (x, y) => 2 * x - 3 * y + 5).ToArray();
        (target[7], target[20], target[55]) = (Gap, 500, 0);
        var (slopes, fitted) = Robust.Regress(target, [load, swing, load], trainingEnd: 50);
        slopes.ShouldBe([2, -3, 0, 5], tolerance: 0.05);
        fitted[55].ShouldBe(112, 0.05);
    }

    [Fact]
    public void A_stored_statistic_has_four_decimals_and_is_always_a_number() =>
        (Robust.ToStoredDecimal(1.23456), Robust.ToStoredDecimal(Gap), Robust.ToStoredDecimal(double.NegativeInfinity)).ShouldBe((1.2346m, 0m, -1e15m));
}
