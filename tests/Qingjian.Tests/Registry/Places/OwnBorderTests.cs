using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Home;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Shapes;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Places;

[Drives(typeof(PreviewBorders), typeof(KeepBorders), typeof(KeepZones), typeof(MisplacedSources))]
public abstract class OwnBorderTests(HostFixture host)
{
    private IDivisions Divisions => host.Services.GetRequiredService<IDivisions>();

    [Fact]
    public async Task A_city_works_without_borders_then_loads_them_with_a_zone_and_can_take_them_back()
    {
        using var admin = await host.As(Role.SecurityAdministrator, "000000");
        using var engineer = await host.Engineer("640100");
        using var citizen = host.Anonymous();
        (await Preview(admin, ShapeReaderTests.Sample("areas.geojson")).Code()).ShouldBe("home-unchosen");
        (await citizen.Read("/api/regions/000000/ground")).GetProperty("features").GetArrayLength().ShouldBe(0);
        await admin.PutAsJsonAsync("/api/place", new { division = "640100" }).Done();
        await admin
            .PostAsJsonAsync(
                "/api/organisations",
                new
                {
                    name = "银川市生态环境局",
                    shortName = "市局",
                    kind = "bureau",
                    division = "640100",
                    closed = false,
                    version = 0,
                }
            )
            .Done();
        await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("灵武甲厂", division: "640181", lon: 106.361, lat: 38.112)).Done();

        // Without borders the map has the county where its sources are, and a position goes to the city's bureau.
        var ground = await citizen.Read("/api/regions/000000/ground");
        ground.GetProperty("bordered").GetBoolean().ShouldBeFalse();
        ground
            .GetProperty("features")
            .EnumerateArray()
            .ShouldHaveSingleItem()
            .GetProperty("geometry")
            .GetProperty("coordinates")
            .ToString()
            .ShouldBe("[106.35,38.1]");
        Task<HttpResponseMessage> Goes(string lon, string lat) => citizen.GetAsync($"/api/public/complaints/destination?longitude={lon}&latitude={lat}");
        (await Goes("106.6", "38.1").Done()).Text("desk").ShouldBe("银川市生态环境局");
        (await Goes("109.94", "33.87").Code()).ShouldBe("complaint-elsewhere");
        await citizen
            .PostAsJsonAsync(
                "/api/public/complaints",
                new
                {
                    kind = "smell",
                    place = "河边",
                    text = "夜里有味",
                    longitude = 106.6,
                    latitude = 38.1,
                }
            )
            .Done();
        using var lead = await host.As(Role.EnforcementLead, "640100");
        var id = (await lead.Read("/api/complaints")).Each("items", "id").ShouldHaveSingleItem();
        (await lead.Read($"/api/complaints/{id}")).GetProperty("thing").GetProperty("longitude").GetDouble().ShouldBe(106.6);
        (await Step()).ShouldBe((0, 6));

        // The datum of a file that does not name one is asked for.
        (await Preview(admin, ShapeReaderTests.Sample("areas.geojson")).Done()).GetProperty("asksDatum").GetBoolean().ShouldBeTrue();
        var shifted = await Preview(admin, ShapeReaderTests.Sample("areas.geojson"), "?datum=gcj02").Done();
        shifted.GetProperty("shapes")[0].GetProperty("polygons")[0][0][0][0].GetDouble().ShouldBeInRange(106.294, 106.297);
        (await Preview(admin, ShapeReaderTests.Sample("xian80.zip")).Code()).ShouldBe("shape-datum");
        (await Preview(admin, """{"type":"Point","coordinates":[106,38]}"""u8.ToArray()).Code()).ShouldBe("border-no-area");
        var elsewhere = """{"properties":{"gb":"156640181"},"geometry":{"type":"Polygon","coordinates":[[[109,38],[110,38],[110,39]]]}}""";
        (await Preview(admin, Encoding.UTF8.GetBytes(elsewhere)).Done()).GetProperty("notes")[0].GetString()!.ShouldContain("有1家在边界之外");

        var preview = await Preview(admin, ShapeReaderTests.Sample("gauss-gbk.zip")).Done();
        preview.GetProperty("asksDatum").GetBoolean().ShouldBeFalse();
        var shapes = preview.GetProperty("shapes");
        shapes.EnumerateArray().Select(shape => shape.GetProperty("division").GetString()).ShouldBe(["640104", "640181", null]);
        Divisions.Locate(106.35, 38.5).ShouldBeNull();

        (await admin.PostAsJsonAsync("/api/place/zones", new { name = "灵武市" }).Code()).ShouldBe("zone-name");
        (await admin.PostAsJsonAsync("/api/place/zones", new { name = "宁东", code = "640104" }).Code()).ShouldBe("zone-code");
        var zone = (await admin.PostAsJsonAsync("/api/place/zones", new { name = "宁东" }).Done()).Text("code");
        await admin.PutAsJsonAsync($"/api/place/zones/{zone}", new { name = "宁东基地", version = 1 }).Done();
        using var ofCounty = await host.As(Role.SecurityAdministrator, "640121");
        (await Store(ofCounty, ("640104", shapes[0])).Code()).ShouldBe("border-unfit");
        (await ofCounty.DeleteAsync($"/api/place/zones/{zone}").Refused()).Status.ShouldBe(404);
        await Store(admin, ("640104", shapes[0]), ("640181", shapes[1]), (zone, shapes[2])).Done();

