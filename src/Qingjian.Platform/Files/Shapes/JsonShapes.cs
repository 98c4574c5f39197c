using NetTopologySuite.Geometries;
using NetTopologySuite.IO.Converters;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>GeoJSON (RFC 7946, and the <c>crs</c> member of its 2008 form), TopoJSON 1.0, and the JSON of ArcGIS.</summary>
internal static class JsonShapes
{
    private static readonly JsonSerializerOptions GeometryOptions = new() { Converters = { new GeoJsonConverterFactory(ClosingFactory.Instance) } };

    public static ShapeLayer Read(JsonElement root)
    {
        var topology = GetTypeName(root) == "Topology" ? new Topology(root) : null;
        List<JsonElement> features =
            topology is not null ? [.. root.GetProperty("objects").EnumerateObject().SelectMany(named => ListGeometries(named.Value))]
            : root.TryGetProperty("features", out var many) ? [.. many.EnumerateArray().Take(ShapeReader.MaxShapes + 1)]
            : [.. ListGeometries(root)];
        if (features.Count > ShapeReader.MaxShapes)
            throw new ShapeException(ShapeReader.TooLarge);
        var shapes = features.ConvertAll(feature => new Shape(
            Properties(feature),
            ClosingFactory.ReadOrNull(() =>
                topology is not null ? topology.GeometryOf(feature)
                : GetTypeName(GetGeometryJson(feature)) is null ? ArcGisShapes.GeometryOf(GetGeometryJson(feature))
                : GetGeometryJson(feature).Deserialize<Geometry>(GeometryOptions)
            )
        ));
        var declared =
            FindMember(root, "crs") is { } crs && FindMember(crs, "properties") is { } crsProperties
                ? FindMember(crsProperties, "name") ?? FindMember(crsProperties, "code")
                : null;
        var system = features.Take(1).Select(GetGeometryJson).Prepend(root).Select(ArcGisShapes.SystemOf).FirstOrDefault(each => each is not null);
        return (system ?? CoordinateSystem.FromName(declared?.ToString() ?? "")).ToDegrees(shapes);
    }

    private static JsonElement GetGeometryJson(JsonElement feature) => FindMember(feature, "geometry") ?? feature;

    public static JsonElement? FindMember(JsonElement element, string name) =>
        element.ValueKind == JsonValueKind.Object && element.TryGetProperty(name, out var found) && found.ValueKind != JsonValueKind.Null ? found : null;

    private static string? GetTypeName(JsonElement element) => FindMember(element, "type")?.ToString();

    private static IEnumerable<JsonElement> ListGeometries(JsonElement element) =>
        GetTypeName(element) == "GeometryCollection" ? element.GetProperty("geometries").EnumerateArray().Take(ShapeReader.MaxShapes + 1) : [element];

    private static Dictionary<string, string> Properties(JsonElement feature)
    {
        var all = new Dictionary<string, string>();
        if ((FindMember(feature, "properties") ?? FindMember(feature, "attributes")) is { ValueKind: JsonValueKind.Object } said)
            foreach (var one in said.EnumerateObject())
                all[one.Name] = one.Value.ToString();
        if (FindMember(feature, "id") is { } id)
            all.TryAdd("id", id.ToString());
        return all;
    }

    /// <summary>The arcs that the geometries of a TopoJSON file share. NetTopologySuite 2 has no reader for this format.</summary>
    private sealed class Topology
    {
        private readonly JsonElement? transform;
        private readonly List<Coordinate[]> arcs;
        private long corners;

        public Topology(JsonElement root)
        {
            transform = FindMember(root, "transform");
            arcs = [.. root.GetProperty("arcs").EnumerateArray().Select(arc => DecodePositions(arc.EnumerateArray()))];
        }

        public Geometry? GeometryOf(JsonElement shape)
        {
            var factory = ClosingFactory.Instance;
            return GetTypeName(shape) switch
            {
                "Point" => factory.CreatePoint(DecodePositions([shape.GetProperty("coordinates")])[0]),
                "LineString" => factory.CreateLineString(JoinArcs(shape.GetProperty("arcs"))),
                "MultiLineString" => factory.CreateMultiLineString([.. Parts().Select(part => factory.CreateLineString(JoinArcs(part)))]),
                "Polygon" => ClosingFactory.Polygon(Parts().Select(JoinArcs)),
                "MultiPolygon" => factory.CreateMultiPolygon([.. Parts().Select(part => ClosingFactory.Polygon(part.EnumerateArray().Select(JoinArcs)))]),
                _ => null,
            };

            JsonElement.ArrayEnumerator Parts() => shape.GetProperty("arcs").EnumerateArray();
        }

        // In a quantized topology each position is a step from the one before.
        private Coordinate[] DecodePositions(IEnumerable<JsonElement> positions)
        {
            if (transform is not { } quantisation)
                return [.. positions.Select(at => new Coordinate(at[0].GetDouble(), at[1].GetDouble()))];
            var (scale, shift, x, y) = (Pair(quantisation.GetProperty("scale")), Pair(quantisation.GetProperty("translate")), 0.0, 0.0);
            return [.. positions.Select(at => new Coordinate(((x += at[0].GetDouble()) * scale.X) + shift.X, ((y += at[1].GetDouble()) * scale.Y) + shift.Y))];

            static (double X, double Y) Pair(JsonElement two) => (two[0].GetDouble(), two[1].GetDouble());
        }

        // A negative number names an arc that is walked backwards. Each arc begins where the one before it ends.
        private Coordinate[] JoinArcs(JsonElement numbers)
        {
            List<Coordinate> line = [];
            foreach (var number in numbers.EnumerateArray().Select(each => each.GetInt32()))
            {
                var arc = arcs[number < 0 ? ~number : number];
                if ((corners += arc.Length) > ShapeReader.MaxCorners)
                    throw new ShapeException(ShapeReader.TooLarge);
                line.AddRange((number < 0 ? Enumerable.Reverse(arc) : arc).Skip(line.Count > 0 ? 1 : 0));
            }
            return [.. line];
        }
    }
}
