using Qingjian.Judgement.Patterns;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Judgement.ModelExamples;

namespace Qingjian.Tests.Judgement;

/// <summary>What holds for all learned models; each one's examples stand in <see cref="ModelExamples"/>.</summary>
public class LearnedTests
{
    private static IReadOnlyList<PatternHit> Hits(IEnumerable<FactorSeries> plant, DateTime from) =>
        [.. FindPatterns.FindHits([.. plant], from, Given.Newest).Where(hit => hit.Code[0] == 'P')];

    [Fact]
    public void An_honest_plant_is_not_hit_on_any_day() => Hits(Plant(AsItIs), Given.First).ShouldBeEmpty();

    [Fact]
    public void Only_the_factor_that_moved_is_named_in_any_order_of_factors()
    {
        var plant = Plant(Times(0.6, Today + 2, 24));
        Hits(plant, Judged).Select(hit => hit.Factor).Distinct().ShouldBe(["a21002"]);
        Hits(plant.Reverse(), Judged).ShouldBe(Hits(plant, Judged));
    }

    [Fact]
    public void A_later_look_finds_what_the_night_found()
    {
        var plant = Plant(Times(2, Today - 60, 1));
        var night = Hits(plant.Select(series => series with { Hours = [.. series.Hours.Take(Today - 48)] }), Judged.AddDays(-3));
        night.Single(hit => hit.Code == "P29").ShouldBe(Hits(plant, Judged.AddDays(-9)).Single(hit => hit.Code == "P29"));
    }

    [Fact]
    public void Days_before_the_models_are_checked_without_them() =>
        FindPatterns.FindHits(Plant(Times(0.6, Today + 2, 24)), Judged, Given.Checks).ShouldNotContain(hit => hit.Code[0] == 'P');

    [Fact]
    public void The_band_holds_the_honest_hours_and_not_the_leap()
    {
        var plant = Plant(Times(2, Today + 9, 1));
        var lines = Pictures.Draw(Hits(plant, Judged).Single(hit => hit.Code == "P29"), plant, Given.Newest)!.Lines;
        var outside = lines[0].Points.Zip(lines[1].Points).Where(pair => pair.First.Value < pair.Second.Low || pair.First.Value > pair.Second.High).ToList();
        outside.Select(pair => pair.First.At).ShouldContain(Judged.AddHours(9));
        outside.Count.ShouldBeLessThan(4);
    }

    [Fact]
    public void The_lows_of_a_sunken_day_lie_below_the_line_that_is_drawn()
    {
        var plant = Plant(Times(0.5, Today, 24));
        var lines = Pictures.Draw(Hits(plant, Judged).Single(hit => hit.Code == "P32"), plant, Given.Newest)!.Lines;
        var below = lines[0].Points.Zip(lines[2].Points).Where(pair => pair.First.Value < pair.Second.Value).ToList();
        below.Count.ShouldBeGreaterThan(2);
        below.ShouldAllBe(pair => pair.First.At >= Judged);
    }

    [Fact]
    public void A_change_point_is_drawn_beside_the_course_that_named_factors_give()
    {
        var plant = Plant(Times(0.6, Today + 2, 24));
        var picture = Pictures.Draw(Hits(plant, Judged).Single(hit => hit.Code == "P31"), plant, Given.Newest)!;
        decimal? Mean(PictureLine line) => line.Points.Where(point => point.At >= Judged.AddHours(2)).Average(point => point.Value);
        (Mean(picture.Lines[0]) / Mean(picture.Lines[^1])).ShouldNotBeNull().ShouldBeInRange(0.5m, 0.7m);
        picture.Peers.ShouldNotBeEmpty();
        picture.Peers.ShouldNotContain("a21002");
    }

    [Fact]
    public void A_smooth_stretch_is_drawn_behind_four_usual_days()
    {
        var plant = Plant((n, value) => n < Today + 2 ? value : 100 + 0.1 * (n - Today));
        var hit = Hits(plant, Judged).Single(each => each.Code == "P33");
        Pictures.Draw(hit, plant, Given.Newest)!.Lines.ShouldHaveSingleItem().Points[0].At.ShouldBe(hit.From.AddDays(-4));
    }

    [Theory]
    [InlineData(double.NaN, 0)]
    [InlineData(0, 0)]
    [InlineData(7, 0)]
    [InlineData(-40, 1)]
    [InlineData(0, 1e12)]
    public void Empty_still_negative_and_huge_factors_are_judged_and_drawn(double offset, double scale)
    {
        var plant = Plant((n, value) => offset + scale * Times(0.3, Today + 9, 9)(n, value));
        foreach (var hit in Hits(plant, Judged.AddDays(-1)))
            Should.NotThrow(() => Pictures.Draw(hit, plant, Given.Newest));
    }
}
