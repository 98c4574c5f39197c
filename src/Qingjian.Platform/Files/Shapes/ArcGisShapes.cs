using NetTopologySuite.Geometries;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>The geometry objects of the ArcGIS REST interface, which its programs also save as files.</summary>
internal static class ArcGisShapes
{
    /// <summary>Reads an ArcGIS geometry object; null if the JSON is not one.</summary>
    public static Geometry? GeometryOf(JsonElement shape)
    {
        var factory = ClosingFactory.Instance;
        if ((JsonShapes.FindMember(shape, "curveRings") ?? JsonShapes.FindMember(shape, "curvePaths")) is not null)
            throw new ShapeException(Refusal.Of("shape-curves", "文件中的图形含有圆弧。请先将圆弧加密成折线，或导出为 Shapefile。"));
        return JsonShapes.FindMember(shape, "rings") is { } rings ? Outlines.NestRings(rings.EnumerateArray().Select(ReadCorners))
            : JsonShapes.FindMember(shape, "paths") is { } paths
                ? factory.BuildGeometry(paths.EnumerateArray().Select(path => factory.CreateLineString(ReadCorners(path))))
            : (JsonShapes.FindMember(shape, "x"), JsonShapes.FindMember(shape, "y")) is ({ } x, { } y)
                ? factory.CreatePoint(new Coordinate(x.GetDouble(), y.GetDouble()))
            : null;
    }

    /// <summary>The coordinate system that a feature set or a geometry declares; null if it declares none.</summary>
    public static CoordinateSystem? SystemOf(JsonElement holder) =>
        JsonShapes.FindMember(holder, "spatialReference") is not { } reference ? null
        : (JsonShapes.FindMember(reference, "latestWkid") ?? JsonShapes.FindMember(reference, "wkid")) is { } number
            ? CoordinateSystem.FromName(number.ToString())
        : CoordinateSystem.FromWkt(JsonShapes.FindMember(reference, "wkt")?.ToString() ?? "");

    private static Coordinate[] ReadCorners(JsonElement line) => [.. line.EnumerateArray().Select(at => new Coordinate(at[0].GetDouble(), at[1].GetDouble()))];
}
