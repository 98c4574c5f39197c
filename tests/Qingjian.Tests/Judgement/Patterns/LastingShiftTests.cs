using Qingjian.Judgement.Patterns;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Judgement.QuietOutlet;

namespace Qingjian.Tests.Judgement;

/// <summary>What a hit of P35 says of a shift that was put into a quiet outlet.</summary>
public sealed class LastingShiftTests
{
    private static readonly FactorSeries[] Quiet = Over(3);

    // Only the third day is judged. The hit of the first would begin before the shift, because no window is shorter than two days.
    private static PatternHit? Latest(string factor, Func<int, double, double> change) =>
        FindPatterns.FindHits(Quiet.With(factor, change), Onset.AddDays(2), Given.Newest).SingleOrDefault(hit => hit.Code == "P35" && hit.Factor == factor);

    [Fact]
    public void A_fall_has_its_beginning_and_the_level_to_which_it_fell()
    {
        var hit = Latest(Cod, (_, value) => 0.6 * value).ShouldNotBeNull();
        hit.FellTo.ShouldNotBeNull().ShouldBe(0.6m * 35, tolerance: 1m);
        hit.Falls.ShouldBe(true);
        hit.From.ShouldBe(Onset, TimeSpan.FromHours(2));
        hit.To.ShouldBe(Onset.AddDays(3));
        hit.Statistic.ShouldBeGreaterThan(hit.Threshold);
        hit.Say.ShouldContain("总体偏低");
    }

    [Fact]
    public void A_rise_is_a_hit_only_of_pH_and_has_no_level_to_which_it_fell()
    {
        Latest(Cod, (_, value) => 1.6 * value).ShouldBeNull();
        var hit = Latest(Ph, (_, value) => value + 0.8).ShouldNotBeNull();
        hit.FellTo.ShouldBeNull();
        hit.Say.ShouldContain("总体偏高");
    }
}
