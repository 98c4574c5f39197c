using NetTopologySuite.Geometries;
using Qingjian.Ambient.Contract;
using Qingjian.Exchange.Series;
using Fields = System.Collections.Generic.Dictionary<string, object?>;

namespace Qingjian.Exchange.SensorThings.Model;

/// <summary>The sensing entities of OGC 18-088 in this program's terms. A place is at once Thing, Location, Sensor and FeatureOfInterest, under one
/// id.</summary>
internal static class Sensing
{
    public const string PhenomenonTime = "phenomenonTime";
    private const string GeoJson = "application/geo+json";

    public static readonly EntitySet Things = new EntitySet<Place>("Things", all => all.Places, place => place.Id)
        .Text("name", place => place.Name)
        .Text("description", KindOf)
        .Has("properties", Sort.Any, PropertiesOf)
        .Many("Locations", (place, _) => Located(place))
        .Many("HistoricalLocations", (place, _) => Dated(place))
        .Many("Datastreams", (place, _) => Network.StreamsOf(place));

    public static readonly EntitySet Locations = new EntitySet<Place>("Locations", all => all.Places.SelectMany(Located), place => place.Id)
        .Text("name", place => place.Name)
        .Text("description", place => $"{KindOf(place)}的位置（CGCS2000）")
        .Text("encodingType", _ => GeoJson)
        .Has("location", Sort.Shape, PointOf)
        .Lacks("properties")
        .Many("Things", (place, _) => [place])
        .Many("HistoricalLocations", (place, _) => Dated(place));

    public static readonly EntitySet HistoricalLocations = new EntitySet<OutletPlace>(
        "HistoricalLocations",
        all => all.Places.SelectMany(Dated),
        place => place.Id
    )
        .Has("time", Sort.Time, place => place.Loggers.Min(logger => place.DaysOf(logger).From))
        .One("Thing", "Things", place => place)
        .Many("Locations", (place, _) => [place]);

    public static readonly EntitySet Datastreams = new EntitySet<Datastream>("Datastreams", all => all.Streams, stream => stream.Id)
        .Text("name", stream => $"{stream.Place.Name} {stream.Factor.Name} {stream.Cadence.InChinese()}")
        .Text("description", stream => $"{KindOf(stream.Place)}的{stream.Factor.Name}{stream.Cadence.InChinese()}")
        .Has("unitOfMeasurement", Sort.Any, stream => UnitOf(stream.Factor.Unit))
        .Text("observationType", _ => "http://www.opengis.net/def/observationType/OGC-OM/2.0/OM_Measurement")
        .Has("properties", Sort.Any, stream => new Fields { ["factor"] = stream.Factor.Code, ["period"] = $"{new Word<Cadence>(stream.Cadence)}" })
        .Lacks("observedArea")
        .Lacks(PhenomenonTime)
        .Lacks("resultTime")
        .One("Thing", "Things", stream => stream.Place)
        .One("Sensor", "Sensors", stream => stream.Place)
        .One("ObservedProperty", "ObservedProperties", stream => stream.Factor)
        .Many("Observations", (stream, _) => [stream]);

    public static readonly EntitySet Sensors = new EntitySet<Place>("Sensors", all => all.Places, place => place.Id)
        .Text("name", place => $"{place.Name} 监测设备")
        .Text("description", place => $"{KindOf(place)}的全部监测仪器")
        .Text("encodingType", _ => "text/plain")
        .Text("metadata", EquipmentOf)
        .Lacks("properties")
        .Many("Datastreams", (place, _) => Network.StreamsOf(place));

    public static readonly EntitySet Observations = new EntitySet<Observation>("Observations", all => all.Streams, seen => seen.Id)
        .Has(PhenomenonTime, Sort.Time, seen => seen.Measured!.Length > TimeSpan.Zero ? new Stretch(seen.At, seen.At + seen.Measured.Length) : seen.At)
        .Has("resultTime", Sort.Time, seen => seen.Measured!.Sent?.ReceivedAt.ToOffset(BeijingTime.Offset))
        .Has("result", Sort.Any, seen => seen.Measured!.Value)
        .Has("resultQuality", Sort.Any, seen => seen.Measured!.Sent?.FlagText)
        .Has("validTime", Sort.Any, _ => null)
        .Has("parameters", Sort.Any, seen => ParametersOf(seen.Measured!))
        .One("Datastream", "Datastreams", seen => seen.Stream)
        .One("FeatureOfInterest", "FeaturesOfInterest", seen => seen.Stream.Place);

