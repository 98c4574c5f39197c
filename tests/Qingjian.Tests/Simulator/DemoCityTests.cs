using System.Text.Json;
using Qingjian.Simulator.Past;
using Qingjian.Simulator.People;
using Qingjian.Simulator.Plants;
using Qingjian.Simulator.Sites;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Simulator;

/// <summary>The demo city names nobody real and does not change under the reader's feet.</summary>
public sealed class DemoCityTests
{
    private static readonly string City = Path.Combine(HostFixture.Repository, "demo", "city.json");

    [Fact]
    public void Every_enterprise_is_marked_as_demonstration_and_has_a_right_credit_code()
    {
        using var city = JsonDocument.Parse(File.ReadAllBytes(City));
        var firms = city.RootElement.GetProperty("enterprises").EnumerateArray().ToList();
        firms.Count.ShouldBe(60);
        firms.ShouldAllBe(f => f.GetProperty("name").GetString()!.StartsWith("演示", StringComparison.Ordinal));
        foreach (var firm in firms)
            CreditCode.Read(firm.GetProperty("creditCode").GetString()!).Try(out _, out var why).ShouldBeTrue(why?.Message);
    }

    [Fact]
    public void No_invented_name_or_code_stands_in_the_lists_of_real_enterprises()
    {
        // Names and credit codes of real units and of punished parties, from public record; kept with the tests only as digests.
        var real = File.ReadLines(Path.Combine(HostFixture.Repository, "tests", "Qingjian.Tests", "Simulator", "real-names.sha256")).ToHashSet();
        real.Count.ShouldBeGreaterThan(250);
        using var city = JsonDocument.Parse(File.ReadAllBytes(City));
        foreach (var firm in city.RootElement.GetProperty("enterprises").EnumerateArray())
        foreach (
            var text in new[] { firm.GetProperty("name").GetString()!, firm.GetProperty("name").GetString()![4..], firm.GetProperty("creditCode").GetString()! }
        )
            real.ShouldNotContain(Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(text))), text);
    }

    [Fact]
    public void The_same_moment_has_the_same_value_whenever_it_is_asked()
    {
        var plants = CityPlants.Read(City);
        var moment = new DateTime(2026, 11, 3, 14, 20, 0);
        foreach (var plant in plants)
        foreach (var factor in plant.Factors)
            Weather.At(plant.Mn, factor, moment).ShouldBe(Weather.At(plant.Mn, factor, moment));
        plants.Select(p => p.Mn).Distinct().Count().ShouldBe(plants.Count);
    }

    [Fact]
    public async Task Matters_are_played_side_by_side_in_the_office_hours_of_working_days()
    {
        var (today, beijing) = (new DateOnly(2027, 1, 2), TimeSpan.FromHours(8));
        var workdays = new Workdays(day => day.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday) && day != new DateOnly(2027, 1, 1));
        var clock = new SettableClock(default);
        List<DateTime> steps = [];
        await new Diary(workdays, clock, clock.Set).Play([new("long", 35, Steps(30)), new("short", 20, Steps(12))], today);
        steps.Count.ShouldBe(42);
        steps.ShouldBeInOrder();
        steps.ShouldAllBe(at => workdays.Has(DateOnly.FromDateTime(at)) && DateOnly.FromDateTime(at) < today);
        steps.Select(at => at.Hour).Distinct().ShouldBeSubsetOf([8, 9, 10, 11, 14, 15, 16, 17]);

        async IAsyncEnumerable<Pause> Steps(int count)
        {
            for (var step = 0; step < count; step++)
            {
                await Task.Yield();
                steps.Add(clock.GetUtcNow().ToOffset(beijing).DateTime);
                yield return step % 6 == 5 ? new(Workdays: 2) : new(Minutes: 100);
            }
        }
    }

    [Fact]
    public void The_air_meets_the_orange_warning_on_its_days_and_no_warning_on_the_day_after()
    {
        for (var first = new DateOnly(2027, 1, 1); first.Year == 2027; first = first.AddDays(10))
        {
            var haze = new Haze(first);
            Enumerable.Range(0, Haze.Days).Select(first.AddDays).Select(haze.Index).ShouldAllBe(index => index > 150 && index < 300);
            haze.Index(first.AddDays(Haze.Days)).ShouldBeLessThan(150);
        }
    }

    [Fact]
    public void Stacks_differ_by_kind_and_no_outlet_is_far_above_its_permit()
    {
        using var city = JsonDocument.Parse(File.ReadAllBytes(City));
        List<(string Kind, double Oxygen, double Flow)> stacks = [];
        foreach (var outlet in city.RootElement.GetProperty("enterprises").EnumerateArray().SelectMany(firm => firm.GetProperty("outlets").EnumerateArray()))
        {
            var factors = outlet.GetProperty("factors").EnumerateArray().ToDictionary(factor => factor.GetProperty("code").GetString()!);
            var flow = LevelOf(factors.ContainsKey("a00000") ? "a00000" : "w00000");
            foreach (var (code, factor) in factors)
                if (factor.TryGetProperty("yearlyTonnes", out var permitted))
                    (LevelOf(code) * flow * 86_400 * 365 / 1e9 / permitted.GetDouble()).ShouldBeInRange(0.5, 1.3);
            if (factors.ContainsKey("a19001"))
                stacks.Add((outlet.GetProperty("standard").GetProperty("category").GetString()!, LevelOf("a19001"), flow));

            double LevelOf(string code) => factors[code].GetProperty("level").GetDouble();
        }
        stacks.Where(stack => stack.Kind == "锅炉-新建燃气").ShouldAllBe(stack => stack.Oxygen < 6 && stack.Flow < 15);
        stacks.Where(stack => stack.Kind == "钢铁烧结机/球团焙烧设备").ShouldAllBe(stack => stack.Oxygen > 14 && stack.Flow > 150);
        stacks.Select(stack => stack.Flow).ShouldBeUnique();
    }

    [Fact]
    public void The_firm_of_the_guided_tour_neither_tampers_nor_exceeds_on_any_day()
    {
        using var city = JsonDocument.Parse(File.ReadAllBytes(City));
        var firm = city
            .RootElement.GetProperty("enterprises")
            .EnumerateArray()
            .Single(each => each.GetProperty("name").GetString()!.Contains(FieldOffice.Toured, StringComparison.Ordinal));
        var mn = firm.GetProperty("outlets")[0].GetProperty("monitor").GetProperty("mn").GetString();
        var (place, plant) = CityPlants.Read(City).Index().Single(each => each.Item.Mn == mn);
        for (var hour = new DateTime(2027, 1, 1); hour.Year == 2027; hour = hour.AddHours(1))
            foreach (var factor in plant.Factors)
            {
                Tampering.Sent(place, factor, hour, 1000 * Script.Excess(plant, place, factor, hour)).ShouldBe(1000);
                (Script.FlatLine(plant, place, factor, hour), Script.Copied(plant, place, hour)).ShouldBe((false, hour));
            }
    }

    [Fact]
    public void Before_its_first_start_the_city_exceeds_only_on_the_mornings_of_its_supervision_orders()
    {
        var first = new DateTime(2027, 1, 10);
        var exceeding =
            from each in CityPlants.Read(City).Index()
            let plant = each.Item with
            {
                FirstDay = DateOnly.FromDateTime(first),
            }
            from factor in plant.Factors
            where factor.Code == Script.Worst(plant)
            from hour in Enumerable.Range(0, 29 * 24).Select(at => first.AddDays(-30).AddHours(at))
            where Script.Excess(plant, each.Index, factor, hour) > 1
            select $"{each.Index} {hour.DayOfWeek}";
        exceeding.Distinct().ShouldBe(["4 Tuesday", "4 Thursday", "9 Tuesday", "9 Thursday"], ignoreOrder: true);
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(4, 6)]
    public void Every_day_holds_an_exceedance_to_look_at(int place, int hours)
    {
        var plant = CityPlants.Read(City)[place];
        for (var day = new DateTime(2026, 11, 1); day.Month == 11; day = day.AddDays(1))
            Enumerable
                .Range(0, 24)
                .Count(h => Script.Excess(plant, place, plant.Factors.First(f => f.Code == Script.Worst(plant)), day.AddHours(h)) > 1)
                .ShouldBeGreaterThanOrEqualTo(hours);
    }
}
