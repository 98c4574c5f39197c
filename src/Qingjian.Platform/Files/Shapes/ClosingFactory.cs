using NetTopologySuite.Geometries;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>Closes rings whose last corner does not repeat the first, as web maps export them. The library alone refuses those.</summary>
internal sealed class ClosingFactory : GeometryFactory
{
    public static ClosingFactory Instance { get; } = new();

    public override LinearRing CreateLinearRing(CoordinateSequence coordinates) =>
        base.CreateLinearRing(coordinates is { Count: > 2 } ? CoordinateSequences.EnsureValidRing(CoordinateSequenceFactory, coordinates) : coordinates);

    /// <summary>A polygon of its outer ring and its holes.</summary>
    public static Polygon Polygon(IEnumerable<Coordinate[]> rings)
    {
        var closed = rings.Select(ring => Instance.CreateLinearRing(Instance.CoordinateSequenceFactory.Create(ring))).ToArray();
        return Instance.CreatePolygon(closed[0], closed[1..]);
    }

    /// <summary>One broken feature does not spoil its file: it is left without a geometry.</summary>
    public static Geometry? ReadOrNull(Func<Geometry?> read)
    {
        try
        {
            return read() is { IsEmpty: false } geometry ? geometry : null;
        }
        catch (Exception fault) when (fault is not (OutOfMemoryException or ShapeException))
        {
            return null;
        }
    }
}
