using System.Text.Json;
using Microsoft.Extensions.Options;
using Qingjian.Ambient.Standards;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Standards;

public sealed class StandardsTests
{
    private static readonly AmbientLaw Law = new(Options.Create(new StorageOptions()));
    private static readonly DateOnly Revised = new(2026, 3, 1);
    private static readonly Dictionary<string, decimal> Clean = new()
    {
        ["a21026"] = 5,
        ["a21004"] = 20,
        ["a34002"] = 30,
        ["a34004"] = 20,
        ["a21005"] = 0.5m,
        ["a05024"] = 40,
    };

    [Theory]
    [InlineData("2016-01-01")]
    [InlineData("2026-03-01")]
    public void The_examples_of_the_air_index_hold(string day)
    {
        foreach (var example in Examples($"air-index/{day}.json"))
        {
            var mean = Enum.Parse<AirMean>(example.GetProperty("mean").GetString()!.Replace("_", "", StringComparison.Ordinal), ignoreCase: true);
            var part = Law.Air(DateOnly.ParseExact(day, "O"))
                .Body.CalculatePart(example.GetProperty("code").GetString()!, mean, example.GetProperty("concentration").GetDecimal());
            (part?.Index).ShouldBe(example.GetProperty("index").Deserialize<int?>());
        }
    }

    [Fact]
    public void The_examples_of_the_water_classes_hold()
    {
        foreach (var example in Examples("water-classes/2002-06-01.r2.json"))
        {
            var found = Law.Water(Revised)
                .Body.Classify(example.GetProperty("values").Deserialize<Dictionary<string, decimal>>()!, example.GetProperty("lake").GetBoolean());
            found.Grade!.Level.ShouldBe(example.GetProperty("level").GetInt32());
            found.Deciding.ShouldBe(example.GetProperty("deciding").Deserialize<string[]>()!);
        }
    }

    [Fact]
    public void The_same_air_is_good_before_the_revision_and_polluted_after_it()
    {
        var day = Day(24, new(Clean) { ["a34004"] = 70 });
        var (before, after) = (Law.Air(Revised.AddDays(-1)).Body.EvaluateDay(day), Law.Air(Revised).Body.EvaluateDay(day));
        (before.Index, before.Grade!.Name, after.Index, after.Grade!.Name).ShouldBe((94, "良", 110, "轻度污染"));
        after.Primary.ShouldBe(["a34004"]);
    }

    [Fact]
    public void Too_few_hours_or_pollutants_give_no_index_unless_the_air_is_polluted()
    {
        var index = Law.Air(Revised).Body;
        index.EvaluateDay(Day(20, Clean)).Index.ShouldBe(30);
        index.EvaluateDay(Day(19, Clean)).Index.ShouldBeNull();
        index.EvaluateHour(new Dictionary<string, decimal> { ["a34004"] = 60 }).Index.ShouldBeNull();
        index.EvaluateHour(new Dictionary<string, decimal> { ["a34004"] = 61 }).Index.ShouldBe(101);
    }

    private static Dictionary<int, IReadOnlyDictionary<string, decimal>> Day(int hours, Dictionary<string, decimal> values) =>
        Enumerable.Range(0, hours).ToDictionary(hour => hour, IReadOnlyDictionary<string, decimal> (_) => values);

    private static JsonElement.ArrayEnumerator Examples(string file) =>
        JsonSerializer.Deserialize<JsonElement>(File.ReadAllText(Path.Combine(HostFixture.Repository, "law", file))).GetProperty("examples").EnumerateArray();
}
