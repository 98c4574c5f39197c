using System.Globalization;
using System.Text.Json;
using Qingjian.Registry.Places;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Pages;

public class ReachTests
{
    // Five kilometres are 0.044966 degrees to the north, and 0.054156 to the east at this latitude.
    [Theory]
    [InlineData(109.9, 33.87 + 0.04492, true)]
    [InlineData(109.9, 33.87 + 0.04501, false)]
    [InlineData(109.9 + 0.05410, 33.87, true)]
    [InlineData(109.9 - 0.05421, 33.87, false)]
    [InlineData(109.9 + 0.04, 33.87 + 0.04, false)]
    public void A_ring_is_round_on_the_earth_not_in_degrees(double lon, double lat, bool inside)
    {
        var reach = Reach.Read("109.9,33.87,5")!;
        reach.Contains(new Coordinates(lon, lat)).ShouldBe(inside);
        if (inside)
            (lon > reach.West && lon < reach.East && lat > reach.South && lat < reach.North).ShouldBeTrue();
    }

    // Half way between two corners the border runs six metres north of the mean of their latitudes, as the map draws it.
    [Theory]
    [InlineData(33.90003, true)]
    [InlineData(33.90009, false)]
    public void The_border_of_an_area_runs_where_it_was_drawn(double lat, bool inside) =>
        Reach.Read("109.8,33.8;110,33.8;110,34")!.Contains(new Coordinates(109.9, lat)).ShouldBe(inside);

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("109.9,33.87")]
    [InlineData("109.9,33.87,0")]
    [InlineData("109.9,33.87,500")]
    [InlineData("109.9,33.87,NaN")]
    [InlineData("33.87,109.9,5")]
    [InlineData("109.8,33.8;110,33.8")]
    [InlineData("109.8,33.8;110,33.8;110")]
    public void What_is_no_part_of_the_map_is_none(string? text) => Reach.Read(text).ShouldBeNull();

    [Theory]
    [InlineData(109.9, 34.0, "北")]
    [InlineData(110.0, 33.87, "东")]
    [InlineData(109.8, 33.78, "西南")]
    [InlineData(109.899, 34.0, "北")]
    public void A_direction_is_said_as_people_say_it(double lon, double lat, string word) =>
        Compass.ToWord(new Coordinates(109.9, 33.87).DegreesTo(new Coordinates(lon, lat))).ShouldBe(word);
}

public class WindTests
{
    [Theory]
    [InlineData(0, 2)]
    [InlineData(22.4, 2)]
    [InlineData(22.6, 1)]
    [InlineData(338, 1)]
    [InlineData(180, 0)]
    public void A_source_counts_the_hours_in_which_the_wind_came_from_it(double direction, int hours) =>
        Wind.Read("0,15,90")!.CountHoursFrom(direction).ShouldBe(hours);

    [Theory]
    [InlineData("N")]
    [InlineData("361")]
    [InlineData("10,,20")]
    public void What_is_no_wind_is_none(string text) => Wind.Read(text).ShouldBeNull();
}

public abstract class SourcesWithinTests(HostFixture host)
{
    [Fact]
    public async Task Who_asks_for_a_ring_gets_the_sources_inside_nearest_first_and_only_those_of_the_own_area()
    {
        using var engineer = await host.Engineer();
        foreach (var (name, north) in new[] { ("圈内远厂", 0.04492), ("圈外一厂", 0.04501), ("圈内近厂", 0.01) })
            await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise(name, lon: 109.9, lat: 33.87 + north)).Done();
        var rows = await Inside(engineer, "109.9,33.87,5");
        rows.Select(row => row.Text("name")).ShouldBe(["圈内近厂", "圈内远厂"]);
        (rows[0].GetProperty("metres").GetInt32(), rows[0].Text("direction")).ShouldBe((1112, "北"));
        (await Inside(engineer, "109.8,33.8;110,33.8;110,33.9;109.8,33.9")).ShouldHaveSingleItem().Text("name").ShouldBe("圈内近厂");

        // Wind from the south came past none of them.
        (await Inside(engineer, "109.9,33.87,5&wind=350,180"))[0].GetProperty("upwindHours").GetInt32().ShouldBe(1);
        (await Inside(engineer, "109.9,33.87,5&wind=180")).ShouldBeEmpty();
        (await engineer.GetAsync("/api/sources/within?within=109.9,33.87,5&wind=north").Refused()).Status.ShouldBe(422);

        using var neighbour = await host.Engineer("611021");
        (await Inside(neighbour, "109.9,33.87,5")).ShouldBeEmpty();

        // The export has the rows that the page shows.
        var sheet = await engineer.GetStringAsync($"/api/sources/within/export?format=csv&within=109.9,33.87,5&q={Uri.EscapeDataString("圈")}");
        sheet.Split("\r\n", StringSplitOptions.RemoveEmptyEntries).Length.ShouldBe(3);
        sheet.ShouldContain("圈内近厂,1.11,北,未联网", customMessage: sheet);
        (await engineer.GetStringAsync("/api/sources/within/export?format=csv&within=109.9,33.87,5&condition=%E8%B6%85%E6%A0%87")).ShouldNotContain("圈内");
        (await engineer.GetAsync("/api/sources/within?within=here").Refused()).Status.ShouldBe(422);
    }

    private static async Task<List<JsonElement>> Inside(HttpClient client, string within) =>
        [
            .. (
                await client.GetAsync(string.Create(CultureInfo.InvariantCulture, $"/api/sources/within?within={within}&q={Uri.EscapeDataString("圈")}")).Done()
            )
                .GetProperty("items")
                .EnumerateArray(),
        ];
}

[Trait("run", "full")]
public sealed class SourcesWithinOnSqlite(SqliteHost host) : SourcesWithinTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class SourcesWithinOnPostgres(PostgresHost host) : SourcesWithinTests(host), IClassFixture<PostgresHost>;
