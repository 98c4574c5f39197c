using System.ComponentModel.DataAnnotations;
using Qingjian.Platform.Core.Settings;

namespace Qingjian.Registry;

/// <summary>The bureau's own base maps, drawn under the points (section <c>Map</c>), such as 天地图. Without one the map shows only the shipped borders.</summary>
public sealed class MapOptions : IValidatableObject
{
    /// <summary>The base maps as the page 系统设置 stores them.</summary>
    public static readonly SettingGroup Setting = new("map", "底图", "Map:Base");

    /// <summary>The base maps that people can choose from.</summary>
    public List<BaseMapOptions> Base { get; } = [];

    /// <summary>The timeout for fetching a tile.</summary>
    public TimeSpan Patience { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Size of each process's tile cache, in megabytes; zero disables the cache.</summary>
    [Range(0, 16_384)]
    public int CacheMegabytes { get; set; } = 64;

    /// <summary>Where the tiles of 天地图 are fetched when it is chosen on the page.</summary>
    public string Tianditu { get; set; } = "https://t0.tianditu.gov.cn";

    /// <summary>Comma-separated internal addresses and networks allowed for a service entered on the page. By default the private networks, so never the
    /// machine itself or a link-local address.</summary>
    public string Networks { get; set; } = Platform.Core.Http.OutboundConnection.PrivateNetworks;

    /// <inheritdoc/>
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        Base.Select(map => map.CheckSettings())
            .Append(Platform.Core.Http.Networks.AreReadable(Networks) ? null : "Map:Networks 应为地址或网段，用逗号隔开。")
            .OfType<string>()
            .Select(fault => new ValidationResult(fault));
}

/// <summary>A tile service (WMTS).</summary>
public sealed class BaseMapOptions
{
    /// <summary>Web Mercator, matrix set GoogleMapsCompatible; 天地图 calls it w.</summary>
    public const string WebMercator = "EPSG:3857";

    /// <summary>Degrees of CGCS2000, whose first level has two tiles side by side; 天地图 calls it c.</summary>
    public const string Degrees = "EPSG:4490";

    /// <summary>Name shown to people.</summary>
    public string Name { get; set; } = "";

    /// <summary>Address of a tile with <c>{z}</c>, <c>{x}</c> and <c>{y}</c> for TileMatrix, TileCol and TileRow, and <c>{key}</c> for the key.</summary>
    public string Address { get; set; } = "";

    /// <summary>The tile address of a second service that has only place names and is drawn over the first.</summary>
    public string Names { get; set; } = "";

    /// <summary>Key of the service. Only this program sees it.</summary>
    public string Key { get; set; } = "";

    /// <summary>Who made the map, with its approval number (审图号), as the service asks to be named.</summary>
    public string Attribution { get; set; } = "";

    /// <summary><see cref="WebMercator"/> or <see cref="Degrees"/>.</summary>
    public string Projection { get; set; } = WebMercator;

    /// <summary>Added to the level in the address, for services that do not count from the whole world.</summary>
    public int LevelShift { get; set; }

    /// <summary>First level that the service has.</summary>
    public int FirstLevel { get; set; } = 1;

    /// <summary>Last level that the service has; at closer zoom its tiles are enlarged.</summary>
    public int LastLevel { get; set; } = 18;

    /// <summary>Its address was typed on the page: only public addresses and <see cref="MapOptions.Networks"/> are called, and no proxy.</summary>
    public bool Guarded { get; set; }

    internal string? CheckSettings()
    {
        string[] addresses = Names.Length > 0 ? [Address, Names] : [Address];
        return Name.Length == 0 ? "Map:Base 缺少名称（Name）。"
            : !addresses.All(IsTemplate) ? $"Map:Base“{Name}”的地址应以http开头，并含有{{z}}、{{x}}、{{y}}。"
            : Projection is not (WebMercator or Degrees) ? $"Map:Base“{Name}”的投影只能是{WebMercator}或{Degrees}。"
            : null;
    }

    internal static bool IsTemplate(string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri)
        && uri.Scheme is ("http" or "https")
        && address.Contains("{z}", StringComparison.Ordinal)
        && address.Contains("{x}", StringComparison.Ordinal)
        && address.Contains("{y}", StringComparison.Ordinal);
}
