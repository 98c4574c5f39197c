using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Judgement.QuietOutlet;

namespace Qingjian.Tests.Judgement;

/// <summary>What becomes a clue, beside what the version without causes made of the same hours.</summary>
public class ScoreMattersTests
{
    private static readonly PatternRule Rule = Given.Newest,
        Earlier = Law.Book.PatternsOn(new DateOnly(2026, 12, 26))!;

    private static PatternHit Hit(int day, int hours = 8, string code = "P30") =>
        new(code, Cod, Onset.AddDays(day), Onset.AddDays(day).AddHours(hours), 9m, 4.5m, 1m, "") { Falls = true };

    private static ScoredMatter Matter(params PatternHit[] hits) => ScoreMatters.Of(hits, Onset.AddDays(6), Rule).ShouldHaveSingleItem();

    [Fact]
    public void A_quiet_outlet_has_no_matter() => Over(6).Scored(Rule).ShouldBeEmpty();

    [Fact]
    public void Six_days_of_dilution_become_a_clue() => BecomesAClueOnlyNow(Over(6).With(Cod, (_, value) => 0.7 * value));

    [Fact]
    public void Six_nights_of_dilution_become_a_clue() => BecomesAClueOnlyNow(Over(7).With(Cod, HalvedAtNight, from: 12));

    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    public void Clean_nights_after_a_dilution_do_not_prolong_it(int nights) =>
        Over(nights + 3)
            .With(Cod, (hour, value) => hour < 24 * nights + 12 ? HalvedAtNight(hour, value) : value, from: 12)
            .Hits()
            .Where(hit => hit.Code == "P36")
            .Max(hit => hit.To.Date)
            .ShouldBe(Onset.AddDays(nights).Date);

    private static void BecomesAClueOnlyNow(FactorSeries[] outlet)
    {
        var matter = outlet.Scored(Rule)[0];
        (matter.Cause.Code, matter.IsClue(Rule)).ShouldBe(("level", true));
        matter.Reasons.ShouldContain("数值偏低");
        var then = outlet.Scored(Earlier).ShouldHaveSingleItem();
        (then.Score, then.IsClue(Earlier)).ShouldBe((Math.Round(Earlier.CombineHits(then.Hits), 4), false));
    }

    [Theory]
    [InlineData(13, false)]
    [InlineData(72, true)]
    public void A_standstill_is_a_question_of_maintenance_until_it_lasts_for_days(int hours, bool clue)
    {
        var outlet = Over(4).With(Cod, (n, value) => n < hours ? 35.2 : value);
        outlet.Scored(Rule)[0].Cause.Kind.ShouldBe(AnomalyKind.Maintenance);
        outlet.Scored(Rule).Any(matter => matter.IsClue(Rule)).ShouldBe(clue);
        outlet.Scored(Earlier)[0].IsClue(Earlier).ShouldBeTrue();
    }

    [Fact]
    public void A_pH_that_often_stands_for_days_is_no_clue() =>
        Over(4).Always(Ph, (n, _) => (n + 2400) / 96 % 2 == 0 ? 7.3 : 7.4).Scored(Rule).ShouldHaveSingleItem().IsClue(Rule).ShouldBeFalse();

    [Fact]
    public void Recurrence_duration_a_fall_and_nearness_raise_the_score_and_are_said()
    {
        var once = Matter(Hit(0)).Score;
        once.ShouldBe(Rule.Patterns["P30"].Weight);
        Matter(Hit(0) with { Falls = false }).Score.ShouldBeLessThan(once);
        (ScoredMatter, string)[] graver =
        [
            (Matter(Hit(0), Hit(2)), "反复出现2次，累计16小时"),
            (Matter(Hit(0, 72)), "持续3天"),
            (Matter(Hit(-4, 240)), "近7天内持续7天"),
            (Matter(Hit(0) with { Nearness = 0.95m }), "此前的高值已达限值的95%"),
        ];
        foreach (var (matter, reason) in graver)
        {
            matter.Score.ShouldBeGreaterThan(once);
            matter.Reasons.ShouldContain(reason);
        }
    }

    [Fact]
    public void Neither_the_cutting_of_hits_nor_old_ones_nor_other_factors_change_the_score() =>
        Matter(Hit(0, 24), Hit(1, 24), Hit(-9), Hit(4) with { Factor = Ammonia }).Score.ShouldBe(Matter(Hit(0, 48)).Score);

    [Fact]
    public void A_hit_tells_how_near_the_limit_the_values_were_before_it() =>
        Over(3).With(Cod, (_, value) => value / 2).Hits().Single(hit => hit.Code == "P35").Nearness.ShouldNotBeNull().ShouldBeInRange(0.38m, 0.42m);

    [Fact]
    public void Nothing_is_expected_of_a_factor_while_another_lies_outside_what_was_learnt()
    {
        var quiet = Over(2);
        var outlet = quiet.Always(Cod, (n, value) => (n < 0 ? 1 : 0.5) * value * quiet.ValueOf(Temperature, n) / 12).With(Temperature, (_, value) => 3 * value);
        outlet.Hits(Earlier).ShouldContain(hit => hit.Code == "P30");
        outlet.Hits().ShouldNotContain(hit => hit.Code == "P30");
    }

    [Fact]
    public void The_earlier_version_still_judges_pH_by_shares() => Over(3).With(Ph, (_, value) => value - 0.6).Hits(Earlier).ShouldBeEmpty();

    [Fact]
    public void Every_check_has_one_cause() => Rule.Scoring!.Causes.SelectMany(cause => cause.Checks).ShouldBe(Rule.Patterns.Keys, ignoreOrder: true);

    [Fact]
    public void A_greater_budget_lowers_the_threshold_and_one_between_two_rows_takes_the_stricter()
    {
        var thresholds = Rule.Scoring!.Budgets.Select(row => Rule.WithBudget(row.Groundless).ClueFrom).ToList();
        thresholds.ShouldBe(thresholds.Distinct().OrderDescending());
        Rule.WithBudget(Rule.Scoring.DefaultBudget + 0.5m).ClueFrom.ShouldBe(Rule.ClueFrom);
        Rule.WithBudget(0).ClueFrom.ShouldBe(thresholds[0]);
        Earlier.WithBudget(20).ClueFrom.ShouldBe(Earlier.ClueFrom);
    }

    [Fact]
    public void The_replay_raises_a_clue_on_the_day_on_which_a_growing_finding_earned_it()
    {
        var start = BeijingTime.InstantOf(Onset);
        var grown = new PastHit("P02", 1m, start.AddDays(1), start.AddDays(5), null) { From = start, Factor = Cod };
        var clue = new ClueReplay([grown], [], start, start.AddDays(9), Rule.ScoreDays).BuildReplay(Rule)(Rule.ClueFrom).ShouldHaveSingleItem();
        (clue.At, clue.Score).ShouldBe((start.AddDays(3), Matter(Hit(0, 72, "P02")).Score));
    }
}
