using System.IO.Compression;
using NetTopologySuite.Geometries;
using NetTopologySuite.Geometries.Utilities;
using Qingjian.Platform.Files.Shapes;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Shows a map file as a table: a row for each feature, a column for each of its properties, and its place. Areas and lines stand there as
/// well-known text, which keeps their parts and holes.</summary>
public static class GeoSheets
{
    /// <summary>Heading of the column that holds a line.</summary>
    public const string LineHeading = "坐标串";

    /// <summary>Heading of the column that holds an area.</summary>
    public const string BorderHeading = "边界";

    private const string Longitude = "经度",
        Latitude = "纬度";

    /// <summary>Whether the content is a map file that is not plain text, such as a zipped Shapefile or KMZ, or a map format for which the shape reader has a
    /// specific refusal.</summary>
    internal static bool IsMap(Stream content)
    {
        var head = new byte[32];
        content.Position = 0;
        var length = content.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        if (!SheetKind.IsZip(content))
            return ShapeReader.CheckUnsupportedFormat(head.AsSpan(0, length)) is not null;
        using var zip = new ZipArchive(content, ZipArchiveMode.Read, leaveOpen: true);
        return zip.Entries.Any(entry => Path.GetExtension(entry.Name).ToUpperInvariant() is ".SHP" or ".KML" or ".GPX" or ".GEOJSON" or ".GDBTABLE");
    }

    internal static Outcome<List<SheetTable>> ToTables(Outcome<ShapeLayer> read)
    {
        if (!read.Try(out var layer, out var why))
            return why == ShapeReader.Unreadable ? Refuse()
                : why == ShapeReader.TooLarge ? SheetReader.TooLarge()
                : why;
        // The reader of an area or a line determines the zone of its metres; the columns of a point accept only degrees.
        if (layer.InMetres && layer.Shapes.All(shape => shape.Geometry is null or Point))
            return ShapeReader.NoSystem;
        var rows = layer.Shapes.Select(Row).ToList();
        List<string> heads = [.. rows.SelectMany(row => row.Keys).Distinct().Take(SheetReader.MaxColumns)];
        if (rows.TrueForAll(row => !row.ContainsKey(LineHeading) && !row.ContainsKey(BorderHeading) && !row.ContainsKey(Longitude)))
            return Refuse();
        return new List<SheetTable>
        {
            new("", [new(1, heads), .. rows.Select((row, at) => new SheetRow(at + 2, heads.ConvertAll(head => row.GetValueOrDefault(head, ""))))]),
        };
    }

    private static Refusal Refuse() =>
        Refusal.Of("sheet-unreadable", "该文件中没有带坐标的点、线或面。请导出GeoJSON的要素集（FeatureCollection）、KML或Shapefile，或上传表格。");

    private static Dictionary<string, string> Row(Shape shape)
    {
        var row = shape.Properties.ToDictionary(one => one.Key, one => SheetText.Read(one.Value));
        if (shape.Geometry is not { } geometry)
            return row;
        if (PolygonExtracter.GetPolygons(geometry) is { Count: > 0 } polygons)
            row[BorderHeading] = ShapeText.Write(geometry.Factory.BuildGeometry(polygons));
        if (LineStringExtracter.GetLines(geometry) is { Count: > 0 } lines)
            row[LineHeading] = ShapeText.Write(geometry.Factory.BuildGeometry(lines));
        if (geometry.Coordinates is [var point])
            (row[Longitude], row[Latitude]) = (point.X.ToString(CultureInfo.InvariantCulture), point.Y.ToString(CultureInfo.InvariantCulture));
        return row;
    }
}
