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

/// <summary>What makes an hour of a station suspect, and what does not.</summary>
public sealed class StationHoursTests
{
    private const string Beijing = "series/beijing_changping_air_2016_2017_hourly.csv";
    private static readonly DateOnly Day = new(2026, 11, 1);
    private static readonly AmbientLaw Standards = new(Options.Create(new StorageOptions()));
    private static readonly StationReview Rules = new StationReviewLaw(Options.Create(new StorageOptions())).On(Day);

    [Fact]
    public void The_examples_of_inverted_particles_hold()
    {
        foreach (var (_, example) in LawExamples.Of("station-review"))
            Rules
                .IsInverted(example.GetProperty("fine_particles").GetDecimal(), example.GetProperty("all_particles").GetDecimal())
                .ShouldBe(example.GetProperty("suspect").GetBoolean());
    }

    [Theory]
    [InlineData("a34004", 40, 11, 0)]
    [InlineData("a34004", 40, 12, 12)]
    [InlineData("a34004", 3, 35, 0)]
    [InlineData("a34004", 3, 720, 24)]
    [InlineData("a34004", 5, 720, 24)]
    [InlineData("a34002", 6, 36, 24)]
    [InlineData("a21026", 2, 720, 0)]
    [InlineData("a21026", 9, 720, 24)]
    public void One_value_is_suspect_when_it_lasts_unless_a_gas_lies_at_its_floor(string code, int value, int hours, int held)
    {
        var readings = Enumerable
            .Range(0, hours)
            .Select(hour => new SiteReading("", BeijingTime.StartOf(Day).AddHours(hour), new Dictionary<string, decimal> { [code] = value }));
        SuspectHours.Count(new StationHours([.. readings], Rules, Standards).FindSuspects(Day, [])).ShouldBe(held);
    }

    [Theory]
    [InlineData(true, 120, 30, 35)]
    [InlineData(true, 10, 60, 70, 12)]
    [InlineData(false, 30, 35, 200)]
    [InlineData(false, 120, 30)]
    [InlineData(false, 16, 4, 5)]
    [InlineData(true, 3, 20, 22)]
    public void A_station_is_far_off_only_from_most_of_several_neighbours(bool suspect, int own, params int[] others) =>
        Rules.IsOutlying(Rules.Pollutants[0], own, [.. others]).ShouldBe(suspect);

    [FactWithShared(Beijing)]
    public void Of_a_real_year_only_sixteen_hours_of_one_ozone_value_are_held()
    {
        string[] codes = ["a34004", "a34002", "a21026", "a21004", "a21005", "a05024"];
        var readings = (
            from line in File.ReadLines(SharedData.PathOf(Beijing)).Skip(1)
            let cells = line.Split(',')
            let values = codes
                .Zip(cells.Skip(1))
                .Where(cell => cell.Second.Length > 0)
                .ToDictionary(cell => cell.First, cell => decimal.Parse(cell.Second, CultureInfo.InvariantCulture) / (cell.First == "a21005" ? 1000 : 1))
            select new SiteReading("", BeijingTime.InstantOf(DateTime.Parse(cells[0], CultureInfo.InvariantCulture)), values)
        ).ToList();
        var station = new StationHours(readings, Rules, Standards);
        var held = readings.Select(reading => BeijingTime.DayOf(reading.At)).Distinct().SelectMany(day => station.FindSuspects(day, [])).ToList();
        held.ShouldAllBe(each => each.Cause == SuspectCause.Constant && each.Code == "a05024");
        (readings.Count, held.Sum(each => each.Hours.Count)).ShouldBe((8760, 16));
    }
}
