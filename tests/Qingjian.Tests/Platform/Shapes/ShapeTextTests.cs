using System.Globalization;
using System.Text;
using NetTopologySuite.Geometries;
using Qingjian.Platform.Files.Shapes;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Registry.Places;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Shapes;

public sealed class ShapeTextTests
{
    [Theory]
    [InlineData("110.1 33.8, 110.12 33.8, 110.12 33.82, 110.1 33.82")]
    [InlineData("１１０．１，３３．８；110.12，33.8；110.12，33.82；110.1，33.82；")]
    [InlineData("110.1,33.8,0 110.12,33.8,0 110.12,33.82,0 110.1,33.82,0 110.1,33.8,0")]
    [InlineData("110.1 33.8 110, 110.12 33.8 35, 110.12 33.82 720.5, 110.1 33.82 -3")]
    [InlineData("1 110.1 33.8\n2 110.12 33.8\n3 110.12 33.82\n4 110.1 33.82")]
    [InlineData("J1(110.1,33.8)、J2(110.12,33.8)、J3(110.12,33.82)、J4(110.1,33.82)")]
    [InlineData("[[110.1,33.8],[110.12,33.8],[110.12,33.82],[110.1,33.82]]")]
    [InlineData("110°06′00″E 33°48′00″N；110°07′12″E 33°48′00″N；110°07′12″E 33°49′12″N；110°06′E 33°49′12″N")]
    [InlineData("北纬33.8 东经110.1，北纬33.8 东经110.12，北纬33.82 东经110.12，北纬33.82 东经110.1")]
    [InlineData("POLYGON Z ((110.1 33.8 500, 110.12 33.8 510, 110.12 33.82 520, 110.1 33.82 505, 110.1 33.8 500))")]
    [InlineData("SRID=4490;MultiPolygonZM (((110.1 33.8 5 1, 110.12 33.8 5 2, 110.12 33.82 5 3, 110.1 33.82 5 4, 110.1 33.8 5 1)))")]
    [InlineData("GEOMETRYCOLLECTION (POINT (110 33), POLYGON ((110.1 33.8, 110.12 33.8, 110.12 33.82, 110.1 33.82)))")]
    [InlineData("MULTILINESTRING ((110.12 33.82, 110.1 33.82, 110.1 33.8), (110.12 33.82, 110.12 33.8, 110.1 33.8))")]
    [InlineData("POLYGON ((110.1 33.8, 110.115 33.8, 110.115 33.82, 110.1 33.82)); POLYGON ((110.11 33.8, 110.12 33.8, 110.12 33.82, 110.11 33.82))")]
    [InlineData("110.1 33.8, 110.115 33.8, 110.115 33.82, 110.1 33.82; 110.11 33.8, 110.12 33.8, 110.12 33.82, 110.11 33.82")]
    [InlineData("""{"rings":[[[110.1,33.8],[110.1,33.82],[110.12,33.82],[110.12,33.8],[110.1,33.8]]],"spatialReference":{"wkid":4490}}""")]
    public void Every_way_to_write_a_square_is_that_square(string text) =>
        Made(text).SymmetricDifference(GeometryFactory.Default.ToGeometry(new(110.1, 110.12, 33.8, 33.82))).Area.ShouldBe(0, 1e-12);

    // On the central meridian a northing is the length of the meridian's arc: 3,652,748.04 m at 33° on the ellipsoid of CGCS2000.
    [Theory]
    [InlineData("37500000 3652748.04, 37501000 3652748.04, 37501000 3653748.04")]
    [InlineData("X=3652748.04 Y=19500000; X=3652748.04 Y=19501000; X=3653748.04 Y=19501000")]
    [InlineData("2000国家大地坐标系，3度带，中央经线111°：3652748.04 500000, 3652748.04 501000, 3653748.04 501000")]
    [InlineData("SRID=4546;POLYGON ((500000 3652748.04, 501000 3652748.04, 501000 3653748.04, 500000 3652748.04))")]
    public void Metres_become_degrees(string text)
    {
        var corner = Made(text).Coordinate;
        corner.X.ShouldBe(111, 2e-6);
        corner.Y.ShouldBe(33, 2e-6);
    }

    [Theory]
    [InlineData("33.8 110.1, 33.8 110.2, 33.9 110.2", true, "可能填反")]
    [InlineData("110.1 33.8, 110.2 33.8, 110.2", true, "无法配对")]
    [InlineData("110.1 33.8, 1102 33.8, 110.2 33.9, 110.1 33.9", true, "（1102，33.8）不在中国")]
    [InlineData("110.1 33.8, 110.2 33.9, 110.2 33.8, 110.1 33.9", true, "自相交")]
    [InlineData("110.1 33.8, 110.2 33.8, 110.3 33.8", true, "无法围成面")]
    [InlineData("LINESTRING (110.1 33.8, 110.2 33.8, 110.2 33.9)", true, "没有闭合")]
    [InlineData("MULTIPOLYGON (((110.1 33.8, 110.2 33.8, 110.2 33.9, 110.1 33.8)), ((110.3 33.8, 110", true, "不完整")]
    [InlineData("西安80 37500000 3652748, 37501000 3652748, 37501000 3653748", true, "1980西安坐标系")]
    [InlineData("SRID=32649;POLYGON ((500000 3652748, 501000 3652748, 501000 3653748, 500000 3652748))", true, "不能换算")]
    [InlineData("37500000 3652748, 3750100 3652748, 37501000 3653748", true, "核对位数")]
    [InlineData("MULTILINESTRING ((110 33.8, 110.1 33.8), (110.2 33.8, 110.3 33.8))", false, "相距9.2公里")]
    [InlineData("110 33.8, 110.1 33.8; 110.2 33.8, 110.3 33.8", false, "断成2段")]
    [InlineData("MULTILINESTRING ((110 33.8, 110.1 33.8), (110.1 33.8, 110.2 33.8), (110.1 33.9, 110.1 33.8))", false, "分叉")]
    public void What_is_no_shape_says_its_true_cause(string text, bool area, string words)
    {
        Read(text, area).Try(out _, out var why).ShouldBeFalse();
        why.Message.ShouldContain(words);
    }

