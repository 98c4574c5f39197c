using Qingjian.Judgement.Causes;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>行政处罚法 art 37 on one made-up article, whose old version fines from 100 to 500 yuan.</summary>
public sealed class LighterLawTests
{
    private static readonly DateOnly LastDay = new(2026, 8, 14);
    private static readonly Provision Old = new("V1/pre_code", "旧法第1条", Tier(100, 500)) { Until = LastDay };
    private static readonly ActFacts Facts = new(LastDay, LastDay.AddDays(1), [PartyForm.LegalPerson]);

    private static FineTier Tier(int min, int max) =>
        new()
        {
            Fine = new() { Min = min, Max = max },
        };

    private static Provision New(int min, int max) => new("V1/code", "新法第1条", Tier(min, max)) { From = LastDay.AddDays(1) };

    private static LawOutcome Decide(Provision newer, ActFacts facts) => ChoiceOfLaw.Decide(Old, [Old, newer], facts).ShouldNotBeNull();

    [Theory]
    [InlineData(100, 500, LawApplied.Old)]
    [InlineData(100, 600, LawApplied.Old)]
    [InlineData(50, 400, LawApplied.New)]
    [InlineData(100, 400, LawApplied.ByAmount)]
    [InlineData(50, 500, LawApplied.ByAmount)]
    [InlineData(50, 600, LawApplied.ByAmount)]
    public void Before_a_fine_is_weighed_the_new_law_applies_only_if_it_is_lower_at_both_ends(int min, int max, LawApplied applies)
    {
        Decide(New(min, max), Facts).Applies.ShouldBe(applies);
        ChoiceOfLaw.Decide(New(min, max), [Old, New(min, max)], Facts)!.Applies.ShouldBe(applies);
    }

    [Theory]
    [InlineData(200, 100, 500, 200, LawApplied.Old)]
    [InlineData(200, 100, 300, 150, LawApplied.New)]
    [InlineData(100, 100, 300, 100, LawApplied.Old)]
    [InlineData(200, 40, 1040, 290, LawApplied.Old)]
    [InlineData(900, 40, 1040, 1040, LawApplied.Old)]
    [InlineData(50, 40, 1040, 20, LawApplied.New)]
    [InlineData(200, 150, 150, 150, LawApplied.New)]
    [InlineData(200, 99, 500, 200, LawApplied.Old)]
    public void A_fine_keeps_its_place_in_the_range_of_the_other_law_and_equal_means_the_old_one(int fine, int min, int max, int other, LawApplied applies)
    {
        var outcome = Decide(New(min, max), Facts with { Fine = fine });
        (outcome.Old!.Fine, outcome.New!.Fine, outcome.Applies).ShouldBe((fine, other, applies));
    }

    [Fact]
    public void Under_different_tables_ranges_that_cross_are_left_to_the_legal_review()
    {
        var facts = Facts with { Fine = 200, TablesDiffer = true };
        Decide(New(50, 600), facts).Applies.ShouldBe(LawApplied.ByReview);
        Decide(New(100, 400), facts).Applies.ShouldBe(LawApplied.New);
    }

    [Fact]
    public void An_article_without_a_counterpart_holds_until_its_last_day_and_a_new_one_does_not_reach_back()
    {
        ChoiceOfLaw.Decide(Old, [Old], Facts with { DecidedOn = LastDay }).ShouldBeNull();
        ChoiceOfLaw.Decide(Old, [Old], Facts)!.Applies.ShouldBe(LawApplied.ByReview);
        ChoiceOfLaw.Decide(Old with { Successor = CauseBasis.NoSuccessor }, [Old], Facts)!.Applies.ShouldBe(LawApplied.Neither);
        ChoiceOfLaw.Decide(New(1, 2), [New(1, 2)], Facts)!.Applies.ShouldBe(LawApplied.Neither);
    }

