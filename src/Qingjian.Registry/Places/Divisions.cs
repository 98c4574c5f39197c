using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Places;

/// <summary>The shipped tables of divisions (2023) and industries (GB/T 4754-2017), read once, and the bureau's development zones.</summary>
internal sealed class Divisions : IDivisions
{
    // Shared by every installation in a process; an installation's own names override these.
    private static readonly Dictionary<string, Division> Shipped = ShippedTable
        .Rows("divisions.csv")
        .ToDictionary(r => r[0], r => new Division(r[0], r[1], r[2].Length == 0 ? null : r[2], r[3]));
    private static readonly ILookup<string?, string> Children = Shipped
        .Values.OrderBy(d => d.Code, StringComparer.Ordinal)
        .ToLookup(d => d.Parent, d => d.Code);
    private static readonly Industries ShippedIndustries = new();

    private readonly Dictionary<string, Division> renamed;
    private readonly Lazy<PlaceReader> reader;
    private readonly Borders borders;
    private volatile Dictionary<string, (Division Zone, bool Removed)> zones = [];

    public Divisions(IOptions<RegistryOptions> options, Borders borders)
    {
        this.borders = borders;
        renamed = options
            .Value.DivisionNames.Where(own => Shipped.ContainsKey(own.Key))
            .ToDictionary(own => own.Key, own => Shipped[own.Key] with { Name = own.Value });
        reader = new(() =>
            new(
                this,
                from listed in Shipped.Values
                where listed.Level != "township" && !listed.IsHeading()
                let own = Find(listed.Code)!
                from name in new[] { own.Name, listed.Name, FormerNames.ByName.GetValueOrDefault(listed.Name, own.Name) }.Distinct()
                select (name, own),
                Shipped.Values.Where(one => one.Level == "township").Select(one => Find(one.Code)!)
            )
        );
    }

    public Industries Industries { get; } = ShippedIndustries;

    public Division? Find(string code) => renamed.GetValueOrDefault(code) ?? Shipped.GetValueOrDefault(code) ?? zones.GetValueOrDefault(code).Zone;

    /// <summary>Replaces the development zones with the given ones. A removed zone can still be found by its code, but is not listed.</summary>
    public void ReplaceZones(IEnumerable<(Division Zone, bool Removed)> all) =>
        zones = all.Where(one => !Shipped.ContainsKey(one.Zone.Code)).ToDictionary(one => one.Zone.Code);

    /// <summary>Whether the bureau added a division itself.</summary>
    public bool IsZone(string code) => zones.ContainsKey(code);

    public bool HasBorder(string code) =>
        borders.HasBorder(code)
        || (
            this.ListParts(code).Where(part => !IsZone(part.Code) && !IsListedZone(part)).ToList() is { Count: > 0 } parts
            && parts.TrueForAll(part => HasBorder(part.Code))
        );

    /// <summary>The counties and the bureau's zones within a division.</summary>
    public IEnumerable<Division> ListNeedingBorders(string code) =>
        this.Counties(code)
            .Where(county => !IsListedZone(county) || borders.HasBorder(county.Code))
            .Union(this.ListSubtree(code).Where(one => IsZone(one.Code)));

    // The statistical codes 71 to 80 are development zones. They lie within counties, and maps of divisions leave them out.
    private bool IsListedZone(Division one) => one is { Level: "county", Code: [.., '7', > '0'] or [.., '8', '0'] } && !IsZone(one.Code);

    /// <summary>The bureau's development zones, but for those that were removed.</summary>
    public IEnumerable<Division> Zones => zones.Values.Where(one => !one.Removed).Select(one => one.Zone);

    public PlaceReading Read(string typed, string scope) => reader.Value.Read(typed, scope);

    public string CodeOf(string? typed, string scope)
    {
        var text = UserInput.ToHalfWidth(typed ?? "");
        var digits = TrimCodePadding(string.Concat(text.TakeWhile(char.IsAsciiDigit)));
        if (text.Length == 0 || (digits == text && Find(digits) is not null))
            return text;
        var matches = Read(text, scope).Fitting;
        // 县级市 and 市 may share a name; the lower one is meant where a county is asked for.
        return matches is [var only] ? only.Code
            : digits.Length >= 6 ? digits
            : matches.Where(one => one.Level != "city").ToList() is [var county] ? county.Code
            : text;
    }

    /// <summary>Removes the trailing zeros that pad a statistical code to twelve digits.</summary>
    public static string TrimCodePadding(string digits)
    {
        while (digits.Length > 6 && digits.EndsWith("000", StringComparison.Ordinal))
            digits = digits[..^3];
        return digits;
    }

    public IReadOnlyList<double[][]> BorderOf(string code) => borders.RingsOf(code);

    public string? Locate(double longitude, double latitude) => borders.Find(new(longitude, latitude));

    public bool IsOutside(string division, double longitude, double latitude) => borders.Check(new(longitude, latitude), division) == BorderVerdict.Outside;

    public IReadOnlyList<Division> ListChildren(string? code) =>
        [
            .. Children[code].Select(child => Find(child)!),
            .. Zones.Where(zone => zone.Parent == code).OrderByDescending(zone => zone.Code, StringComparer.Ordinal),
        ];

    public string NameOf(string code)
    {
        if (Find(code) is not { } division)
            return code;
        var name = "";
        for (var at = division; at is not null && at.Level != "province"; at = at.Parent is null ? null : Find(at.Parent))
            if (!at.IsHeading())
                name = at.Name + name;
        return name.Length > 0 ? name : division.Name;
    }

    public string IndustryName(string code) => Industries.NameOf(code);

    public IEnumerable<string> IndustryCodes => Industries.All.Select(industry => industry.Code);
}
