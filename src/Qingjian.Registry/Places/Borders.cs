using System.Text.Json.Nodes;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Places;

/// <summary>The position of a coordinate relative to its division.</summary>
internal enum BorderVerdict
{
    /// <summary>Within the county's (or the division's own) border.</summary>
    Inside,

    /// <summary>So close to the border, on either side, that the map cannot tell (it is coarse and of unstated datum).</summary>
    NearBorder,

    /// <summary>Outside.</summary>
    Outside,

    /// <summary>Within the city; the county's own border is not loaded.</summary>
    InsideCity,

    /// <summary>No border loaded: 未核对.</summary>
    NotChecked,
}

/// <summary>The shipped borders (docs/reference/data-origins.md), overridden by those that the bureau loaded. They serve for pictures and for looking up
/// counties, not as legal limits.</summary>
internal sealed class Borders
{
    // The shipped source states no datum, so offsets reach some 500 m, and small cities have only 40 to 100 points a county. Loaded borders are simplified.
    private const double ToleranceMetres = 1_000;

    /// <param name="Feature">As GeoJSON.</param>
    /// <param name="Rank">Where regions overlap, a place belongs to the one of the highest rank.</param>
    private sealed record Region(string Code, string Parent, int Rank, string Feature, double[][][] Rings, Area Area);

    /// <param name="Drawn">Features by the code of their parent division.</param>
    private sealed record Table(Dictionary<string, Region> ByCode, ILookup<string, string> Drawn);

    private const int ZoneRank = 3;
    private static readonly List<Region> Shipped = ReadShipped();
    private volatile Table table = new(Shipped.ToDictionary(r => r.Code), Shipped.ToLookup(r => r.Parent, r => r.Feature));

    /// <summary>Replaces the bureau's own borders with the given ones, keyed by division code.</summary>
    public void ReplaceOwnBorders(Dictionary<string, List<double[][][]>> ownBorders, Divisions divisions)
    {
        var byCode = Shipped.ToDictionary(r => r.Code);
        var knownBorders = ownBorders.Where(one => divisions.Find(one.Key) is not null).ToList();
        foreach (var (code, polygons) in knownBorders)
            byCode[code] = BuildRegion(divisions.Find(code)!, polygons);
        // On the map of a province a city without a border of its own is drawn as its counties, and likewise a county as its townships.
        var mergedRegions =
            from one in knownBorders
            where !divisions.IsZone(one.Key)
            from above in ListAncestors(one.Key).TakeWhile(above => !byCode.ContainsKey(above.Code))
            from polygon in one.Value
            group polygon by above into parts
            select BuildRegion(parts.Key, [.. parts]);
        table = new(
            byCode,
            byCode.Values.Concat(mergedRegions).OrderBy(r => r.Rank).ThenBy(r => r.Code, StringComparer.Ordinal).ToLookup(r => r.Parent, r => r.Feature)
        );

        IEnumerable<Division> ListAncestors(string code) => divisions.WalkUp(code).Skip(1).Where(above => !above.IsHeading());

        Region BuildRegion(Division division, List<double[][][]> polygons)
        {
            var middle = Outline.Of(polygons).Geometries.MaxBy(polygon => polygon.Area)!.InteriorPoint;
            var geometry = new JsonObject { ["type"] = "MultiPolygon", ["coordinates"] = JsonSerializer.SerializeToNode(polygons) };
            double[][][] rings = [.. polygons.SelectMany(polygon => polygon)];
            return new(
                division.Code,
                ListAncestors(division.Code).FirstOrDefault()?.Code ?? "",
                divisions.IsZone(division.Code) ? ZoneRank : RankOf(division.Level),
                BuildFeature(division, [middle.X.RoundTo(5), middle.Y.RoundTo(5)], geometry),
                rings,
                new Area(rings)
            );
        }
    }

    /// <summary>A division as a feature of GeoJSON, with the properties that the shipped ones have.</summary>
    public static string BuildFeature(Division division, double[] middle, JsonObject geometry) =>
        JsonSerializer.Serialize(
            new
            {
                type = "Feature",
                properties = new
                {
                    code = division.Code,
                    name = division.Name,
                    parent = division.Parent,
                    level = division.Level,
                    centroid = middle,
                },
                geometry,
            }
        );

    /// <summary>Whether a division has a border of its own.</summary>
    public bool HasBorder(string code) => table.ByCode.ContainsKey(code);

    /// <summary>The rings of a division's own border; none where it has none.</summary>
    public IReadOnlyList<double[][]> RingsOf(string code) => table.ByCode.GetValueOrDefault(code)?.Rings ?? [];

