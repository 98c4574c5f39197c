using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using Qingjian.Ambient.Surveys;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Grids;
using Qingjian.Registry.Places;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Shapes;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>Areas, lines, places and tracks from the file to the store.</summary>
[Drives(typeof(PreviewSurvey), typeof(ReadGridFile))]
public abstract class ShapeImportTests(HostFixture host)
{
    private const string Reported = "reported-faults-2";

    [FactWithShared(Reported)]
    public async Task The_reported_zones_and_the_river_are_stored_as_they_were_drawn()
    {
        using var engineer = await host.Engineer();
        await engineer.TakeIn(await Send(engineer, "zones", "zones-three-parts.csv"));
        var wells = await Zone(engineer, "试验三井水源");
        (wells.Length, Holds(wells, 110.2, 33.78), Holds(wells, 110.21, 33.71)).ShouldBe((3, false, true));

        await engineer.TakeIn(await Send(engineer, "zones", "zones-corner-table.csv"));
        Outline.FormatCorners((await Zone(engineer, "试验水库")).Single()).ShouldBe("110.1 33.8, 110.12 33.8, 110.12 33.82, 110.1 33.82, 110.1 33.8");

        var park = await Send(engineer, "zones", "zones-park.kml", new() { ["given"] = """{"类别":"园区"}""" });
        var drawn = (await Shapes(engineer, park)).ShouldHaveSingleItem();
        (drawn.Text("name"), Rings(drawn).Single().Length).ShouldBe(("试验园区", 5));
        (await engineer.TakeIn(park)).GetProperty("taken").GetInt32().ShouldBe(1);

        await engineer.TakeIn(await Send(engineer, "rivers", "rivers-parts-out-of-order.geojson"));
        var reach = (await engineer.Read("/api/rivers")).GetProperty("reaches").EnumerateArray().Single(one => one.Text("code") == "SY-01");
        Outline.FormatCorners(reach.GetProperty("line").Deserialize<double[][]>()!).ShouldBe("109.95 33.86, 110 33.83, 110.05 33.8, 110.1 33.78");
    }

    [FactWithShared(Reported)]
    public async Task The_reported_tracks_keep_their_plume_and_lose_their_jump()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var high = await officer.Read($"{await Enter(officer, await Upload(officer, Shared("track-over-range.csv")))}/track");
        var spot = high.GetProperty("spots").EnumerateArray().ShouldHaveSingleItem().GetProperty("found");
        (spot.GetProperty("points").GetInt32(), spot.GetProperty("peak").GetDouble(), spot.GetProperty("aboveRange").GetBoolean()).ShouldBe((4, 2000, true));
        high.GetProperty("notes")[0].ToString().ShouldContain("4个值超出量程，按至少2000ppb计");

