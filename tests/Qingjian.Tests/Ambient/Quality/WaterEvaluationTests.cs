using System.Globalization;
using Microsoft.Extensions.Options;
using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Standards;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Quality;

public sealed class WaterEvaluationTests
{
    private static readonly DateOnly Day = new(2026, 7, 10);
    private static readonly AmbientLaw Law = new(Options.Create(new StorageOptions()));
    private static readonly WaterEvaluation Water = new(Law, new(Options.Create(new StorageOptions())));
    private static readonly AmbientSite Section = new("1", "W1", "桥下", SiteKind.Water, SiteLevel.City, "611002", 110, 34, "生态环境", false, false);

    [Theory]
    [InlineData("溶解氧=1 高锰酸盐指数=6.6 化学需氧量=22 氨氮=1.1", "溶解氧 高锰酸盐指数 化学需氧量 氨氮")]
    [InlineData("溶解氧=1 高锰酸盐指数=6.6 化学需氧量=24 氨氮=1.3", "溶解氧 氨氮 化学需氧量")]
    [InlineData("溶解氧=0.5 氨氮=2.3 总磷=0.44 化学需氧量=42", "氨氮 总磷 化学需氧量 溶解氧")]
    [InlineData("石油类=0.4 氨氮=1.6", "氨氮 石油类")]
    [InlineData("氨氮=9 总磷=1 化学需氧量=50 铅=0.06", "铅 氨氮 总磷")]
    [InlineData("溶解氧=1 铅=0.08 镉=0.006 砷=0.06", "铅 镉 砷 溶解氧")]
    public void Main_factors_go_by_poison_then_class_then_multiple_and_ties_are_all_named(string values, string named) =>
        Judged(values).Polluting.Split('、').Select(factor => factor.Split('（')[0]).ShouldBe(named.Split(' '));

    [Fact]
    public void Saturated_warm_water_is_of_the_first_class_by_day_and_by_year()
    {
        Judged("溶解氧=7.4 水温=28").Grade.Level.ShouldBe(1);
        QualityPeriod.ReadYear(2026, new(2026, 9, 1, 0, 0, 0, TimeSpan.Zero)).Try(out var year, out _).ShouldBeTrue();
        Water.EvaluatePeriod(Section, year!, [new(Day, Values("溶解氧=7.4 水温=28"))])!.Grade.Level.ShouldBe(1);
    }

    [Theory]
    [InlineData(2019, 1.2)]
    [InlineData(2026, 0.4)]
    public void Since_2020_samples_give_way_to_automatic_values_of_six_factors(int year, double ammonia)
    {
        var (day, sample) = (new DateOnly(year, 5, 1), Values("氨氮=2 总磷=0.1 化学需氧量=20"));
        DayMeans[] days = [new(day, Values("氨氮=0.4 化学需氧量=10")), new(day.AddDays(1), sample) { ByHand = [.. sample.Keys] }];
        Water.EvaluatePeriod(Section, QualityPeriod.Month(day, Day), days)!.Parts.Select(part => part.Value).ShouldBe([15, ammonia.ToDecimal(), 0.1m]);
    }

    [Theory]
    [InlineData("0.1 0.1 0.1 9", "重度污染", "4个断面的平均浓度为劣Ⅴ类")]
    [InlineData("0.1 0.1 0.1 0.1 9", "良好", "5个断面中优良的占80%，劣Ⅴ类占20%")]
    [InlineData("0.1 0.1 0.1 1.2 9", "中度污染", "5个断面中优良的占60%，劣Ⅴ类占20%")]
    [InlineData("", null, null)]
    public void A_river_goes_by_shares_from_five_judged_sections_on(string ammonia, string? quality, string? basis)
    {
        var sections = ammonia.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(value => Judged($"氨氮={value}"));
        var river = new RiverEvaluation(Law, Water).Evaluate([.. sections, null], Day);
        (river?.Grade.Name, river?.Basis).ShouldBe((quality, basis));
    }

    [Fact]
    public void The_examples_of_the_states_of_rivers_hold()
    {
        foreach (var (day, example) in LawExamples.Of("water-evaluation"))
            Law.WaterRules(day)
                .QualityOf(example.GetProperty("good").GetDecimal(), example.GetProperty("worst").GetDecimal())
                .ShouldBe(example.Text("quality"));
    }

    private static WaterVerdict Judged(string values) => Water.EvaluateDay(Section, new(Day, Values(values)))!;

    private static Dictionary<string, decimal> Values(string named) =>
        named
            .Split(' ')
            .Select(pair => pair.Split('='))
            .ToDictionary(
                pair => Water.Factors(Day).Single(factor => factor.Name == pair[0]).Code,
                pair => decimal.Parse(pair[1], CultureInfo.InvariantCulture)
            );
}
