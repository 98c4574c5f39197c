using System.Text.Json;
using Microsoft.Extensions.Options;
using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Standards;

/// <summary>The worked examples of the law files of noise, groundwater, soil and ecology.</summary>
public sealed class ElementStandardsTests
{
    private static readonly IOptions<StorageOptions> House = Options.Create(new StorageOptions());
    private static readonly ElementLaw Law = new(House, new(House));
    private static readonly DateOnly Day = new(2026, 1, 1);

    [Fact]
    public void Levels_of_noise_are_averaged_by_energy()
    {
        foreach (var example in Examples("noise-limits"))
            NoiseLimits.Leq(example.GetProperty("levels").Deserialize<decimal[]>()!).ShouldBe(example.GetProperty("leq").GetDecimal());
    }

    [Fact]
    public void Groundwater_has_the_class_of_its_worst_factor()
    {
        foreach (var example in Examples("groundwater-classes"))
        {
            var found = Law.Groundwater(Day).Body.Classify(Values(example), lake: false);
            (found.Grade?.Level).ShouldBe(Level(example));
            found.Deciding.ShouldBe(example.GetProperty("deciding").Deserialize<string[]>()!);
        }
    }

    [Fact]
    public void The_limits_of_soil_follow_its_use_and_its_pH()
    {
        foreach (var example in Examples("soil-farmland").Concat(Examples("soil-building-land")))
        {
            var use = Enum.Parse<SiteZone>(example.GetProperty("use").GetString()!.Replace("_", "", StringComparison.Ordinal), ignoreCase: true);
            (Law.Soil(use, Day).Body.Evaluate(Values(example), use)?.Max(part => part.Level)).ShouldBe(Level(example));
        }
    }

    [Fact]
    public void The_index_of_ecology_is_reported_or_made_of_its_parts()
    {
        var classes = Law.Ecology(Day).Body;
        foreach (var example in Examples("ecology-classes"))
        {
            var index = classes.CalculateIndex(Values(example)).ShouldNotBeNull();
            (index, classes.GradeOf(index).Level).ShouldBe((example.GetProperty("index").GetDecimal(), Level(example)!.Value));
        }
    }

    private static Dictionary<string, decimal> Values(JsonElement example) => example.GetProperty("values").Deserialize<Dictionary<string, decimal>>()!;

    private static int? Level(JsonElement example) => example.GetProperty("level").Deserialize<int?>();

    private static IEnumerable<JsonElement> Examples(string kind) =>
        Directory
            .GetFiles(Path.Combine(HostFixture.Repository, "law", kind))
            .SelectMany(file => JsonSerializer.Deserialize<JsonElement>(File.ReadAllText(file)).GetProperty("examples").EnumerateArray());
}
