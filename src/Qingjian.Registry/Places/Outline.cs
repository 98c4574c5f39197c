using NetTopologySuite.Geometries;
using NetTopologySuite.Geometries.Utilities;
using NetTopologySuite.Simplify;
using Qingjian.Platform.Files.Shapes;
using Qingjian.Registry.Contract;
using Coordinates = Qingjian.Vocabulary.Coordinates;

namespace Qingjian.Registry.Places;

/// <summary>Converts areas between the geometries of map files and the form in which they are stored and sent: polygons, each with its outer ring and its
/// holes, as in GeoJSON.</summary>
internal static class Outline
{
    /// <summary>The most corners in one stored border.</summary>
    public const int MaxCorners = 20_000;

    /// <summary>The polygons of a geometry in CGCS2000; empty where it has none.</summary>
    public static Geometry Of(Geometry? geometry, Datum datum) =>
        GeometryFactory
            .Default.CreateMultiPolygon(geometry is null ? [] : [.. PolygonExtracter.GetPolygons(geometry).Cast<Polygon>()])
            .ConvertCorners(
                (x, y) =>
                    datum switch
                    {
                        Datum.Gcj02 => Coordinates.FromGcj02(x, y),
                        Datum.Bd09 => Coordinates.FromBd09(x, y),
                        _ => new(x, y),
                    }
            );

    public static MultiPolygon Of(IEnumerable<double[][][]> polygons)
    {
        var factory = GeometryFactory.Default;
        return factory.CreateMultiPolygon([.. polygons.Select(rings => factory.CreatePolygon(ToRing(rings[0]), [.. rings.Skip(1).Select(ToRing)]))]);

        LinearRing ToRing(double[][] corners) => factory.CreateLinearRing([.. corners.Select(corner => new Coordinate(corner[0], corner[1]))]);
    }

    /// <summary>Whether coordinates received from outside form closed rings.</summary>
    public static bool IsClosed(IReadOnlyList<double[][][]> polygons) =>
        polygons.Count > 0
        && polygons.All(rings =>
            rings is { Length: > 0 }
            && rings.All(ring => ring is { Length: >= 4 } && ring.All(corner => corner is { Length: 2 }) && ring[0].SequenceEqual(ring[^1]))
        );

    /// <summary>The polygons of an area, with corners rounded to about a decimetre.</summary>
    public static List<double[][][]> ToPolygons(Geometry area) =>
        [
            .. PolygonExtracter
                .GetPolygons(area)
                .Cast<Polygon>()
                .Where(polygon => !polygon.IsEmpty)
                .Select(polygon => polygon.InteriorRings.Prepend(polygon.ExteriorRing).Select(ToCorners).ToArray()),
        ];

    /// <summary>The rings of all polygons. A place lies within an odd number of them exactly when it lies in the area, if that is valid.</summary>
    public static List<double[][]> ToRings(Geometry area) => [.. ToPolygons(area).SelectMany(polygon => polygon)];

    public static double[][] ToCorners(Geometry line) => [.. line.Coordinates.Select(corner => new[] { corner.X.RoundTo(6), corner.Y.RoundTo(6) })];

    /// <summary>Formats corners for a spreadsheet cell: 110.1 33.8, 110.2 33.7.</summary>
    public static string FormatCorners(IEnumerable<double[]> corners) =>
        string.Join(", ", corners.Select(corner => string.Create(CultureInfo.InvariantCulture, $"{corner[0]} {corner[1]}")));

    /// <summary>Says where an area leaves China; null when it does not.</summary>
    public static string? CheckInChina(Geometry area) =>
        area.Coordinates.FirstOrDefault(corner => !new Coordinates(corner.X, corner.Y).AreInChina) is { } outsideCorner
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"坐标（{outsideCorner.X:0.######}，{outsideCorner.Y:0.######}）不在中国范围内，请用先经度后纬度的十进制度。"
            )
            : null;

    /// <summary>A valid area of no more corners than asked for, unless that would move its border by more than about a kilometre.</summary>
    public static Geometry Simplify(Geometry area, int maxCorners)
    {
        // Repairing is slow for a surveyed border of 100,000 corners, so it comes after the simplification.
        var simplified = area;
        for (var degrees = 0.00002; simplified.NumPoints > maxCorners && degrees < 0.011; degrees *= 2)
            simplified = new DouglasPeuckerSimplifier(simplified) { DistanceTolerance = degrees, EnsureValidTopology = false }.GetResultGeometry();
        return simplified.IsValid ? simplified : GeometryFixer.Fix(simplified);
    }
}
