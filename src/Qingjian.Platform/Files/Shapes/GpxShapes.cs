using System.Xml.Linq;
using NetTopologySuite.Geometries;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>The tracks, routes and waypoints of GPX 1.0 and 1.1, with their names.</summary>
internal static class GpxShapes
{
    public static ShapeLayer Read(XElement root)
    {
        var entities = root.Elements().Where(each => each.Name.LocalName is "trk" or "rte" or "wpt").ToList();
        return entities.Count > ShapeReader.MaxShapes
            ? throw new ShapeException(ShapeReader.TooLarge)
            : CoordinateSystem.Undeclared.ToDegrees(
                entities.ConvertAll(entity => new Shape(Properties(entity), ClosingFactory.ReadOrNull(() => GeometryOf(entity))))
            );
    }

    private static IEnumerable<XElement> FindChildren(XElement outer, string name) => outer.Elements().Where(each => each.Name.LocalName == name);

    private static Dictionary<string, string> Properties(XElement entity) =>
        FindChildren(entity, "name").Take(1).ToDictionary(_ => "name", name => name.Value.Trim());

    // Between two segments of a track the receiver was off.
    private static Geometry GeometryOf(XElement entity) =>
        entity.Name.LocalName switch
        {
            "wpt" => ClosingFactory.Instance.CreatePoint(ToCorner(entity)),
            "rte" => ToLine(FindChildren(entity, "rtept")),
            _ => ClosingFactory.Instance.BuildGeometry(
                FindChildren(entity, "trkseg").Select(segment => FindChildren(segment, "trkpt").ToList()).Where(points => points.Count > 1).Select(ToLine)
            ),
        };

    private static LineString ToLine(IEnumerable<XElement> points) => ClosingFactory.Instance.CreateLineString([.. points.Select(ToCorner)]);

    private static Coordinate ToCorner(XElement point) => new((double)point.Attribute("lon")!, (double)point.Attribute("lat")!);
}
