namespace Qingjian.Registry.Zones;

/// <summary>Classes of 声环境功能区 (GB 3096-2008) and of 饮用水水源保护区 (水污染防治法 art 63), and 园区.</summary>
internal enum ZoneClass
{
    [Label("0类声环境功能区")]
    Noise0,

    [Label("1类声环境功能区")]
    Noise1,

    [Label("2类声环境功能区")]
    Noise2,

    [Label("3类声环境功能区")]
    Noise3,

    [Label("4a类声环境功能区")]
    Noise4A,

    [Label("4b类声环境功能区")]
    Noise4B,

    [Label("一级保护区")]
    WaterFirst,

    [Label("二级保护区")]
    WaterSecond,

    [Label("准保护区")]
    WaterOuter,

    [Label("园区")]
    Park,
}

/// <summary>An area in which stricter rules apply, or a park, as a government has drawn it.</summary>
[StoredName("registry.zone")]
internal sealed class Zone : IInstallationWide, IVersioned, IKeepsHistory
{
    public required string Id { get; init; }
    public required string Name { get; init; }
    public ZoneClass Class { get; init; }

    /// <summary>Closed rings of longitude and latitude, CGCS2000.</summary>
    public required IReadOnlyList<double[][]> Rings { get; set; }

    public DateTimeOffset Since { get; set; }

    string IKeepsHistory.FileId => Id;

    public long Version { get; set; }
}
