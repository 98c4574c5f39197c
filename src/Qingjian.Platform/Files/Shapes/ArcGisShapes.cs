using NetTopologySuite.Geometries;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>The geometry objects of the ArcGIS REST interface, which its programs also save as files.</summary>
internal static class ArcGisShapes
{
    /// <summary>Reads an ArcGIS geometry object; null if the JSON is not one.</summary>
    public static Geometry? GeometryOf(JsonElement shape)
    {
        var make = ClosingFactory.Instance;
        if ((JsonShapes.Member(shape, "curveRings") ?? JsonShapes.Member(shape, "curvePaths")) is not null)
            throw new ShapeException(Refusal.Of("shape-curves", "文件里的图形含有圆弧。请先把圆弧加密成折线，或者导出为 Shapefile。"));
        return JsonShapes.Member(shape, "rings") is { } rings ? Outlines.Nested(rings.EnumerateArray().Select(Corners))
            : JsonShapes.Member(shape, "paths") is { } paths ? make.BuildGeometry(paths.EnumerateArray().Select(path => make.CreateLineString(Corners(path))))
            : (JsonShapes.Member(shape, "x"), JsonShapes.Member(shape, "y")) is ({ } x, { } y) ? make.CreatePoint(new Coordinate(x.GetDouble(), y.GetDouble()))
            : null;
    }

    /// <summary>The coordinate system that a feature set or a geometry declares; null if it declares none.</summary>
    public static CoordinateSystem? SystemOf(JsonElement holder) =>
        JsonShapes.Member(holder, "spatialReference") is not { } said ? null
        : (JsonShapes.Member(said, "latestWkid") ?? JsonShapes.Member(said, "wkid")) is { } number ? CoordinateSystem.Named(number.ToString())
        : CoordinateSystem.FromWkt(JsonShapes.Member(said, "wkt")?.ToString() ?? "");

    private static Coordinate[] Corners(JsonElement line) => [.. line.EnumerateArray().Select(at => new Coordinate(at[0].GetDouble(), at[1].GetDouble()))];
}
