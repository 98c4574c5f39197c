using System.Text.Json;
using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Forecasts;
using Qingjian.Ambient.Forecasts.Method;
using Qingjian.Platform.Law;
using Qingjian.Platform.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Forecasts;

public sealed class ForecasterTests
{
    private const string Code = "a34004";
    private static readonly DateOnly Day = new(2026, 11, 18);

    /// <param name="value">By the hour from the beginning of <see cref="Day"/>; null for none.</param>
    private static HourTable Table(int daysBefore, int daysAfter, Func<int, double?> value) =>
        HourTable.Of(
            from hour in Enumerable.Range(-daysBefore * 24, (daysBefore + daysAfter) * 24)
            let measured = value(hour)
            where measured is not null
            select new SiteReading("", BeijingTime.StartOf(Day).AddHours(hour), new Dictionary<string, decimal> { [Code] = measured.Value.ToDecimal() }),
            Day.AddDays(-daysBefore),
            Day.AddDays(daysAfter)
        );

    private static double Course(int hour) => 50 + 30 * Math.Sin(hour * Math.PI / 12);

    [Fact]
    public void The_course_of_the_day_is_carried_on_and_nothing_of_the_days_to_come_is_looked_at()
    {
        var curve = Forecaster.Of(Table(30, 3, hour => hour < 0 ? Course(hour) : 900), Code, Day)!;
        foreach (var (hour, said) in curve.Hours.Mid.Index())
            said!.Value.ShouldBe(Course(hour), tolerance: 1);
        curve.Days.Mid[2]!.Value.ShouldBe(50, tolerance: 0.5);
        JsonSerializer.Serialize(curve).ShouldBe(JsonSerializer.Serialize(Forecaster.Of(Table(30, 0, hour => Course(hour)), Code, Day)));
    }

    [Fact]
    public void In_a_wandering_series_it_beats_both_peers_and_its_band_holds_about_what_it_says()
    {
        var (chance, drift) = (new Random(7), 0.0);
        var table = Table(40, 33, hour => Course(hour) * Math.Exp(drift = 0.93 * drift + 0.5 * (chance.NextDouble() - 0.5)));
        var days = Enumerable.Range(0, 30).Select(Day.AddDays);
        var score = ForecastScore.Of([.. days.Select(day => ForecastTally.Of(Forecaster.Of(table, Code, day)!, 2, table.Days(Code, day.AddDays(1), 1)))])!;
        score.OverPersistence!.Value.ShouldBeGreaterThan(25);
        score.OverSeasonal!.Value.ShouldBeGreaterThan(15);
        score.Within.ShouldBeInRange(72, 92);
    }

    [Fact]
    public void Too_short_a_past_or_a_silent_last_day_gives_none_and_hours_that_a_site_never_sends_stay_empty()
    {
        Forecaster.Of(Table(9, 0, _ => 5), Code, Day).ShouldBeNull();
        Forecaster.Of(Table(30, 0, hour => hour < -24 ? 5 : null), Code, Day).ShouldBeNull();
        Forecaster.Of(Table(10, 0, hour => hour % 4 == 0 ? 0 : null), Code, Day)!.Hours.Mid.Take(5).ShouldBe([0, null, null, null, 0]);
        Forecaster.Of(Table(10, 0, _ => -1.5), Code, Day)!.Days.Low.ShouldBe([-1.5, -1.5, -1.5]);
    }

    [Fact]
    public void The_examples_of_the_levels_of_warning_hold()
    {
        var law = new LawTable<WarningLevels>(new HouseOptions(), "pollution-warnings").On(Day);
        var file = JsonSerializer.Deserialize<JsonElement>(File.ReadAllText(Path.Combine(HostFixture.Repository, "law", law.Path)));
        foreach (var example in file.GetProperty("examples").EnumerateArray())
            (law.Body.Of(example.GetProperty("days").Deserialize<int[]>()!)?.ToString().ToLowerInvariant()).ShouldBe(example.GetProperty("level").GetString());
    }
}
