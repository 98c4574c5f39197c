namespace Qingjian.Simulator.Past;

/// <summary>Somebody whom the bureau dealt with.</summary>
/// <param name="Trade">The industry code of a registered source, or a word for the others.</param>
/// <param name="Kind">当事人类别, as the tables write it.</param>
/// <param name="IsKey">A key unit, which may be visited more often.</param>
internal sealed record Party(string Name, string Division, string Trade, string Kind = "法人", bool IsKey = false)
{
    private static readonly Dictionary<string, (string Name, string Crew)> Counties = new()
    {
        ["611002"] = ("商州", "秦佳佳、华思怡"),
        ["611021"] = ("洛南", "钱文、孔佳东"),
        ["611022"] = ("丹凤", "秦雪峰、陶雨桐"),
        ["611023"] = ("商南", "陶雨桐、窦文博"),
        ["611024"] = ("山阳", "钱春、孙秀"),
        ["611025"] = ("镇安", "窦文博、秦雪峰"),
        ["611026"] = ("柞水", "陶雨桐、秦雪峰"),
    };

    /// <summary>The small businesses and persons of each county, who are not registered as sources.</summary>
    public static IEnumerable<Party> Small =>
        Counties.SelectMany<KeyValuePair<string, (string Name, string Crew)>, Party>(
            (county, at) =>
                [
                    new($"演示{county.Value.Name}{"顺通安捷诚信远"[at]}达汽车修理部", county.Key, "garage", "个体工商户"),
                    new($"演示{county.Value.Name}{"金磊山永宏兴昌"[at]}盛石材厂（普通合伙）", county.Key, "quarry", "非法人组织"),
                    new($"演示{county.Value.Name}{"绿丰牧康惠富春"[at]}源养殖专业合作社", county.Key, "farm"),
                    new($"{"赵孙周郑冯蒋杨"[at]}某", county.Key, "digger", "自然人"),
                ]
        );

    public string County => Counties[Division].Name;

    /// <summary>The officers who go there. The city's own look after the counties whose branches have none.</summary>
    public string Crew => Counties[Division].Crew;

    /// <summary>Empty for a registered source, whose file has its address.</summary>
    public string Place => char.IsAsciiDigit(Trade[0]) ? "" : $"演示市{County}城郊演示路{Name.Sum(sign => sign) % 90 + 1}号";
}
