using System.Text.Json;
using Microsoft.Extensions.Options;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Ranking;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Quality;

/// <summary>A year of air against the standard and against its targets.</summary>
public sealed class AirYearTests
{
    private static readonly QualityLaw Law = new(Options.Create(new StorageOptions()));
    private static readonly AirEvaluation Air = new(new(Options.Create(new StorageOptions())), Law);

    [Fact]
    public void The_examples_of_limits_and_percentiles_hold()
    {
        foreach (var (day, example) in LawExamples.Of("air-limits"))
        {
            var (limits, code) = (Law.Limits(day).Body, example.GetProperty("code").GetString()!);
            (limits.YearLimit(code) ?? limits.DayLimit(code)).ShouldBe(example.GetProperty("limit").GetDecimal());
        }
        foreach (var (_, example) in LawExamples.Of("quality-evaluation"))
            EvaluationRules
                .Percentile(example.GetProperty("values").Deserialize<decimal[]>()!, example.GetProperty("percentile").GetInt32())
                .ShouldBe(example.GetProperty("result").GetDecimal());
    }

    [Theory]
    [InlineData(2025, 35, 0, true)]
    [InlineData(2026, 35, 0, false)]
    [InlineData(2026, 30, 4, true)]
    [InlineData(2026, 30, 5, null)]
    public void A_year_meets_the_limit_of_its_end_and_needs_every_month(int year, int fine, int missing, bool? meets) =>
        Air.Summarise(QualityPeriod.Year(year, new(2027, 1, 1)), Air.EvaluateDays(Days(year, _ => fine).Skip(missing))).Meets.ShouldBe(meets);

    [Fact]
    public void Twenty_bad_days_fail_a_year_whose_mean_is_good() =>
        Air.Summarise(QualityPeriod.Year(2025, new(2026, 1, 1)), Air.EvaluateDays(Days(2025, day => day.DayOfYear <= 20 ? 80 : 20))).Meets.ShouldBe(false);

    // 334 days at 28 and 31 to come; the December before had 70, which was good air then and is not now.
    [Theory]
    [InlineData(30, 340, true, "Behind 31.6 51.5, Behind 334 25")]
    [InlineData(30, 340, false, "OnTrack 28.0 51.5, OnTrack 365 25")]
    [InlineData(25, 334, true, "Missed 31.6 , Met  ")]
    public void The_rest_of_the_year_is_expected_as_it_was_a_year_ago(int max, int min, bool withYearBefore, string expected)
    {
        var target = new QualityTarget
        {
            Id = "",
            Division = "",
            Subject = "",
            SetFrom = "",
            FineParticles = max,
            GoodDays = min,
        };
        var (fine, good) = new AirTracking(Air, Law).TrackYear(
            target,
            QualityPeriod.Year(2026, new(2026, 11, 30)),
            [.. Days(2025, _ => 70).Where(_ => withYearBefore), .. Days(2026, _ => 28)]
        );
        $"{fine.Standing} {fine.Expected:0.0} {fine.Allowed:0.0}, {good.Standing} {good.Expected} {good.Allowed}".ShouldBe(expected);
    }

    private static IEnumerable<DayMeans> Days(int year, Func<DateOnly, int> fine) =>
        from later in Enumerable.Range(0, 365)
        let day = new DateOnly(year, 1, 1).AddDays(later)
        select new DayMeans(
            day,
            new Dictionary<string, decimal>
            {
                ["a34004"] = fine(day),
                ["a34002"] = 40,
                ["a05024"] = 90,
                ["a21004"] = 20,
                ["a21026"] = 6,
                ["a21005"] = 1,
            }
        );
}
