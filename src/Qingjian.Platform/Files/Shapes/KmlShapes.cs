using System.Xml;
using System.Xml.Linq;
using NetTopologySuite.Geometries;
using NetTopologySuite.IO.KML;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>The placemarks of KML 2.2, with their names and extended data. Links to other files are not followed.</summary>
internal static partial class KmlShapes
{
    private const int MaxDepth = 64;

    public static ShapeLayer Read(string text)
    {
        using (var scan = Open(text))
            while (scan.Read())
                if (scan.Depth > MaxDepth)
                    throw new ShapeException(ShapeReader.Unreadable);
        using var reader = Open(text);
        var file = XDocument.Load(reader);
        if (file.Root is { Name.LocalName: "gpx" } gpx)
            return GpxShapes.Read(gpx);
        var marks = FindDescendants(file, "Placemark").ToList();
        if (marks.Count == 0 && FindDescendants(file, "NetworkLink").Any())
            throw new ShapeException(Refusal.Of("shape-linked", "该文件只是指向别处的链接，其中没有图形。请在地图软件中将图形本身另存为 KML。"));
        return marks.Count > ShapeReader.MaxShapes
            ? throw new ShapeException(ShapeReader.TooLarge)
            : CoordinateSystem.Undeclared.ToDegrees(marks.ConvertAll(mark => new Shape(Properties(mark), ClosingFactory.ReadOrNull(() => GeometryOf(mark)))));
    }

    private static XmlReader Open(string text) => XmlReader.Create(new StringReader(text), new() { DtdProcessing = DtdProcessing.Prohibit });

    private static IEnumerable<XElement> FindDescendants(XContainer outer, string name) => outer.Descendants().Where(each => each.Name.LocalName == name);

    private static Dictionary<string, string> Properties(XElement mark)
    {
        var all = new Dictionary<string, string>();
        if (mark.Elements().FirstOrDefault(each => each.Name.LocalName == "name") is { } name)
            all["name"] = name.Value.Trim();
        foreach (var data in FindDescendants(mark, "SimpleData").Concat(FindDescendants(mark, "Data")))
            if (data.Attribute("name") is { } key)
                all[key.Value] = (FindDescendants(data, "value").FirstOrDefault() ?? data).Value.Trim();
        return all;
    }

    // An area often comes with a point for its label.
    private static Geometry? GeometryOf(XElement mark)
    {
        List<Geometry> areas = [.. FindDescendants(mark, "Polygon").Select(polygon => ClosingFactory.Polygon(Rings(polygon).Select(ring => ring.Coordinates)))];
        var parts = areas.Count > 0 ? areas : [.. FindDescendants(mark, "LineString").Select(line => ParseGeometry("LineString", line))];
        return parts.Count > 0 ? ClosingFactory.Instance.BuildGeometry(parts)
            : FindDescendants(mark, "Point").FirstOrDefault() is { } point ? ParseGeometry("Point", point)
            : null;
    }

    private static IEnumerable<Geometry> Rings(XElement polygon) =>
        FindDescendants(polygon, "outerBoundaryIs")
            .Concat(FindDescendants(polygon, "innerBoundaryIs"))
            .SelectMany(side => FindDescendants(side, "LinearRing"))
            .Select(ring => ParseGeometry("LineString", ring));

    // The library's reader wants single blanks between corners, closed rings, and no element that it does not know.
    private static Geometry ParseGeometry(string kind, XElement holder)
    {
        var corners = Blanks().Replace(FindDescendants(holder, "coordinates").First().Value.Trim(), " ").Replace(", ", ",", StringComparison.Ordinal);
        return new KMLReader(ClosingFactory.Instance).Read(new XElement(kind, new XElement("coordinates", corners)).ToString(SaveOptions.DisableFormatting));
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Blanks();
}