        new[] { Divisions.Locate(106.35, 38.5), Divisions.Locate(106.42, 38.47), Divisions.Locate(107.04, 38.01), Divisions.Locate(106.6, 38.1) }.ShouldBe([
            "640104",
            null,
            "640181",
            zone,
        ]);
        (await Goes("106.6", "38.1").Done()).Text("divisionName").ShouldBe("银川市宁东基地");
        (await citizen.Read("/api/public/complaints/ground")).Each("counties", "name").ShouldContain("宁东基地");
        (await engineer.Read("/api/divisions/tree"))[0].Each("children", "code").ShouldContain(zone);
        (await citizen.Read("/api/regions/640000")).GetProperty("features")[0].GetProperty("properties").Text("name").ShouldBe("银川市");
        (await Step()).ShouldBe((3, 7));

        // A source and a post in the zone: he sees its sources and no others.
        (await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("界外厂", division: zone, lon: 106.35, lat: 38.5)).Refused())
            .Problem.ToString()
            .ShouldContain("而在银川市兴庆区");
        await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("宁东乙厂", division: "宁东基地", lon: 106.6, lat: 38.1)).Done();
        using var inZone = await host.Engineer(zone);
        (await inZone.Read("/api/sources")).Each("items", "name").ShouldBe(["宁东乙厂"]);
        (await admin.DeleteAsync($"/api/place/zones/{zone}").Code()).ShouldBe("zone-in-use");

        // Two shapes for one county replace its border as one.
        await Store(admin, ("640104", shapes[0]), ("640104", shapes[1])).Done();
        await admin.PostAsJsonAsync("/api/place/borders/remove", new { divisions = new List<string> { "640181", zone } }).Done();
        Divisions.Locate(106.6, 38.1).ShouldBe("640104");

        // The new border puts 灵武甲厂 into 兴庆区, and it is moved there. After the next change of borders it is kept where it is.
        var misplaced = await engineer.Read("/api/sources/misplaced");
        misplaced.Each("items", "foundName").ShouldBe(["银川市兴庆区"]);
        (await admin.Read("/api/place")).GetProperty("sourcesMisplaced").GetInt32().ShouldBe(1);
        using var ofLingwu = await host.Engineer("640181");
        using var ofXingqing = await host.Engineer("640104");
        var ids = misplaced.Each("items", "id");
        (await ofLingwu.PostAsJsonAsync("/api/sources/misplaced/settle", new { ids, keep = false }).Code()).ShouldBe("beyond-area");
        await engineer.PostAsJsonAsync("/api/sources/misplaced/settle", new { ids, keep = false }).Done();
        (await ofXingqing.Read("/api/sources")).Each("items", "name").ShouldBe(["灵武甲厂"]);
        await Store(admin, ("640104", shapes[0]), ("640181", shapes[1])).Done();
        await engineer.PostAsJsonAsync("/api/sources/misplaced/settle", new { ids, keep = true }).Done();
        (await engineer.Read("/api/sources/misplaced")).Each("items", "id").ShouldBeEmpty();
        (await ofXingqing.Read("/api/sources")).Each("items", "name").ShouldBe(["灵武甲厂"]);
        await Store(admin, ("640104", shapes[0]), ("640104", shapes[1])).Done();
        await admin.PostAsJsonAsync("/api/place/borders/remove", new { divisions = new List<string> { "640181" } }).Done();

        // What holds for the whole city is not for the administrator of one county.
        using var ofOneCounty = await host.As(Role.SystemAdministrator, "640104");
        using var ofCity = await host.As(Role.SystemAdministrator, "640100");
        (await ofOneCounty.PostAsync("/api/settings/backup/key", null).Code()).ShouldBe("beyond-area");
        await ofCity.PostAsync("/api/settings/backup/key", null).Done();

        var slip = (await admin.PostAsJsonAsync("/api/place/zones", new { name = "误添区", code = "640171" }).Done()).Text("code");
        await admin.DeleteAsync($"/api/place/zones/{slip}").Done();
        (await admin.Read("/api/place")).Each("parts", "name").ShouldBe(["兴庆区", "西夏区", "金凤区", "永宁县", "贺兰县", "灵武市", "宁东基地"]);

        await host.Restart();
        (Divisions.Locate(106.6, 38.1), Divisions.NameOf(slip), Divisions.CodeOf("误添区", "")).ShouldBe(("640104", "银川市误添区", "误添区"));
    }

    internal static Task<HttpResponseMessage> Store(HttpClient admin, params (string Division, JsonElement Shape)[] pieces) =>
        admin.PutAsJsonAsync(
            "/api/place/borders",
            new { origin = "县界.zip", pieces = pieces.Select(piece => new { division = piece.Division, polygons = piece.Shape.GetProperty("polygons") }) }
        );

    private static Task<HttpResponseMessage> Preview(HttpClient admin, byte[] file, string query = "") =>
        admin.PostAsync($"/api/place/borders/preview{query}", new MultipartFormDataContent { { new ByteArrayContent(file), "file", "border" } });

    private async Task<(int, int)> Step()
    {
        var part = (await host.InScope(scope => scope.GetServices<IOpeningSource>().OfType<PlaceOpening>().Single().Read(default))).Single();
        part.Lacks.ShouldHaveSingleItem().Stops.ShouldBeNull();
        return (part.Ready, part.Of);
    }
}

[Trait("run", "quick")]
public sealed class OwnBorderOnSqlite(SqliteHost host) : OwnBorderTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class OwnBorderOnPostgres(PostgresHost host) : OwnBorderTests(host), IClassFixture<PostgresHost>;