    [Fact]
    public void A_new_law_that_fines_only_other_parties_or_only_defiance_leaves_the_rest_unpunished()
    {
        var newer = New(100, 500);
        var others = Enum.GetValues<PartyForm>().Except(Facts.Party).ToList();
        Decide(newer with { Tier = newer.Tier with { Parties = others } }, Facts).Applies.ShouldBe(LawApplied.Neither);
        var defiance = newer with { Tier = newer.Tier with { If = Aggravation.Defied } };
        var spared = Decide(defiance, Facts);
        (spared.Applies, spared.New!.Fine, spared.Conditions.Single()).ShouldBe((LawApplied.Neither, Money.Zero, Aggravation.Defied));
        Decide(defiance, Facts with { Found = [Aggravation.Defied] }).Applies.ShouldBe(LawApplied.Old);
    }

    [Fact]
    public void An_aggravated_tier_replaces_the_ordinary_one_once_its_condition_is_found()
    {
        var serious = New(600, 900) with { Tier = Tier(600, 900) with { Id = "serious", If = Aggravation.Serious } };
        LawOutcome With(params Aggravation[] found) => ChoiceOfLaw.Decide(Old, [Old, New(50, 400), serious], Facts with { Found = found })!;
        (With().Options.Single().Key, With().Applies).ShouldBe(("V1/code", LawApplied.New));
        (With(Aggravation.Serious).Options.Single().Key, With(Aggravation.Serious).Applies).ShouldBe(("V1/code#serious", LawApplied.Old));
    }

    [Fact]
    public void Of_two_tiers_that_may_answer_the_heavier_is_compared_until_somebody_selects_one()
    {
        var other = New(600, 900) with { Tier = Tier(600, 900) with { Id = "other" } };
        LawOutcome With(string? key) => ChoiceOfLaw.Decide(Old, [Old, New(50, 400), other], Facts with { Compared = key })!;
        (With(null).Undecided, With(null).Applies).ShouldBe((true, LawApplied.Old));
        (With("V1/code").Undecided, With("V1/code").Applies).ShouldBe((false, LawApplied.New));
    }

    [Fact]
    public void A_fine_in_times_of_a_base_is_compared_once_the_base_is_known()
    {
        var counted = New(1, 3) with
        {
            Tier = new()
            {
                Fine = new()
                {
                    Min = 1,
                    Max = 3,
                    Basis = "times_of",
                    Of = "违法所得",
                },
            },
        };
        Decide(counted, Facts).Applies.ShouldBe(LawApplied.ByAmount);
        Decide(counted, Facts with { Counted = 50 }).Applies.ShouldBe(LawApplied.New);
        Decide(counted, Facts with { Counted = 200 }).Applies.ShouldBe(LawApplied.Old);
    }

    [Theory]
    [InlineData("percent_of", null, 1_000, 10, 50)]
    [InlineData("times_of_disposal_cost", 2_000, 1_000, 2_000, 10_000)]
    [InlineData("times_of_disposal_cost", 2_000, 3_000, 3_000, 15_000)]
    [InlineData("yuan_per_time", null, 3, 3, 15)]
    public void One_to_five_is_counted_from_the_base_or_its_floor_or_for_each_time(string basis, int? floor, int counted, int min, int max) =>
        new StatutoryFine
        {
            Min = 1,
            Max = 5,
            Basis = basis,
            Floor = Money.Of(floor),
        }
            .CalculateRange(counted)
            .ShouldBe(new(min, max));

    private static Provision Adding(Provision one, string kind, Ordered order = Ordered.Shall, Aggravation? condition = null) =>
        one with
        {
            Tier = one.Tier with { Further = [new([kind], order) { If = condition }] },
        };

    [Theory]
    [InlineData(100, 500, LawApplied.Old)]
    [InlineData(50, 400, LawApplied.ByReview)]
    public void A_penalty_that_only_the_new_law_orders_speaks_against_it(int min, int max, LawApplied applies) =>
        Decide(Adding(New(min, max), "责令关闭"), Facts).Applies.ShouldBe(applies);

