using System.Text;
using System.Text.Json;
using Qingjian.Registry.Rivers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Rivers;

public class RiverNetworkTests
{
    // Two springs meet at 110,34; a hundredth of a degree is 1112 m to the north.
    private static readonly RiverNetwork Rivers = new([
        Reach("main", null, [110, 34], [110, 33.9]),
        Reach("left", "main", [109.9, 34.1], [110, 34]),
        // Drawn against the water.
        Reach("right", "main", [110, 34], [110, 34.1]),
        Reach("other", null, [110.5, 34], [110.5, 33.9]),
    ]);

    [Fact]
    public void A_place_sees_what_flows_to_it_from_every_arm_and_nothing_below()
    {
        var above = Rivers.FindUpstream(Rivers.FindSpot(new(110.001, 33.95))!, 10_000);
        above.Keys.ShouldBe(["main", "left", "right"], ignoreOrder: true);
        Down(110, 34.03).ShouldBe(8895, 2);
        Down(110, 33.96).ShouldBe(1112, 2);
        Down(110, 33.94).ShouldBeNull("below the place");
        Down(110, 34.06).ShouldBeNull("farther than ten kilometres");
        Down(110.5, 33.95).ShouldBeNull("another river");
        Rivers.FindSpot(new(110.03, 33.95)).ShouldBeNull("too far from every reach");
        // Where the arms meet, both lie upstream.
        Rivers.FindUpstream(Rivers.FindSpot(new(110, 34))!, 5_000).Keys.ShouldBe(["main", "left", "right"], ignoreOrder: true);

        double? Down(double lon, double lat) => Rivers.MeasureDownstream(Rivers.FindSpot(new(lon, lat))!, above) is { } metres ? Math.Round(metres) : null;
    }

    [Fact]
    public void A_ring_of_reaches_ends()
    {
        var ring = new RiverNetwork([Reach("a", "b", [110, 34], [110, 33.9]), Reach("b", "a", [110, 33.9], [110, 34])]);
        ring.FindUpstream(ring.FindSpot(new(110, 33.95))!, 1_000_000).Count.ShouldBe(2);
    }

    private static RiverReach Reach(string code, string? next, params double[][] line) =>
        new()
        {
            Id = code,
            Code = code,
            Next = next,
            Line = line,
        };
}

public static class Approximately
{
    public static void ShouldBe(this double? value, double expected, double within) => value.ShouldNotBeNull().ShouldBe(expected, within);
}

public abstract class RiverTests(HostFixture host)
{
    private const string Network = """
        { "type": "FeatureCollection", "features": [
          { "type": "Feature", "properties": { "HYRIV_ID": 41, "NEXT_DOWN": 42, "name": "测河" },
            "geometry": { "type": "LineString", "coordinates": [[110, 34.1], [110, 34]] } },
          { "type": "Feature", "properties": { "HYRIV_ID": 42, "NEXT_DOWN": 0, "name": "测河" },
            "geometry": { "type": "MultiLineString", "coordinates": [[[110, 34], [110, 33.95]], [[110, 33.95], [110, 33.9]]] } } ] }
        """;

    [Fact]
    public async Task Reaches_come_from_geojson_or_a_table_and_name_who_discharges_upstream()
    {
        using var engineer = await host.Engineer();
        var batch = await Send(Network, "河网.geojson", "数据来源", "测试水系，CC BY 4.0");
        (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32()).ShouldBe((2, 0), batch.ToString());
        await engineer.TakeIn(batch);
        await Plant("上游甲厂", 34.03, 34.031, "water");
        await Plant("上游气厂", 34.02, 34.02, "air");
        await Plant("下游乙厂", 33.92, 33.92, "water");
        // The works lie outside the ring, their outlet does not.
        await Plant("上游远厂", 34.06, 34.032, "water");

        var rows = await Upstream("110.01,33.95,10");
        rows.Select(row => row.Text("name")).ShouldBe(["上游甲厂", "上游远厂"]);
        var mouth = rows[0].GetProperty("upstream");
        (mouth.Text("outlet"), mouth.Text("water")).ShouldBe(("DW001 DW001排放口", "测河"));
        mouth.GetProperty("metres").GetInt32().ShouldBeInRange(8990, 9020);
        (await Upstream("110.01,33.95,3")).ShouldBeEmpty();
        var map = await engineer.GetAsync("/api/rivers?within=110.01,33.95,10").Done();
        map.GetProperty("upstream").GetArrayLength().ShouldBe(2);
        map.GetProperty("credits")[0].GetString().ShouldBe("测试水系，CC BY 4.0");
        (await engineer.GetStringAsync("/api/sources/within/export?format=csv&river=true&within=110.01,33.95,10&columns=name,river,upstream")).ShouldContain(
            "上游甲厂,测河,9.0"
        );
        (await Upstream("110.1,33.95,10")).ShouldBeEmpty();
        (await engineer.GetAsync("/api/rivers?within=110.1,33.95,10").Done()).Text("whyNone").ShouldContain("2公里内没有登记的河段");

        var table = "河段编码,水体名称,下游河段编码,坐标串\n43,测溪,42,\"110.05 34.05, 110 34\"\n44,测溪,44,\"110.05 34.05\"\n";
        var second = await Send(table, "河网.csv", "数据来源", "");
        (second.GetProperty("good").GetInt32(), second.GetProperty("bad").GetInt32()).ShouldBe((1, 1), second.ToString());
        await engineer.TakeIn(second);
        (await engineer.GetAsync("/api/rivers").Done()).GetProperty("reaches").GetArrayLength().ShouldBe(3);
        await engineer.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "换成新的河网" }).Done();
        (await engineer.GetAsync("/api/rivers").Done()).GetProperty("reaches").EnumerateArray().ShouldHaveSingleItem().Text("code").ShouldBe("43");

        Task<JsonElement> Send(string content, string name, string given, string value) =>
            Lists.AsPage(
                engineer,
                "rivers",
                Encoding.UTF8.GetBytes(content),
                name,
                new() { ["given"] = JsonSerializer.Serialize(new Dictionary<string, string> { [given] = value }) }
            );

        async Task Plant(string name, double at, double outlet, string medium)
        {
            var plant = (await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise(name, lon: 110.005, lat: at)).Done()).Id();
            var form = JsonSerializer.SerializeToNode(RegistryHosts.Outlet(medium == "water" ? "DW001" : "DA001", medium))!;
            (form["longitude"], form["latitude"]) = (110.005, outlet);
            await engineer.PostAsJsonAsync($"/api/sources/{plant}/outlets", form).Done();
        }

        async Task<List<JsonElement>> Upstream(string within) =>
            [.. (await engineer.GetAsync($"/api/sources/within?river=true&within={within}").Done()).GetProperty("items").EnumerateArray()];
    }
}

[Trait("run", "quick")]
public sealed class RiverOnSqlite(SqliteHost host) : RiverTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class RiverOnPostgres(PostgresHost host) : RiverTests(host), IClassFixture<PostgresHost>;
