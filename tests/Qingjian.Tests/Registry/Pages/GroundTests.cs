using System.Text;
using System.Text.Json;
using Qingjian.Registry.Zones;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Pages;

/// <summary>What lies on the map without being a plant: zones, outfalls, water sources.</summary>
[Drives(typeof(ZoneImport))]
public abstract class GroundTests(HostFixture host)
{
    [Fact]
    public async Task Zones_come_from_GeoJSON_or_a_table_and_change_only_when_asked()
    {
        using var engineer = await host.Engineer();
        const string drawn = """
            {"type":"FeatureCollection","features":[{"type":"Feature","properties":{"名称":"测水库","类别":"一级保护区"},
            "geometry":{"type":"Polygon","coordinates":[[[110,33],[110.1,33],[110.1,33.1],[110,33]]]}}]}
            """;
        await engineer.TakeIn(await Lists.AsPage(engineer, "zones", Encoding.UTF8.GetBytes(drawn), "区.geojson", []));
        const string table =
            "名称,类别,边界\n城北,2类,110，33；110.1，33；110.1，33.1\n城南,5类,110 33 110.1 33 110.1 33.1\n城西,1类区,33 110 33 111 34 111\n测水库,一级保护区,110 33 110.2 33 110.2 33.2\n";
        var batch = await Lists.AsPage(engineer, "zones", table);
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行3 类别", "行4 边界", "行5 名称"]);
        await engineer.TakeIn(batch);
        var noise = (await engineer.GetAsync("/api/zones").Done()).EnumerateArray().ShouldHaveSingleItem();
        (noise.Text("name"), noise.GetProperty("rings")[0].GetArrayLength()).ShouldBe(("城北 2类声环境功能区", 4));
        await engineer.TakeIn(await Lists.AsPage(engineer, "zones", table, changes: true));
        (await engineer.GetAsync("/api/zones?water=true").Done())[0].GetProperty("rings")[0][1][0].GetDouble().ShouldBe(110.2);

        using var county = await host.Engineer("611021");
        var namesake = await Lists.AsPage(county, "zones", "名称,类别,边界\n城北,2类,110.1 34.1 110.2 34.1 110.2 34.2\n", changes: true);
        Lists.Faults(namesake).ShouldHaveSingleItem().ShouldContain("不在本区县");
    }

    [Fact]
    public async Task An_outfall_lies_upstream_by_itself_and_a_water_source_lacks_no_logger()
    {
        using var engineer = await host.Engineer();
        await engineer.TakeIn(await Lists.AsPage(engineer, "rivers", "河段编码,水体名称,坐标串\n71,测江,109.5 33.6 109.5 33.5\n"));
        foreach (var (name, kind) in new[] { ("测江排污口", "river-outfall"), ("测江水源地", "water-source") })
        {
            var form = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise(name, division: "611025", lon: 109.501, lat: 33.55))!;
            form["kind"] = kind;
            await engineer.PostAsJsonAsync("/api/sources", form).Done();
        }
        (await engineer.GetAsync("/api/sources/within?within=109.5,33.51,10&river=true").Done()).Each("items", "name").ShouldBe(["测江排污口"]);
        (await engineer.GetAsync("/api/sources?q=测江水源").Done()).Each("items", "condition").ShouldBe(["在册"]);
        (await engineer.GetAsync("/api/sources/map?q=测江水源").Done()).Each("spots", "condition").ShouldBe(["在册"]);
    }
}

[Trait("run", "full")]
public sealed class GroundOnSqlite(SqliteHost host) : GroundTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class GroundOnPostgres(PostgresHost host) : GroundTests(host), IClassFixture<PostgresHost>;
