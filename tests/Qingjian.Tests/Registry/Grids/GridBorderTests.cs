using Qingjian.Registry.Grids;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Grids;

[Drives(typeof(GridBorders))]
public abstract class GridBorderTests(HostFixture host)
{
    [Fact]
    public async Task A_place_lies_in_the_smallest_grid_that_holds_it_whatever_datum_its_border_came_in()
    {
        using var engineer = await host.Engineer();
        var (county, town) = (await Grid(engineer, "商州边界网格", "611002"), await Grid(engineer, "城关边界网格", "611002001"));
        await Draw(engineer, county, Square(109.8, 33.75, 110.1, 34.05)).Done();
        // In GCJ-02 the same ground has other numbers: about 470 m to the east here.
        await Draw(engineer, town, Feature(Square(109.9, 33.85, 109.95, 33.9)), "gcj02").Done();
        (await At(engineer, "109.92,33.87")).ShouldBe(["城关边界网格", "商州边界网格"]);
        (await At(engineer, "109.9479,33.87")).ShouldBe(["商州边界网格"]);
        (await At(engineer, "109.85,33.8")).ShouldBe(["商州边界网格"]);
        (await At(engineer, "109.7,33.7")).ShouldBeEmpty();

        // Drawn again, with the version that was shown.
        (await Draw(engineer, town, Square(109.9, 33.85, 109.91, 33.86), version: 7).Refused()).Status.ShouldBe(409);
        await Draw(engineer, town, Square(109.9, 33.85, 109.91, 33.86), version: 1).Done();
        (await At(engineer, "109.92,33.87")).ShouldBe(["商州边界网格"]);

        using var neighbour = await host.Engineer("611021");
        (await At(neighbour, "109.92,33.87")).ShouldBeEmpty();
        (await Draw(neighbour, town, Square(109.9, 33.85, 109.91, 33.86)).Refused()).Status.ShouldBe(404);
    }

    [Fact]
    public async Task What_is_no_border_says_what_to_do()
    {
        using var engineer = await host.Engineer();
        var grid = await Grid(engineer, "无边网格", "611002");
        foreach (
            var (shape, word) in new (object, string)[]
            {
                (new { type = "Point", coordinates = new[] { 109.9, 33.8 } }, "未找到封闭的边界"),
                (new { type = "Polygon", coordinates = "x" }, "不是GeoJSON的面"),
                (new { type = "Polygon", coordinates = new[] { new[] { new[] { 33.8, 109.9 }, [33.9, 109.9], [33.9, 110], [33.8, 109.9] } } }, "先经度后纬度"),
                (Square(108.9, 34.2, 109, 34.3), "不在"),
            }
        )
        {
            var (status, problem) = await Draw(engineer, grid, shape).Refused();
            status.ShouldBe(422);
            problem.ToString().ShouldContain(word);
        }
    }

    private static async Task<string> Grid(HttpClient engineer, string name, string division) =>
        (
            await engineer
                .PostAsJsonAsync(
                    "/api/grids",
                    new
                    {
                        name,
                        division,
                        keeper = "王网格",
                    }
                )
                .Done()
        ).Id();

    private static object Square(double west, double south, double east, double north) =>
        new { type = "Polygon", coordinates = new[] { new[] { new[] { west, south }, [east, south], [east, north], [west, north], [west, south] } } };

    private static object Feature(object geometry) =>
        new
        {
            type = "FeatureCollection",
            features = new[]
            {
                new
                {
                    type = "Feature",
                    properties = new { },
                    geometry,
                },
            },
        };

    private static Task<HttpResponseMessage> Draw(HttpClient client, string grid, object shape, string datum = "cgcs2000", int version = 0) =>
        client.PutAsJsonAsync(
            $"/api/grids/{grid}/border",
            new
            {
                shape,
                datum,
                version,
            }
        );

    private static async Task<List<string>> At(HttpClient client, string place) =>
        [.. (await client.GetAsync($"/api/grids/at?place={place}").Done()).EnumerateArray().Select(grid => grid.Text("name"))];
}

[Trait("run", "full")]
public sealed class GridBorderOnSqlite(SqliteHost host) : GridBorderTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class GridBorderOnPostgres(PostgresHost host) : GridBorderTests(host), IClassFixture<PostgresHost>;
