using System.IO.Compression;
using System.Text;
using Qingjian.Platform.Files.Shapes;
using Qingjian.Platform.Files.Sheets;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Shapes;

/// <summary>Three invented areas (<c>areas.geojson</c>) as GDAL and geo2topo wrote them in other formats and projections.</summary>
public sealed class ShapeReaderTests
{
    internal static byte[] Sample(string name) => File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "Platform", "Shapes", "testdata", name));

    [Theory]
    [InlineData("areas.topojson", false)]
    [InlineData("areas.kml", false)]
    [InlineData("areas.kmz", false)]
    [InlineData("gauss.geojson", true)]
    [InlineData("gauss-gbk.zip", true)]
    [InlineData("mercator-utf8.zip", false)]
    [InlineData("degrees.zip", true)]
    public void Every_format_gives_the_same_areas_to_a_centimetre(string file, bool datumIsKnown)
    {
        var (clean, read) = (Read(Sample("areas.geojson")), Read(file == "areas.kmz" ? Zip(("doc.kml", Sample("areas.kml"))) : Sample(file)));
        (read.DatumIsKnown, read.Shapes.Count).ShouldBe((datumIsKnown, 3));
        foreach (var (expected, shape) in clean.Shapes.Zip(read.Shapes))
        {
            shape.Properties["市"].ShouldBe("银川市");
            shape.Properties.Values.ShouldContain(expected.Properties["名称"]);
            shape.Geometry!.Area.ShouldBe(expected.Geometry!.Area, 1e-7);
            shape.Geometry.Coordinates.Max(corner => expected.Geometry.Coordinates.Min(corner.Distance)).ShouldBeLessThan(1.5e-7);
        }
    }

    [Fact]
    public void What_cannot_be_used_says_why()
    {
        var parts = Parts(Sample("gauss-gbk.zip"));
        var (shp, prj) = (parts[".shp"], Encoding.UTF8.GetString(parts[".prj"]));
        byte[] With(string text) => Zip(("a.shp", shp), ("a.prj", Encoding.UTF8.GetBytes(text)));
        byte[] Declaring(string name) => Encoding.UTF8.GetBytes($$$"""{"crs":{"properties":{"name":"{{{name}}}"}},"features":[]}""");
        var boasting = shp.ToArray();
        BitConverter.GetBytes(200_000_000).CopyTo(boasting, 100 + 8 + 40);
        foreach (
            var (file, words) in new[]
            {
                (Sample("xian80.zip"), "西安80"),
                (With(prj.Replace("6378137", "6378245", StringComparison.Ordinal)), "北京54"),
                (Declaring("urn:ogc:def:crs:EPSG::4214"), "北京54"),
                (With(prj.Replace("Gauss_Kruger", "Albers", StringComparison.Ordinal)), "不能换算"),
                (Zip(("a.shp", shp)), "将同名的 .prj 一并压缩"),
                (Zip(("a.shp", shp[..^20])), "不完整"),
                (Zip(("a.shp", boasting)), "无法识别"),
                (shp, "压缩为一个 zip"),
                ("Rar!"u8.ToArray(), "重新压缩为 zip"),
                (Zip(("a.kml", new byte[40 << 20])), "文件过大"),
                ("<!DOCTYPE kml [<!ENTITY a 'b'>]><kml/>"u8.ToArray(), "无法识别"),
                ([], "无法识别"),
            }
        )
        {
            ShapeReader.Read(file).Try(out _, out var why).ShouldBeFalse(words);
            why.Message.ShouldContain(words);
        }
    }

    [Theory]
    [InlineData("""{"type":"Polygon","coordinates":[[[106,38],[107,38],[107,39]]]}""")]
    [InlineData(
        "<kml><Placemark><MultiGeometry><Model/><Point><coordinates>1,1</coordinates></Point><Polygon><outerBoundaryIs><LinearRing><coordinates>\n\t106,38,0\n\t107, 38,0  107,39,0\n</coordinates></LinearRing></outerBoundaryIs></Polygon></MultiGeometry></Placemark></kml>"
    )]
    public void A_ring_that_was_left_open_is_closed(string text) =>
        Read(Encoding.UTF8.GetBytes(text))
            .Shapes.ShouldHaveSingleItem()
            .Geometry.ShouldBeOfType<NetTopologySuite.Geometries.Polygon>()
            .Coordinates.Select(at => (at.X, at.Y))
            .ShouldBe([(106, 38), (107, 38), (107, 39), (106, 38)]);

    [Theory]
    [InlineData("areas.kml")]
    [InlineData("gauss-gbk.zip")]
    public void The_import_of_lists_reads_them_as_tables(string file)
    {
        SheetReader.Read(new MemoryStream(Sample(file))).Try(out var rows, out var why).ShouldBeTrue(why?.Message);
        rows[0].Cells.ShouldContain(GeoSheets.BorderHeading);
        rows[3].Cells.ShouldContain("宁东基地");
        rows[3].Cells.ShouldContain(cell => cell.Contains("106.8 38.3", StringComparison.Ordinal));
    }

    private static ShapeLayer Read(byte[] file)
    {
        ShapeReader.Read(file).Try(out var layer, out var why).ShouldBeTrue(why?.Message);
        return layer;
    }

    private static Dictionary<string, byte[]> Parts(byte[] file)
    {
        using var zip = new ZipArchive(new MemoryStream(file));
        return zip.Entries.ToDictionary(
            entry => Path.GetExtension(entry.Name),
            entry =>
            {
                using var content = new BinaryReader(entry.Open());
                return content.ReadBytes((int)entry.Length);
            }
        );
    }

    private static byte[] Zip(params (string Name, byte[] Bytes)[] entries)
    {
        using var packed = new MemoryStream();
        using (var zip = new ZipArchive(packed, ZipArchiveMode.Create))
            foreach (var (name, bytes) in entries)
            {
                using var entry = zip.CreateEntry(name).Open();
                entry.Write(bytes);
            }
        return packed.ToArray();
    }
}
