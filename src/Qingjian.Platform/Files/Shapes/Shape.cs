using NetTopologySuite.Geometries;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>One feature of a map file.</summary>
/// <param name="Properties">Its attributes as text, in the order of the file.</param>
/// <param name="Geometry">Longitude and latitude in degrees; null where the feature has none that can be read.</param>
public sealed record Shape(IReadOnlyDictionary<string, string> Properties, Geometry? Geometry);

/// <summary>What a map file holds.</summary>
/// <param name="Shapes">In the order of the file.</param>
/// <param name="System">The coordinate system that the file declares, in Chinese; empty where it declares none.</param>
/// <param name="DatumIsKnown">The file says that it is CGCS2000. Files of web maps claim WGS-84 or nothing even when they hold GCJ-02 or BD-09.</param>
public sealed record ShapeLayer(IReadOnlyList<Shape> Shapes, string System, bool DatumIsKnown)
{
    /// <summary>The file holds metres and declares no projection, so that its shapes were not converted. Only the reader of tables gets such a layer.</summary>
    internal bool InMetres { get; init; }
}
