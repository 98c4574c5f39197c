using Qingjian.Judgement.Patterns;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>What a bureau may tune, and what an upgrade keeps of it.</summary>
public sealed class TuningTests
{
    private static readonly PatternRule Shipped = Given.Newest;

    [Theory]
    [InlineData(0, false, true)]
    [InlineData(0.01, true, true)]
    [InlineData(1, true, true)]
    [InlineData(1.01, false, false)]
    [InlineData(-0.01, false, false)]
    [InlineData(0.555, false, false)]
    public void Threshold_and_weight_have_two_decimals_up_to_one_and_only_a_weight_may_be_nought(double typed, bool threshold, bool weight)
    {
        var value = typed.ToDecimal();
        (Shipped.ApplyTuning(value, null).Fault() is null).ShouldBe(threshold);
        (Shipped.ApplyTuning(null, new Dictionary<string, decimal> { ["P02"] = value }).Fault() is null).ShouldBe(weight);
    }

    [Fact]
    public void A_check_that_the_rule_lacks_cannot_be_tuned() =>
        Shipped.ApplyTuning(null, new Dictionary<string, decimal> { ["P99"] = 0.5m }).Fault().ShouldNotBeNull().Code.ShouldBe("tuning-model");

    [Theory]
    [InlineData(null, 0.33)]
    [InlineData(0.77, 0.77)]
    public void An_upgrade_keeps_what_the_bureau_changed_and_brings_all_else(double? ownThreshold, double threshold)
    {
        var first = Shipped.Rule.InForceFrom;
        var tuning = Tune(ownThreshold?.ToDecimal(), new() { ["P02"] = 0.11m }) with
        {
            Rule = Shipped.Rule with { Issuer = OwnSettings.Issuer, InForceFrom = first.AddDays(10) },
        };
        var upgrade = Tune(0.33m, new() { ["P02"] = 0.22m, ["P35"] = 0.44m }) with
        {
            Rule = Shipped.Rule with { Origin = "a later release", InForceFrom = first.AddDays(20) },
        };
        List<PatternRule> versions = [Shipped, tuning, upgrade];
        OwnSettings.ApplyTunings(versions);

        versions[0].ShouldBeSameAs(Shipped);
        Numbers(versions[1]).ShouldBe((ownThreshold?.ToDecimal() ?? Shipped.ClueFrom, 0.11m, Shipped.Patterns["P35"].Weight));
        Numbers(versions[2]).ShouldBe((threshold.ToDecimal(), 0.11m, 0.44m));
        versions[2].Shipped.ShouldBeSameAs(upgrade);

        static PatternRule Tune(decimal? clueFrom, Dictionary<string, decimal> weights) => Shipped.ApplyTuning(clueFrom, weights).Result();
        static (decimal, decimal, decimal) Numbers(PatternRule rule) => (rule.ClueFrom, rule.Patterns["P02"].Weight, rule.Patterns["P35"].Weight);
    }
}
