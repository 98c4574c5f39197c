namespace Qingjian.Registry.Zones;

/// <summary>Classes of 声环境功能区 (GB 3096-2008) and of 饮用水水源保护区 (水污染防治法 art 63), and 园区.</summary>
internal enum ZoneClass
{
    [Says("0类声环境功能区")]
    Noise0,

    [Says("1类声环境功能区")]
    Noise1,

    [Says("2类声环境功能区")]
    Noise2,

    [Says("3类声环境功能区")]
    Noise3,

    [Says("4a类声环境功能区")]
    Noise4A,

    [Says("4b类声环境功能区")]
    Noise4B,

    [Says("一级保护区")]
    WaterFirst,

    [Says("二级保护区")]
    WaterSecond,

    [Says("准保护区")]
    WaterOuter,

    [Says("园区")]
    Park,
}

/// <summary>An area in which stricter rules hold, or a park, as a government has drawn it.</summary>
[StoredName("registry.zone")]
internal sealed class Zone : IOfHouse, IVersioned, IKept
{
    public required string Id { get; init; }
    public required string Name { get; init; }
    public ZoneClass Class { get; init; }

    /// <summary>Closed rings of longitude and latitude, CGCS2000.</summary>
    public required IReadOnlyList<double[][]> Rings { get; set; }

    public DateTimeOffset Since { get; set; }

    string IKept.FileId => Id;

    public long Version { get; set; }
}
