using System.Text.Json;
using Microsoft.Extensions.Options;
using Qingjian.Ambient.Appraisal.Scores;
using Qingjian.Ambient.Laboratories.Records;
using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Laboratories;

/// <summary>The worked examples that the limits of a laboratory and the score sheet of the counties bring.</summary>
public sealed class LaboratoryLawTests
{
    private static readonly IOptions<StorageOptions> House = Options.Create(new StorageOptions());

    [Fact]
    public void Duplicates_and_spikes_are_judged_as_the_examples_say()
    {
        foreach (var (day, example) in LawExamples.Of("laboratory-control"))
        {
            var item = new AccreditedItem
            {
                Id = "item",
                Division = "611000",
                LaboratoryId = "laboratory",
                Name = example.GetProperty("name").GetString()!,
                Method = "",
                Unit = "mg/L",
            };
            var controls = new LabControls(new LaboratoryLaw(House).Controls(day).Body, item);
            var control = example.TryGetProperty("duplicate", out _)
                ? controls.JudgeDuplicate(Number("value"), Number("duplicate"))
                : controls.JudgeSpike(Number("value"), Number("added"), Number("found"));
            control.Passed.ShouldBe(example.GetProperty("passed").GetBoolean(), control.Working);

            decimal Number(string name) => example.GetProperty(name).GetDecimal();
        }
    }

    [Fact]
    public void A_county_is_scored_as_the_examples_say()
    {
        foreach (var (day, example) in LawExamples.Of("monitoring-appraisal"))
        {
            var percents = example.GetProperty("percents");
            ScoreCounties
                .Score(new("611002", "商州区", "611000", "county"), new AppraisalLaw(House).RulesFor(day.Year).Body, measure =>
                    percents.TryGetProperty($"{measure}".ToLowerInvariant(), out var percent) ? [new("", "", percent.GetDecimal(), 100, "")] : []
                )
                .Points.ShouldBe(example.GetProperty("points").Deserialize<decimal?>());
        }
    }
}