    [Theory]
    [InlineData(100, 500, null, LawApplied.New)]
    [InlineData(200, 600, null, LawApplied.ByReview)]
    [InlineData(100, 600, null, LawApplied.ByAmount)]
    [InlineData(100, 600, 100, LawApplied.New)]
    [InlineData(100, 600, 300, LawApplied.ByReview)]
    public void A_penalty_that_only_the_old_law_orders_speaks_for_the_new_one_unless_that_fines_more(int min, int max, int? fine, LawApplied applies)
    {
        var old = Adding(Old, "责令关闭");
        ChoiceOfLaw.Decide(old, [old, New(min, max)], Facts with { Fine = Money.Of(fine) })!.Applies.ShouldBe(applies);
    }

    [Theory]
    [InlineData("责令关闭", Ordered.May, null, false, Lighter.Neither)]
    [InlineData("责令关闭", Ordered.May, null, true, Lighter.Old)]
    [InlineData("责令关闭", Ordered.Shall, Aggravation.Serious, true, Lighter.Neither)]
    [InlineData("责令关闭", Ordered.Shall, Aggravation.Other, false, Lighter.Neither)]
    [InlineData("责令关闭", Ordered.Shall, Aggravation.Other, true, Lighter.Old)]
    [InlineData("没收违法所得", Ordered.Shall, null, true, Lighter.Neither)]
    public void Another_penalty_weighs_only_where_it_falls_in_this_case(string kind, Ordered order, Aggravation? condition, bool imposed, Lighter lighter) =>
        Decide(Adding(New(100, 500), kind, order, condition), Facts with { Imposed = imposed ? [kind] : [] })
            .Consequences.ShouldHaveSingleItem()
            .Lighter.ShouldBe(lighter);

    [Fact]
    public void The_fine_of_the_other_table_counts_where_it_was_computed_for_that_article()
    {
        Decide(New(100, 600), Facts with { Fine = 200, OtherFine = ("V1/code", 150) }).Applies.ShouldBe(LawApplied.New);
        Decide(New(100, 600), Facts with { Fine = 200, OtherFine = ("V2/code", 150) }).Applies.ShouldBe(LawApplied.Old);
        Decide(New(100, 500), Facts with { Fine = 200, TablesDiffer = true }).New!.Fine.ShouldBe(200);
        Decide(New(150, 150), Facts with { Fine = 200, TablesDiffer = true }).New!.Fine.ShouldBe(150);
    }

    [Fact]
    public void A_range_is_not_lighter_than_itself_and_one_without_a_minimum_begins_at_nought()
    {
        var range = new FineRange(100, 500);
        new FineRange[] { range, new(99, 500), new(100, 499), new(100, null) }
            .Select(each => each.IsLighterThan(range))
            .ShouldBe([false, true, true, false]);
        new StatutoryFine { Max = 500 }
            .CalculateRange(null)
            .ShouldBe(new(0, 500));
        new StatutoryFine { Max = 2, Basis = "times_of" }
            .CalculateRange(50)
            .ShouldBe(new(0, 100));
    }

    [Fact]
    public void A_ground_for_review_applies_only_where_all_that_it_names_holds()
    {
        var open = new ReviewGround("V1/code", "");
        bool Applies(ReviewGround ground, string? tier = "serious") => ground.AppliesTo("夜间倾倒废油", new() { Id = tier }, [PartyForm.LegalPerson], ["警告"]);
        (Applies(open), Applies(open with { Ordinary = true }), Applies(open with { Ordinary = true }, tier: null)).ShouldBe((true, false, true));
        Applies(open with { Words = ["废油", "废酸"], Unless = ["白天"], Parties = [PartyForm.LegalPerson], Imposes = ["警告"] }).ShouldBeTrue();
        ReviewGround[] others =
        [
            open with
            {
                Words = ["废酸"],
            },
            open with
            {
                Unless = ["夜间", "白天"],
            },
            open with
            {
                Parties = [PartyForm.IndividualBusiness],
            },
            open with
            {
                Imposes = ["责令关闭"],
            },
        ];
        others.Where(ground => Applies(ground)).ShouldBeEmpty();
    }
}
