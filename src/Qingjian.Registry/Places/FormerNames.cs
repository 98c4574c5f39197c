namespace Qingjian.Registry.Places;

/// <summary>The former names, still used in old lists, of cities and counties whose name changed in more than its ending
/// (docs/reference/data-origins.md).</summary>
internal static class FormerNames
{
    private const string Renamed =
        "蓟县>蓟州区 滦县>滦州市 任县>任泽区 长治县>上党区 大同县>云州区 绍兴县>柯桥区 芜湖县>湾沚区 九江县>柴桑区 星子县>庐山市 上饶县>广信区 陵县>陵城区 "
        + "苍山县>兰陵县 开封县>祥符区 许昌县>建安区 陕县>陕州区 郧县>郧阳区 襄樊市>襄阳市 株洲县>渌口区 横县>横州市 开县>开州区 郫县>郫都区 安县>安州区 "
        + "达县>达川区 宜宾县>叙州区 遵义县>播州区 盘县>盘州市 思茅市>普洱市 潞西市>芒市 户县>鄠邑区 耀县>耀州区 彬县>彬州市 华县>华州区 商县>商州区";

    /// <summary>The former name, keyed by the current name.</summary>
    public static IReadOnlyDictionary<string, string> ByName { get; } =
        Renamed.Split(' ').Select(pair => pair.Split('>')).ToDictionary(pair => pair[1], pair => pair[0]);
}
