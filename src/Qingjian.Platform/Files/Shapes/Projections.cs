using NetTopologySuite.Geometries;
using NetTopologySuite.Geometries.Utilities;
using Coordinates = Qingjian.Vocabulary.Coordinates;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>From the metres of a map back to degrees on the ellipsoid of CGCS2000.</summary>
public static class Projections
{
    internal const double EquatorRadius = 6_378_137;
    private const double Flattening = 1 / 298.257222101;
    private const double N = Flattening / (2 - Flattening);
    private const double MeridianRadius = EquatorRadius / (1 + N) * (1 + (N * N / 4) + (N * N * N * N / 64));

    // Krüger's series up to the third power, which is good to a millimetre within a zone.
    private static readonly double[] Beta = [(N / 2) - (2 * N * N / 3) + (37 * N * N * N / 96), (N * N / 48) + (N * N * N / 15), 17 * N * N * N / 480];
    private static readonly double[] Delta = [(2 * N) - (2 * N * N / 3) - (2 * N * N * N), (7 * N * N / 3) - (8 * N * N * N / 5), 56 * N * N * N / 15];

    /// <summary>A copy of a geometry with each corner converted, and rounded to about a centimetre.</summary>
    public static Geometry ConvertCorners(this Geometry geometry, Func<double, double, Coordinates> convert) =>
        new GeometryEditor().Edit(
            geometry,
            new GeometryEditor.CoordinateSequenceOperation(
                (corners, owner) =>
                    owner.Factory.CoordinateSequenceFactory.Create([
                        .. corners
                            .ToCoordinateArray()
                            .Select(corner => convert(corner.X, corner.Y))
                            .Select(at => new Coordinate(at.Longitude.RoundTo(7), at.Latitude.RoundTo(7))),
                    ])
            )
        );

    internal static Coordinates FromWebMercator(double x, double y) =>
        new(double.RadiansToDegrees(x / EquatorRadius), double.RadiansToDegrees(Math.Atan(Math.Sinh(y / EquatorRadius))));

    /// <param name="east">Metres from the central meridian.</param>
    /// <param name="north">Metres from the equator.</param>
    /// <param name="meridian">The central meridian in degrees.</param>
    internal static Coordinates FromGaussKruger(double east, double north, double meridian)
    {
        var (xi, eta) = (north / MeridianRadius, east / MeridianRadius);
        var (along, across) = (xi, eta);
        for (var j = 1; j <= Beta.Length; j++)
        {
            along -= Beta[j - 1] * Math.Sin(2 * j * xi) * Math.Cosh(2 * j * eta);
            across -= Beta[j - 1] * Math.Cos(2 * j * xi) * Math.Sinh(2 * j * eta);
        }
        var conformal = Math.Asin(Math.Sin(along) / Math.Cosh(across));
        var latitude = conformal;
        for (var j = 1; j <= Delta.Length; j++)
            latitude += Delta[j - 1] * Math.Sin(2 * j * conformal);
        return new(meridian + double.RadiansToDegrees(Math.Atan2(Math.Sinh(across), Math.Cos(along))), double.RadiansToDegrees(latitude));
    }
}
