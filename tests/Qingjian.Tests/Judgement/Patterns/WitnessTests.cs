using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Judgement.QuietOutlet;

namespace Qingjian.Tests.Judgement;

/// <summary>What lies beside a curve decides whether its hits make a clue.</summary>
public class WitnessTests
{
    private const string Carbon = "a21005",
        Nitrogen = "a21002",
        Oxygen = "a19001",
        Gas = "a00000";

    private static readonly PatternRule Rule = Given.Newest,
        Earlier = Law.Book.PatternsOn(new DateOnly(2026, 12, 31))!;

    // The quiet outlet as a stack with these factors: CO of 35, NOx of 4, oxygen of 7.3 and a flow of 50.
    private static FactorSeries[] Stack(params string[] factors)
    {
        var names = new Dictionary<string, string>
        {
            [Cod] = Carbon,
            [Ammonia] = Nitrogen,
            [Ph] = Oxygen,
            [Flow] = Gas,
        };
        return
        [
            .. Over(6)
                .Select(series => series with { Factor = names.GetValueOrDefault(series.Factor, ""), Medium = Medium.Air })
                .Where(series => factors.Contains(series.Factor)),
        ];
    }

    private static FactorSeries[] Stopped(FactorSeries[] stack) => stack.With(Carbon, (_, _) => 0).With(Nitrogen, (_, _) => 0);

    private static bool IsClue(FactorSeries[] outlet, PatternRule rule) => outlet.Scored(rule).Any(matter => matter.IsClue(rule));

    [Theory]
    [InlineData(Carbon, Nitrogen)]
    [InlineData(Carbon, Nitrogen, Gas)]
    [InlineData(Carbon, Nitrogen, Oxygen)]
    [InlineData(Carbon, Nitrogen, Oxygen, Gas)]
    public void A_standstill_that_nobody_marked_is_a_question_and_no_clue(params string[] factors)
    {
        var stack = Stopped(Stack(factors)).With(Gas, (_, value) => value / 25).With(Oxygen, (hour, _) => 20.7 + (hour % 3 / 10.0));
        (IsClue(stack, Earlier), IsClue(stack, Rule)).ShouldBe((true, false));
        stack.Scored(Rule)[0].Reasons[^1].ShouldBe("像是没有标记的停产，先向企业核实，不自动转为线索");
    }

    [Fact]
    public void A_trickle_of_water_is_a_standstill()
    {
        var outlet = Over(6).With(Flow, (_, _) => 0.5).With(Cod, (_, _) => 35.2);
        (IsClue(outlet, Earlier), IsClue(outlet, Rule)).ShouldBe((true, false));
    }

    [Fact]
    public void Air_at_the_probe_of_a_stack_under_load_is_a_clue() =>
        IsClue(Stopped(Stack(Carbon, Nitrogen, Oxygen, Gas)).With(Oxygen, (_, _) => 20.8), Rule).ShouldBeTrue();

    [Fact]
    public void A_flow_of_nothing_above_a_fire_is_no_standstill() =>
        IsClue(Stopped(Stack(Carbon, Nitrogen, Oxygen, Gas)).With(Gas, (_, _) => 0), Rule).ShouldBeTrue();

    [Fact]
    public void A_fall_of_carbon_monoxide_alone_is_a_question()
    {
        var stack = Stack(Carbon, Nitrogen, Oxygen).With(Carbon, (_, value) => value / 2);
        (IsClue(stack, Earlier), IsClue(stack, Rule)).ShouldBe((true, false));
        stack.Scored(Rule)[0].Reasons[^1].ShouldContain("没有旁证");
    }

    [Theory]
    [InlineData("oxygen")]
    [InlineData("another factor")]
    [InlineData("load")]
    [InlineData("power")]
    public void With_a_second_witness_it_is_a_clue(string witness)
    {
        var stack = Stack(Carbon, Nitrogen, Oxygen, witness == "load" ? Gas : Carbon).With(Carbon, (_, value) => value / 2);
        SeriesHour Powered(SeriesHour hour) => hour with { Power = hour.Start < Onset ? 100 : 70 };
        stack = witness switch
        {
            "oxygen" => stack.Always(Oxygen, (hour, value) => value + 2 * Math.Sin(hour / 2.0) + (hour < 0 ? 0 : 1.5)),
            "another factor" => stack.With(Nitrogen, (_, value) => 0.7 * value),
            "power" => Array.ConvertAll(stack, series => series with { Hours = [.. series.Hours.Select(Powered)] }),
            _ => stack,
        };
        stack.Hits().Where(hit => hit is { Code: "P35", Factor: Carbon }).ShouldHaveSingleItem().Doubt.ShouldBeNull();
        IsClue(stack, Rule).ShouldBeTrue();
    }

    [Theory]
    [InlineData(2, null)]
    [InlineData(3, HitDoubt.NoWitness)]
    public void Any_factor_that_has_often_lain_as_low_needs_a_witness(int times, HitDoubt? doubt) =>
        Stack(Nitrogen)
            .Always(Nitrogen, (hour, value) => hour >= 0 ? value / 2
                : -hour / 24 is var day && day % 10 == 9 && day < 10 * times ? 0.4 * value
                : value)
            .Hits()
            .Where(hit => hit.Code == "P35")
            .ShouldHaveSingleItem()
            .Doubt.ShouldBe(doubt);

    [Fact]
    public void A_hit_in_doubt_does_not_hold_back_the_clue_of_another_factor()
    {
        var fall = new PatternHit("P35", Nitrogen, Onset, Onset.AddDays(3), 9m, 4.5m, 0.9m, "") { Falls = true };
        var matter = ScoreMatters
            .Of([fall, fall with { Factor = Carbon, Score = 1m, Doubt = HitDoubt.NoWitness }], Onset.AddDays(4), Rule)
            .ShouldHaveSingleItem();
        (matter.IsClue(Rule), matter.Score).ShouldBe((true, 0.72m));
    }
}