    /// <summary>Features of the divisions below <paramref name="code"/>, preceded by the division's own feature where none or only development zones are loaded
    /// below it.</summary>
    public IEnumerable<string> ListFeatures(string code)
    {
        var (byCode, drawn) = table;
        var ownRegion = byCode.GetValueOrDefault(code);
        var onlyZones = byCode.Values.Count(r => r.Parent == code && r.Rank == ZoneRank) == drawn[code].Count();
        return ownRegion is not null && onlyZones ? drawn[code].Prepend(ownRegion.Feature) : drawn[code];
    }

    /// <summary>The features below a division as one GeoJSON collection; null when nothing is loaded.</summary>
    public string? BuildGeoJson(string code) =>
        string.Join(',', ListFeatures(code)) is { Length: > 0 } features ? $$"""{"type":"FeatureCollection","features":[{{features}}]}""" : null;

    /// <summary>The position of a CGCS2000 coordinate relative to a division (6 to 12 digits).</summary>
    public BorderVerdict Check(Coordinates at, string division)
    {
        if (division.Length < 6)
            return BorderVerdict.NotChecked;
        var byCode = table.ByCode;
        if (byCode.TryGetValue(division[..6], out var county))
            return Check(at, county);
        if (byCode.TryGetValue(division[..4] + "00", out var city))
            return Check(at, city) is var verdict && verdict == BorderVerdict.Inside ? BorderVerdict.InsideCity : verdict;
        return BorderVerdict.NotChecked;
    }

    /// <summary>The development zone, else the county, else the city that a coordinate lies in, or null.</summary>
    public string? Find(Coordinates at) =>
        table
            .ByCode.Values.Where(r => r.Area.Contains(at))
            .OrderByDescending(r => r.Rank)
            .ThenBy(r => (r.Area.East - r.Area.West) * (r.Area.North - r.Area.South))
            .Select(r => r.Rank == ZoneRank ? r.Code : r.Code[..6])
            .FirstOrDefault();

    private static int RankOf(string level) =>
        level switch
        {
            "province" => 0,
            "city" => 1,
            _ => 2,
        };

    private static BorderVerdict Check(Coordinates at, Region region)
    {
        var distance = region.Rings.Min(ring => MeasureDistance(ring, at));
        return distance < ToleranceMetres ? BorderVerdict.NearBorder
            : region.Area.Contains(at) ? BorderVerdict.Inside
            : BorderVerdict.Outside;
    }

    private static double MeasureDistance(double[][] ring, Coordinates at)
    {
        // A flat projection in metres around the point is accurate enough for one kilometre.
        var (kx, ky) = (111_320 * Math.Cos(at.Latitude * Math.PI / 180), 110_540.0);
        var best = double.MaxValue;
        for (var i = 1; i < ring.Length; i++)
        {
            var (ax, ay) = ((ring[i - 1][0] - at.Longitude) * kx, (ring[i - 1][1] - at.Latitude) * ky);
            var (bx, by) = ((ring[i][0] - at.Longitude) * kx, (ring[i][1] - at.Latitude) * ky);
            var (dx, dy) = (bx - ax, by - ay);
            var length = dx * dx + dy * dy;
            var t = length == 0 ? 0 : Math.Clamp(-(ax * dx + ay * dy) / length, 0, 1);
            best = Math.Min(best, Math.Sqrt(Math.Pow(ax + t * dx, 2) + Math.Pow(ay + t * dy, 2)));
        }
        return best;
    }

    private static List<Region> ReadShipped()
    {
        var (assembly, all) = (typeof(Borders).Assembly, new List<Region>());
        foreach (
            var name in assembly.GetManifestResourceNames().Where(n => n.StartsWith("Data.regions.", StringComparison.Ordinal)).Order(StringComparer.Ordinal)
        )
        {
            using var file = JsonDocument.Parse(assembly.GetManifestResourceStream(name)!);
            all.AddRange(file.RootElement.GetProperty("features").EnumerateArray().Select(ReadRegion));
        }
        return [.. all.DistinctBy(region => region.Code)];
    }

    private static Region ReadRegion(JsonElement feature)
    {
        var about = feature.GetProperty("properties");
        var geometry = feature.GetProperty("geometry");
        var polygons =
            geometry.GetProperty("type").GetString() == "Polygon"
                ? [geometry.GetProperty("coordinates")]
                : geometry.GetProperty("coordinates").EnumerateArray().ToArray();
        double[][][] rings =
        [
            .. polygons
                .SelectMany(p => p.EnumerateArray())
                .Select(ring => ring.EnumerateArray().Select(p => new[] { p[0].GetDouble(), p[1].GetDouble() }).ToArray()),
        ];
        return new(
            about.GetProperty("code").GetString()!,
            about.GetProperty("parent").GetString() ?? "",
            RankOf(about.GetProperty("level").GetString()!),
            feature.GetRawText(),
            rings,
            new Area(rings)
        );
    }
}
