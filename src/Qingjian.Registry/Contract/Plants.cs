namespace Qingjian.Registry.Contract;

/// <summary>What tells the plants (厂区) of one company apart. Each plant is a source of its own; they share the credit code.</summary>
public interface IPlant
{
    /// <summary>Name of the plant.</summary>
    string Name { get; }

    /// <summary>排污许可证编号, or null.</summary>
    string? PermitNo { get; }

    /// <summary>Division code.</summary>
    string Division { get; }

    /// <summary>Address of the site; empty when unknown.</summary>
    string? Address { get; }

    /// <summary>Degrees, CGCS2000.</summary>
    double? Longitude { get; }

    /// <summary>Degrees, CGCS2000.</summary>
    double? Latitude { get; }
}

/// <summary>The rules for the sources that share a credit code: which of them is meant, and when two are the same.</summary>
public static partial class Plants
{
    /// <summary>Two readings of one site differ by less than this many metres.</summary>
    private const int SameSiteMetres = 200;
    private const int MaxNamesShown = 6;

    /// <summary>A credit code as lists write it, normalised and without the number of a site in brackets behind it: …821(01).</summary>
    public static string NormaliseCode(string? typed) => SiteMark().Replace(CodeText.Normalise(typed, out _), "");

    /// <summary>A key for comparing the names of sources. Lists write the legal form of one company as 有限公司, 有限责任公司 or 股份有限公司.</summary>
    public static string NameKey(string name) => LegalForm().Replace(UserInput.NameKey(name), "有限公司");

    /// <summary>Picks the plant that is meant. Among several, the permit decides, then the name; if neither does, the refusal lists the plants.</summary>
    /// <param name="plants">The plants of one company; at least one.</param>
    /// <param name="name">Name as given, if any.</param>
    /// <param name="permitNo">Number of the permit as given, if any.</param>
    public static Outcome<T> Pick<T>(IReadOnlyList<T> plants, string? name = null, string? permitNo = null)
        where T : class, IPlant
    {
        ArgumentNullException.ThrowIfNull(plants);
        var (key, permit) = (NameKey(name ?? ""), CodeText.Normalise(permitNo, out _));
        List<T> matches = plants.Count == 1 ? [plants[0]] : [.. plants.Where(plant => plant.PermitNo == permit)];
        if (matches.Count == 0)
            matches = [.. plants.Where(plant => NameKey(plant.Name) == key)];
        return matches is [var one]
            ? one
            : Refusal.Of("plant-unclear", $"该单位有{plants.Count}个厂区：{DescribePlants(plants)}。请改填其中一个厂区的名称或排污许可证编号。");
    }

    /// <summary>Whether two sources with one credit code are the same plant. If both have permits, those decide; otherwise the plants differ only if both name
    /// and site differ.</summary>
    public static bool AreSamePlant(IPlant one, IPlant other)
    {
        ArgumentNullException.ThrowIfNull(one);
        ArgumentNullException.ThrowIfNull(other);
        return one.PermitNo is not null && other.PermitNo is not null
            ? one.PermitNo == other.PermitNo
            : NameKey(one.Name) == NameKey(other.Name) || !AreDifferentSites(one, other);
    }

    /// <summary>Whether two sites are known to differ: by county, else by coordinate, else by address.</summary>
    public static bool AreDifferentSites(IPlant one, IPlant other)
    {
        ArgumentNullException.ThrowIfNull(one);
        ArgumentNullException.ThrowIfNull(other);
        if (County(one) is { } here && County(other) is { } there && here != there)
            return true;
        if (one is { Longitude: { } x, Latitude: { } y } && other is { Longitude: { } otherX, Latitude: { } otherY })
            return new Coordinates(x, y).MetresTo(new(otherX, otherY)) > SameSiteMetres;
        var (address, otherAddress) = (UserInput.NameKey(one.Address ?? ""), UserInput.NameKey(other.Address ?? ""));
        // One address may name province and city, which the other leaves out. An empty one says nothing.
        return !address.Contains(otherAddress, StringComparison.Ordinal) && !otherAddress.Contains(address, StringComparison.Ordinal);

        static string? County(IPlant plant) => plant.Division.Length >= 6 && plant.Division[4..6] != "00" ? plant.Division[..6] : null;
    }

    /// <summary>“第一厂”（permit）、“第二厂”: the first few, for a message.</summary>
    public static string DescribePlants(IEnumerable<IPlant> plants)
    {
        var all = plants.OrderBy(plant => plant.Name, StringComparer.Ordinal).ToList();
        var named = all.Take(MaxNamesShown).Select(plant => plant.PermitNo is null ? $"“{plant.Name}”" : $"“{plant.Name}”（{plant.PermitNo}）");
        return string.Join('、', named) + (all.Count > MaxNamesShown ? "等" : "");
    }

    [GeneratedRegex("(股份)?有限(责任)?公司")]
    private static partial Regex LegalForm();

    [GeneratedRegex(@"(?<=^[0-9A-Z]{18})\([0-9_]{0,3}\)$")]
    private static partial Regex SiteMark();
}