    public static readonly EntitySet ObservedProperties = new EntitySet<PlaceFactor>("ObservedProperties", FactorsOf, factor => factor.Code)
        .Text("name", factor => factor.Name)
        .Text("definition", factor => $"urn:x-qingjian:factor:{Uri.EscapeDataString(factor.Code)}")
        .Text("description", factor => $"{factor.Name}（因子编码{factor.Code}）")
        .Lacks("properties")
        .Many("Datastreams", (factor, all) => all.ByFactor[factor.Code]);

    public static readonly EntitySet FeaturesOfInterest = new EntitySet<Place>("FeaturesOfInterest", all => all.Places, place => place.Id)
        .Text("name", place => place.Name)
        .Text("description", KindOf)
        .Text("encodingType", _ => GeoJson)
        .Has("feature", Sort.Shape, place => PointOf(place) ?? (object)Nowhere())
        .Lacks("properties")
        .Many("Observations", (place, _) => Network.StreamsOf(place));

    public static readonly IReadOnlyList<EntitySet> Sets =
    [
        Things,
        Locations,
        HistoricalLocations,
        Datastreams,
        Sensors,
        Observations,
        ObservedProperties,
        FeaturesOfInterest,
    ];

    public static EntitySet? Find(string name) => Sets.FirstOrDefault(set => set.Name == name);

    private static IEnumerable<object> FactorsOf(Network all) =>
        all.Places.SelectMany(place => place.Factors).DistinctBy(factor => factor.Code).OrderBy(factor => factor.Code, StringComparer.Ordinal);

    private static Point? PointOf(Place place) => place is { Longitude: { } east, Latitude: { } north } ? new Point(east, north) : null;

    private static Fields Nowhere() =>
        new()
        {
            ["type"] = "Feature",
            ["geometry"] = null,
            ["properties"] = null,
        };

    private static Place[] Located(Place place) => place is { Longitude: not null, Latitude: not null } ? [place] : [];

    // No earlier positions are stored. An outlet's present position dates from its first logger; for a site no such day is known.
    private static IEnumerable<OutletPlace> Dated(Place place) => Located(place).OfType<OutletPlace>();

    private static string KindOf(Place place) =>
        place switch
        {
            SitePlace { Site: var site } => $"{site.Kind.InChinese()}监测点位",
            OutletPlace { Outlet.Medium: Medium.Air } => "废气排放口",
            _ => "废水排放口",
        };

    private static string EquipmentOf(Place place) =>
        place is OutletPlace outlet
            ? string.Join('；', outlet.Loggers.Select(logger => $"{logger.Name}（MN {logger.Mn}）"))
            : $"监测部门：{((SitePlace)place).Site.Department}";

    private static Fields UnitOf(string unit) =>
        new()
        {
            ["name"] = unit,
            ["symbol"] = unit,
            ["definition"] = $"urn:x-qingjian:unit:{Uri.EscapeDataString(unit)}",
        };

    private static Fields PropertiesOf(Place place)
    {
        var all = new Fields { ["code"] = place.Code, ["division"] = place.Division };
        if (place is OutletPlace { Outlet: var outlet })
        {
            (all["type"], all["kind"], all["closed"]) = ("outlet", $"{new Word<Medium>(outlet.Medium)}", outlet.Closed);
            (all["enterpriseId"], all["enterprise"]) = (outlet.EnterpriseId, outlet.EnterpriseName);
        }
        if (place is SitePlace { Site: var site })
        {
            (all["type"], all["kind"], all["closed"]) = ("site", $"{new Word<SiteKind>(site.Kind)}", site.Closed);
            (all["level"], all["department"]) = ($"{new Word<SiteLevel>(site.Level)}", site.Department);
        }
        return all;
    }

    private static Fields? ParametersOf(Measurement measured) =>
        measured.Sent is { } sent
            ? new()
            {
                ["converted"] = sent.Converted,
                ["min"] = sent.Min,
                ["max"] = sent.Max,
                ["total"] = sent.Total,
                ["late"] = sent.Late,
                ["suspect"] = sent.Suspect,
                ["imported"] = sent.Imported,
                ["revision"] = (decimal)measured.Revision,
            }
            : null;
}
