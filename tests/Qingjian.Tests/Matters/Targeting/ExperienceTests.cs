using Qingjian.Matters.Contract;
using Qingjian.Matters.Targeting;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Targeting;

/// <summary>The chance of a find, against arithmetic by hand.</summary>
public sealed class ExperienceTests
{
    private static readonly TargetingRule Rule = new(90, 1.645, 20, 4, 33, 20, 730, 30, 30, 5, 10, 4, 50, 4, 3);
    private static readonly HitBehind Grave = new("P07", "多因子同步", 0.8m, "a"),
        Idle = new("P02", "恒值", 0.6m, "b");

    // Ten routine visits of the industry had one finding: the area (0.5 + 1) / 20 = 0.075, the industry (0.75 + 1) / 20 = 0.0875.
    private static readonly Experience Known = new(
        Rule,
        [
            .. Enumerable.Range(0, 10).Select(other => new PastVisit($"{other}", "30", default, other == 0, true)),
            new("甲", "30", default, true, false),
            new("甲", "30", default, false, false),
        ],
        [
            .. Enumerable.Repeat<(IReadOnlyList<HitBehind>, bool)>(([Grave], true), 4),
            ([Grave, Idle with { Part = 0.2m }], false),
            .. Enumerable.Repeat<(IReadOnlyList<HitBehind>, bool)>(([Idle], false), 30),
        ]
    );

    [Fact]
    public void Own_history_and_a_hit_that_has_paid_add_up()
    {
        // Its own: (0.35 + 1) / 6 = 0.225.
        Known.EstimateChance("甲", "30", [], default).Chance.Value.ShouldBe(22.5m);
        // The model: (4 × (0.075 + 0.925 × 0.4) + 4) / (4 + 4.8) = 0.6568. Together 1 − 0.775 × 0.3432 / 0.925.
        var (chance, reasons) = Known.EstimateChance("甲", "30", [Grave], default);
        chance.Value.ShouldBe(71.2m);
        reasons[0].Say.ShouldBe("命中“多因子同步”，估计查实率66%（参考了折合4.8次的核查结论）");
        // Variances 0.0249 and 0.0269 give 0.0202 for the product: as much as 9.1 visits.
        (chance.Low, chance.High).ShouldBe((44.2m, 88.6m));
    }

    [Fact]
    public void A_hit_of_a_model_that_finds_no_more_than_routine_adds_nothing() =>
        Known.EstimateChance("乙", "30", [Idle], default).Chance.ShouldBe(Known.EstimateChance("乙", "30", [], default).Chance);

    [Fact]
    public void The_band_is_that_of_Wilson() => Rule.WithInterval(0.3, 20).ShouldBe(new(30, 16.4m, 48.4m));
}
