using NetTopologySuite.Geometries;
using NetTopologySuite.IO.Converters;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>GeoJSON (RFC 7946, and the <c>crs</c> member of its 2008 form), TopoJSON 1.0, and the JSON of ArcGIS.</summary>
internal static class JsonShapes
{
    private static readonly JsonSerializerOptions Geometries = new() { Converters = { new GeoJsonConverterFactory(ClosingFactory.Instance) } };

    public static ShapeLayer Read(JsonElement root)
    {
        var topology = Type(root) == "Topology" ? new Topology(root) : null;
        List<JsonElement> features =
            topology is not null ? [.. root.GetProperty("objects").EnumerateObject().SelectMany(named => Members(named.Value))]
            : root.TryGetProperty("features", out var many) ? [.. many.EnumerateArray().Take(ShapeReader.MaxShapes + 1)]
            : [.. Members(root)];
        if (features.Count > ShapeReader.MaxShapes)
            throw new ShapeException(ShapeReader.TooLarge);
        var shapes = features.ConvertAll(feature => new Shape(
            Properties(feature),
            ClosingFactory.OrNone(() =>
                topology is not null ? topology.GeometryOf(feature)
                : Type(Drawn(feature)) is null ? ArcGisShapes.GeometryOf(Drawn(feature))
                : Drawn(feature).Deserialize<Geometry>(Geometries)
            )
        ));
        var declared = Member(root, "crs") is { } crs && Member(crs, "properties") is { } said ? Member(said, "name") ?? Member(said, "code") : null;
        var system = features.Take(1).Select(Drawn).Prepend(root).Select(ArcGisShapes.SystemOf).FirstOrDefault(each => each is not null);
        return (system ?? CoordinateSystem.Named(declared?.ToString() ?? "")).ToDegrees(shapes);
    }

    private static JsonElement Drawn(JsonElement feature) => Member(feature, "geometry") ?? feature;

    public static JsonElement? Member(JsonElement of, string name) =>
        of.ValueKind == JsonValueKind.Object && of.TryGetProperty(name, out var found) && found.ValueKind != JsonValueKind.Null ? found : null;

    private static string? Type(JsonElement of) => Member(of, "type")?.ToString();

    private static IEnumerable<JsonElement> Members(JsonElement of) =>
        Type(of) == "GeometryCollection" ? of.GetProperty("geometries").EnumerateArray().Take(ShapeReader.MaxShapes + 1) : [of];

    private static Dictionary<string, string> Properties(JsonElement feature)
    {
        var all = new Dictionary<string, string>();
        if ((Member(feature, "properties") ?? Member(feature, "attributes")) is { ValueKind: JsonValueKind.Object } said)
            foreach (var one in said.EnumerateObject())
                all[one.Name] = one.Value.ToString();
        if (Member(feature, "id") is { } id)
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
            transform = Member(root, "transform");
            arcs = [.. root.GetProperty("arcs").EnumerateArray().Select(arc => Positions(arc.EnumerateArray()))];
        }

        public Geometry? GeometryOf(JsonElement shape)
        {
            var make = ClosingFactory.Instance;
            return Type(shape) switch
            {
                "Point" => make.CreatePoint(Positions([shape.GetProperty("coordinates")])[0]),
                "LineString" => make.CreateLineString(Line(shape.GetProperty("arcs"))),
                "MultiLineString" => make.CreateMultiLineString([.. Parts().Select(part => make.CreateLineString(Line(part)))]),
                "Polygon" => ClosingFactory.Polygon(Parts().Select(Line)),
                "MultiPolygon" => make.CreateMultiPolygon([.. Parts().Select(part => ClosingFactory.Polygon(part.EnumerateArray().Select(Line)))]),
                _ => null,
            };

            JsonElement.ArrayEnumerator Parts() => shape.GetProperty("arcs").EnumerateArray();
        }

        // In a quantized topology each position is a step from the one before.
        private Coordinate[] Positions(IEnumerable<JsonElement> positions)
        {
            if (transform is not { } by)
                return [.. positions.Select(at => new Coordinate(at[0].GetDouble(), at[1].GetDouble()))];
            var (scale, shift, x, y) = (Pair(by.GetProperty("scale")), Pair(by.GetProperty("translate")), 0.0, 0.0);
            return [.. positions.Select(at => new Coordinate(((x += at[0].GetDouble()) * scale.X) + shift.X, ((y += at[1].GetDouble()) * scale.Y) + shift.Y))];

            static (double X, double Y) Pair(JsonElement two) => (two[0].GetDouble(), two[1].GetDouble());
        }

        // A negative number names an arc that is walked backwards. Each arc begins where the one before it ends.
        private Coordinate[] Line(JsonElement numbers)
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