    [Fact]
    public void The_parts_of_a_line_are_joined_where_their_ends_meet_within_a_metre() =>
        Made("MULTILINESTRING ((110.2 33.8, 110.3 33.8), (110.2 33.8, 110.100003 33.8), (110 33.8, 110.1 33.8))", area: false)
            .Coordinates.Select(corner => Math.Round(corner.X, 4))
            .ShouldBe([110, 110.1, 110.2, 110.3]);

    [Theory]
    [InlineData("  0\r\nSECTION\r\n  2\r\nHEADER", "CAD")]
    [InlineData("SQLite format 3\0", "数据库")]
    [InlineData("\0\0'\n\0\0\0\0", "一起压缩为一个 zip")]
    [InlineData("<kml><NetworkLink><Link><href>doc.kml</href></Link></NetworkLink></kml>", "链接")]
    [InlineData("""{"features":[{"attributes":{},"geometry":{"curveRings":[]}}]}""", "圆弧")]
    [InlineData("""{"spatialReference":{"wkid":2361},"features":[{"geometry":{"x":37500000,"y":3652748}}]}""", "西安80")]
    public void A_map_file_that_is_not_read_is_not_sent_to_Excel(string file, string words)
    {
        SheetReader.Read(new MemoryStream(Encoding.UTF8.GetBytes(file))).Try(out _, out var why).ShouldBeFalse();
        why.Message.ShouldContain(words);
    }

    [Fact]
    public void A_point_is_in_the_stored_area_exactly_when_it_is_in_that_of_the_file()
    {
        var random = new Random(47);
        for (var turn = 0; turn < 90; turn++)
        {
            // Stars that overlap, hold one another or lie apart, most with a hole.
            var parts = Enumerable.Range(0, random.Next(1, 6)).Select(_ => Star(random)).ToList();
            SheetReader.Read(new MemoryStream(Encoding.UTF8.GetBytes(FileOf(parts, turn % 3)))).Try(out var rows, out var why).ShouldBeTrue(why?.Message);
            var stored = new Area(Outline.ToRings(Made(rows[1].Cell(rows[0].Cells.ToList().IndexOf(GeoSheets.BorderHeading)))));
            for (var tried = 0; tried < 150; tried++)
            {
                var point = new Point(109.98 + (0.09 * random.NextDouble()), 33.78 + (0.09 * random.NextDouble()));
                if (parts.TrueForAll(part => part.Boundary.Distance(point) > 1e-5))
                    stored.Contains(new(point.X, point.Y)).ShouldBe(parts.Exists(part => part.Contains(point)), $"turn {turn}, {point}");
            }
        }
    }

    private static Polygon Star(Random random)
    {
        var (x, y, size) = (110 + (0.05 * random.NextDouble()), 33.8 + (0.05 * random.NextDouble()), 0.004 + (0.02 * random.NextDouble()));
        return new(Ring(size), random.Next(3) > 0 ? [Ring(0.4 * size)] : []);

        LinearRing Ring(double reach)
        {
            var (count, way) = (random.Next(6, 14), (2 * random.Next(2)) - 1);
            var corners = Enumerable
                .Range(0, count)
                .Select(at => (Angle: way * at * Math.Tau / count, Far: reach * (0.6 + (0.4 * random.NextDouble()))))
                .Select(ray => new Coordinate(x + (ray.Far * Math.Cos(ray.Angle)), y + (ray.Far * Math.Sin(ray.Angle))))
                .ToList();
            return new([.. corners, corners[0]]);
        }
    }

    private static string FileOf(List<Polygon> parts, int format)
    {
        var json = parts.ConvertAll(part => $"[{string.Join(',', part.Holes.Prepend(part.Shell).Select(ring => $"[[{Corners(ring, "],[")}]]"))}]");
        var members = string.Join(',', json.Select(one => $$"""{"type":"Polygon","coordinates":{{one}}}"""));
        var kml = parts.Select(part => $"<Polygon>{Side("outer", part.Shell)}{string.Concat(part.Holes.Select(hole => Side("inner", hole)))}</Polygon>");
        return format switch
        {
            0 => $$"""{"type":"MultiPolygon","coordinates":[{{string.Join(',', json)}}]}""",
            1 => $$"""{"type":"Feature","geometry":{"type":"GeometryCollection","geometries":[{{members}}]} }""",
            _ => $"<kml><Placemark><MultiGeometry>{string.Concat(kml)}</MultiGeometry></Placemark></kml>",
        };

        static string Side(string side, LineString ring) =>
            $"<{side}BoundaryIs><LinearRing><coordinates>{Corners(ring, " ")}</coordinates></LinearRing></{side}BoundaryIs>";

        static string Corners(LineString ring, string between) =>
            string.Join(between, ring.Coordinates.Select(at => string.Create(CultureInfo.InvariantCulture, $"{at.X},{at.Y},7")));
    }

    private static Outcome<Geometry> Read(string text, bool area) =>
        !ShapeText.Read(text, area).Try(out var read, out var why) ? why
        : area ? Outlines.BuildArea(read.Geometry)
        : Outlines.BuildLine(read.Geometry);

    private static Geometry Made(string text, bool area = true)
    {
        Read(text, area).Try(out var shape, out var why).ShouldBeTrue(why?.Message);
        return shape;
    }
}