        var jumped = await Enter(officer, await Upload(officer, Shared("track-jump.csv")));
        (await officer.Read(jumped)).GetProperty("thing").GetProperty("metres").GetInt32().ShouldBeInRange(850, 950);
        (await officer.Read($"{jumped}/track")).GetProperty("notes")[0].ToString().ShouldContain("1个点位置跳变");
    }

    [Fact]
    public async Task The_columns_of_a_track_are_shown_and_can_be_chosen_before_it_is_kept()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        const string file = "时间,X,Y,泵流量,温室气体\n2026-11-03 10:00:00,109.93,33.87,1.5,420\n2026-11-03 10:00:05,109.9304,33.87,1.5,431";
        var fileId = await Upload(officer, Encoding.UTF8.GetBytes(file));
        var proposed = await officer.PostAsJsonAsync("/api/surveys/preview", new { fileId, datum = "cgcs2000" }).Done();
        proposed.Each("columns", "use").ShouldBe(["time", "unread", "unread", "unread", "unread"]);
        proposed.Text("fault").ShouldContain("指定对应的两列");

        object[] columns = [.. "time longitude latitude unread factor".Split(' ').Select((use, at) => new { at, use })];
        var track = (
            await officer
                .PostAsJsonAsync(
                    "/api/surveys/preview",
                    new
                    {
                        fileId,
                        datum = "cgcs2000",
                        columns,
                    }
                )
                .Done()
        ).GetProperty("track");
        (track.GetProperty("metres").GetInt32(), track.GetProperty("notes")[0].ToString()).ShouldBe((36, "未读取的列：泵流量。"));
        (await officer.Read(await Enter(officer, fileId, columns))).GetProperty("thing").Text("factors").ShouldBe("温室气体");
    }

    [Fact]
    public async Task A_table_of_corners_may_have_merged_cells_metres_parts_and_holes()
    {
        using var engineer = await host.Engineer();
        const string table = """
            水源保护区拐点坐标（2000国家大地坐标系）
            水源地名称,级别,拐点编号,坐标,
            ,,,X（m）,Y（m）
            甲水源,一级保护区,J1,3742000,37416000
            ,,J3,3743000,37417000
            ,,J2,3742000,37417000
            ,,J4,3743000,37416000
            ,二级保护区,1,3741000,415000
            ,,2,3741000,418000
            ,,3,3744000,418000
            ,,4,3744000,415000
            ,,1,3742000,416000
            ,,2,3742000,417000
            ,,3,3743000,417000
            ,,4,3743000,416000
            乙水源,一级保护区,1,3742000,37416000
            ,,2,,37417000
            ,,3,3743000,37417000
            ,,4,3743000,37416000
            """;
        var batch = await Lists.AsPage(engineer, "zones", table);
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("行号为17的");
        await engineer.TakeIn(batch);
        var (inner, outer) = (await Zone(engineer, "甲水源 一级"), await Zone(engineer, "甲水源 二级"));
        var middle = (East: inner[0][..4].Average(corner => corner[0]), North: inner[0][..4].Average(corner => corner[1]));
        middle.East.ShouldBe(110.098, 0.002);
        (Holds(inner, middle.East, middle.North), Holds(outer, middle.East, middle.North), Holds(outer, middle.East + 0.01, middle.North)).ShouldBe(
            (true, false, true)
        );
        var old = await Lists.AsPage(engineer, "zones", table.Replace("2000国家大地", "1980西安", StringComparison.Ordinal));
        Lists.Faults(old)[0].ShouldContain("西安80");
    }

    [Fact]
    public async Task Features_of_one_name_are_one_zone_and_a_long_border_comes_in_whole()
    {
        using var engineer = await host.Engineer();
        var circle = Enumerable.Range(0, 8000).Select(at => at * Math.Tau / 8000);
        var ring = string.Join(
            ',',
            circle.Select(a => string.Create(CultureInfo.InvariantCulture, $"[{110 + (0.05 * Math.Cos(a))},{33.8 + (0.05 * Math.Sin(a))}]"))
        );
        var file = $$"""
            {"spatialReference":{"wkid":4490},"features":[
            {"attributes":{"FID":0,"名称":"丙水源","类别":"准保护区"},"geometry":{"rings":[[{{ring}}]]} },
            {"attributes":{"FID":1,"名称":"丙水源","类别":"准保护区"},"geometry":{"rings":[[[110.2,33.7],[110.2,33.8],[110.3,33.8],[110.2,33.7]]]} }]}
            """;
        await engineer.TakeIn(await Lists.AsPage(engineer, "zones", Encoding.UTF8.GetBytes(file), "区.json", []));
        (await Zone(engineer, "丙水源")).Select(one => one.Length).ShouldBe([8001, 4]);
        var again = await Lists.AsPage(engineer, "zones", Encoding.UTF8.GetBytes(file), "区.json", []);
        again.GetProperty("rows").EnumerateArray().ShouldHaveSingleItem().GetProperty("changes").GetArrayLength().ShouldBe(0);

        const string walked = """
            <gpx xmlns="http://www.topografix.com/GPX/1/1"><trk><name>丁园区</name><trkseg><trkpt lat="33.8" lon="110.1"/><trkpt lat="33.8" lon="110.12"/>
            <trkpt lat="33.82" lon="110.12"/><trkpt lat="33.8001" lon="110.1"/></trkseg></trk></gpx>
            """;
        var park = await Lists.AsPage(engineer, "zones", Encoding.UTF8.GetBytes(walked), "园.gpx", new() { ["given"] = """{"类别":"园区"}""" });
        Holds(Rings((await Shapes(engineer, park)).Single()), 110.115, 33.805).ShouldBeTrue();

        var areas = await engineer.PostAsync("/api/grids/borders/read", Lists.Form(ShapeReaderTests.Sample("gauss-gbk.zip"), "网格.zip")).Done();
        areas.EnumerateArray().Count(area => area.GetProperty("polygons").GetArrayLength() > 0).ShouldBeGreaterThan(2);
        var corners = Encoding.UTF8.GetBytes("点号,经度,纬度\n1,110.1,33.8\n2,110.12,33.8\n3,110.12,33.82");
        (await engineer.PostAsync("/api/grids/borders/read", Lists.Form(corners, "网格.csv")).Done())[0].Text("words").ShouldStartWith("1块，3个拐点");
    }

    [Fact]
    public async Task Rows_lie_on_the_map_where_they_will_be_stored_and_a_doubtful_county_waits()
    {
        using var engineer = await host.Engineer();
        const string list = """
            企业名称,无代码,区划代码,行业代码,经度,纬度,坐标系
            地图甲厂,是,陕西省商洛市商州区城关街道北新街1号,3011,109.945,33.869,GCJ-02
            地图乙厂,是,商州区、洛南县,3011,,,
            地图丙厂,是,河南省商丘市梁园区,3011,,,
            """;
        var batch = await Lists.AsPage(engineer, "enterprises", list);
        var faults = Lists.Faults(batch);
        faults.Count.ShouldBe(2, string.Join('\n', faults));
        faults[0].ShouldContain("商洛市商州区、商洛市洛南县");
        faults[1].ShouldContain("商丘市梁园区不在您的管辖范围内");
        var point = (await Shapes(engineer, batch)).ShouldHaveSingleItem().GetProperty("point");
        point[0].GetDouble().ShouldBe(Qingjian.Vocabulary.Coordinates.FromGcj02(109.945, 33.869).Longitude, 1e-6);
        using var other = await host.Engineer();
        (await other.GetAsync($"/api/imports/batches/{batch.Id()}/shapes")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await engineer.TakeIn(batch);
        (await engineer.Read("/api/sources?q=地图甲厂")).Each("items", "division").ShouldBe(["611002001"]);
    }

    private static byte[] Shared(string name) => File.ReadAllBytes(SharedData.PathOf($"{Reported}/{name}"));

    private static Task<JsonElement> Send(HttpClient client, string kind, string name, Dictionary<string, string>? fields = null) =>
        Lists.AsPage(client, kind, Shared(name), name, fields ?? []);

    private static async Task<List<JsonElement>> Shapes(HttpClient client, JsonElement batch) =>
        [.. (await client.Read($"/api/imports/batches/{batch.Id()}/shapes")).GetProperty("shapes").EnumerateArray()];

    private static async Task<double[][][]> Zone(HttpClient client, string name) =>
        Rings((await client.Read("/api/zones?water=true")).EnumerateArray().Single(zone => zone.Text("name").StartsWith(name, StringComparison.Ordinal)));

    private static double[][][] Rings(JsonElement area) => area.GetProperty("rings").Deserialize<double[][][]>()!;

    private static bool Holds(double[][][] rings, double east, double north) => new Area(rings).Contains(new(east, north));

    private static async Task<string> Upload(HttpClient client, byte[] file) =>
        (await client.PostAsync("/api/files", Lists.Form(file, "走航.csv")).Done()).Id();

    private static async Task<string> Enter(HttpClient client, string fileId, object[]? columns = null)
    {
        var form = new
        {
            name = "走航",
            craft = "vehicle",
            datum = "cgcs2000",
            fileIds = new[] { fileId },
            columns,
        };
        return $"/api/surveys/{(await client.PostAsJsonAsync("/api/surveys", form).Done()).Id()}";
    }
}

[Trait("run", "quick")]
public sealed class ShapeImportOnSqlite(SqliteHost host) : ShapeImportTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ShapeImportOnPostgres(PostgresHost host) : ShapeImportTests(host), IClassFixture<PostgresHost>;
