using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Sources.Checks;

/// <summary>Checks divisions and coordinates.</summary>
internal sealed class PlaceCheck(Divisions divisions, Borders borders)
{
    /// <summary>Checks that a typed code or name is a known division of county level or below within the caller's area, and returns its code.</summary>
    /// <param name="faults">Takes the faults under <c>division</c>.</param>
    /// <param name="notes">Takes the remarks on what is accepted.</param>
    /// <param name="typed">611002, 611002000000, 611002 商州区, 商洛市商州区.</param>
    /// <param name="callerScope">Leading digits of the caller's area.</param>
    /// <param name="allowsCity">A list may know no more than the city; the county is filled in later.</param>
    public string Division(List<Refusal> faults, List<FormNote> notes, string? typed, string callerScope, bool allowsCity = false)
    {
        var code = divisions.CodeOf(typed, callerScope);
        if (code.Length == 0)
            faults.Add("division", "请选择所在区划。");
        else if (divisions.Find(code) is not { } division)
            faults.Add("division", DescribeUnclear(typed!, callerScope));
        else if (division.Level == "city" && allowsCity && code.StartsWith(callerScope, StringComparison.Ordinal))
            notes.Add(new("division", $"仅填写到{division.Name}，请在企业档案中补全到县（市、区），否则县级单位无法查看。"));
        else if (division.Level == "province" || divisions.ListChildren(code).Any(d => d.Level == "county"))
            faults.Add("division", $"{division.Name}不是县级或乡镇级区划，请填写到县（市、区）。");
        else if (!code.StartsWith(callerScope, StringComparison.Ordinal))
            faults.Add("division", $"{divisions.NameOf(code)}不在您的管辖范围内。");
        return code;
    }

    private string DescribeUnclear(string typed, string scope) =>
        divisions.Read(typed, scope) is var read && read.Fitting.Count > 1
            ? $"“{typed}”{read.Why}请说明是{string.Join('、', read.Fitting.Select(one => divisions.NameOf(one.Code)))}中的哪一个。"
            : read.Why!;

    /// <summary>Converts a coordinate to CGCS2000 and checks it against the division's border. Null when none is given or it is invalid.</summary>
    /// <param name="faults">Takes the faults under <c>longitude</c>.</param>
    /// <param name="notes">Takes the remarks on what is accepted.</param>
    /// <param name="longitude">Degrees in <paramref name="datum"/>.</param>
    /// <param name="latitude">Degrees in <paramref name="datum"/>.</param>
    /// <param name="datum">Datum given.</param>
    /// <param name="division">Division of the object.</param>
    /// <param name="confirmed">A person has confirmed that the place is right although the map says otherwise.</param>
    public Coordinates? CheckCoordinates(
        List<Refusal> faults,
        List<FormNote> notes,
        double? longitude,
        double? latitude,
        Datum datum,
        string division,
        bool confirmed
    )
    {
        if (longitude is null && latitude is null)
            return null;
        if (longitude is not { } lon || latitude is not { } lat)
        {
            faults.Add(longitude is null ? "longitude" : "latitude", "经度和纬度须同时填写。");
            return null;
        }
        var at = ToCgcs2000(lon, lat, datum);
        if (!at.AreInChina)
        {
            var swapped = new Coordinates(lat, lon).AreInChina ? "，经度和纬度可能填反" : "";
            faults.Add("longitude", $"坐标（{FormatDegrees(lon)}，{FormatDegrees(lat)}）不在中国范围内{swapped}；请用十进制度填写。");
            return null;
        }
        at = new(at.Longitude.RoundTo(7), at.Latitude.RoundTo(7));
        if (datum is Datum.Gcj02 or Datum.Bd09)
            notes.Add(
                new(
                    "longitude",
                    $"已由{(datum == Datum.Gcj02 ? "GCJ-02" : "BD-09")}换算为CGCS2000：{FormatDegrees(at.Longitude)}，{FormatDegrees(at.Latitude)}。"
                )
            );
        if (division.Length < 6)
            return at;

        switch (borders.Check(at, division))
        {
            case BorderVerdict.Outside when confirmed:
                notes.Add(new("longitude", $"坐标在{divisions.NameOf(division[..6])}边界之外，录入人已确认无误。"));
                break;
            case BorderVerdict.Outside:
                var found = borders.Find(at) is { } code ? $"，而在{divisions.NameOf(code)}" : "";
                faults.Add("longitude", $"坐标不在{divisions.NameOf(division[..6])}边界内{found}；请核对区划、坐标和坐标系，确认无误的请注明“坐标已核实”。");
                break;
            case BorderVerdict.NearBorder:
                notes.Add(new("longitude", "坐标离区划边界不足1公里，所载边界较粗，未作判定，请自行核对。"));
                break;
            case BorderVerdict.InsideCity:
                notes.Add(new("longitude", "只载有市级边界：坐标在本市内，县级边界未核对。"));
                break;
            case BorderVerdict.NotChecked:
                notes.Add(new("longitude", "未核对：未载入该地区的边界。"));
                break;
            case BorderVerdict.Inside:
                break;
        }
        return at;
    }

    /// <summary>A coordinate of any datum in CGCS2000.</summary>
    public static Coordinates ToCgcs2000(double longitude, double latitude, Datum datum) =>
        datum switch
        {
            Datum.Gcj02 => Vocabulary.Coordinates.FromGcj02(longitude, latitude),
            Datum.Bd09 => Vocabulary.Coordinates.FromBd09(longitude, latitude),
            _ => new Coordinates(longitude, latitude),
        };

    private static string FormatDegrees(double degrees) => degrees.ToString("0.######", CultureInfo.InvariantCulture);
}
