using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Equipment;

/// <summary>Finds the kinds of the standard that a name in a list of assets may mean. A device reduces a gap and its kind never changes, so neither an
/// accessory (打印机硒鼓) nor one part of a kit (安全帽) is accepted as the device itself.</summary>
internal static class KindNames
{
    private const int MaxSuggestions = 3;

    /// <summary>Everyday words, keyed by the standard's name without its brackets. A word listed under two names is ambiguous, so the user is asked.</summary>
    private static readonly Dictionary<string, string[]> EverydayNames = new()
    {
        ["执法执勤专用车"] = ["执法车", "执勤车", "执法用车", "执勤用车", "执法车辆"],
        ["移动执法终端"] = ["执法手机", "执法平板", "执法平板电脑"],
        ["现场执法记录仪"] = ["执法仪", "执法记录仪"],
        ["采样设备"] = ["采样器", "采水器"],
        ["数码照相机"] = ["数码相机", "数码照相机", "单反相机", "防爆相机"],
        ["热成像仪"] = ["红外热像仪"],
        ["粉尘快速测定仪"] = ["粉尘仪", "粉尘检测仪", "粉尘测定仪"],
        ["多参数气体检测仪"] = ["合一气体检测仪", "复合气体检测仪", "复合式气体检测仪"],
        ["手持式光离子化检测仪"] = ["PID检测仪", "PID气体检测仪", "光离子检测仪", "光离子化检测仪", "VOC检测仪", "VOCS检测仪"],
        ["便携式氢火焰离子化检测仪"] = ["FID检测仪", "FID气体检测仪", "火焰离子化检测仪", "VOC检测仪", "VOCS检测仪"],
        ["便携式水污染物监测设备"] = ["便携式水质检测仪", "便携式水质分析仪", "水质快速检测仪"],
        ["固定电话"] = ["座机", "固话", "固定电话机"],
        ["台式计算机"] = ["台式电脑", "台式机"],
        ["便携式快速扫描仪"] = ["便携扫描仪", "便携式扫描仪"],
        ["投影仪"] = ["投影机"],
        ["溶解氧仪"] = ["溶氧仪", "溶解氧测定仪"],
        ["手持式林格曼黑度仪"] = ["黑度计", "黑度仪"],
        ["便携式X射线荧光测定仪"] = ["XRF", "XRF分析仪", "XRF检测仪"],
        ["手持扩音器"] = ["喊话器", "扩音喇叭"],
    };

    /// <summary>The one kind that the name means; null where it means none or several.</summary>
    public static EquipmentKind? FindKind(string typed, IReadOnlyList<EquipmentKind> kinds) =>
        FindMatches(UserInput.NameKey(typed), kinds) is [var kind] ? kind : null;

    /// <summary>The few kinds to offer for a name that means no single one, the likeliest first.</summary>
    public static List<EquipmentKind> SuggestKinds(string typed, IReadOnlyList<EquipmentKind> kinds)
    {
        var key = UserInput.NameKey(typed);
        if (FindMatches(key, kinds) is { Count: > 0 } fitting)
            return [.. fitting.Take(MaxSuggestions)];
        // A pair of characters that few kinds share (油烟) weighs more than one that many share (检测).
        var scores = (
            from pair in key.Zip(key.Skip(1), (first, second) => $"{first}{second}").Distinct()
            let sharing = kinds.Where(kind => ToNameKey(kind).Contains(pair, StringComparison.Ordinal)).ToList()
            where sharing.Count <= MaxSuggestions
            from kind in sharing
            group 1m / sharing.Count by kind
        ).ToList();
        return [.. scores.OrderByDescending(share => share.Sum()).Take(MaxSuggestions).Select(share => share.Key)];
    }

    private static List<EquipmentKind> FindMatches(string key, IReadOnlyList<EquipmentKind> kinds)
    {
        if (kinds.FirstOrDefault(kind => ToNameKey(kind) == key) is { } exactMatch)
            return [exactMatch];
        if (key.Length < 2 || kinds.Any(kind => IsKitPart(key, ToNameKey(kind))))
            return [];
        var everydayMatches = kinds
            .Where(kind => EverydayNames.GetValueOrDefault(StripBrackets(ToNameKey(kind)), []).Any(word => EndsWithWord(key, word)))
            .ToList();
        return everydayMatches.Count > 0 ? everydayMatches : [.. kinds.Where(kind => MatchesName(key, ToNameKey(kind)))];
    }

    // Brackets give examples of a device, but for a kit they list the parts.
    private static bool MatchesName(string key, string name) =>
        EndsWithWord(key, name) || (IsKit(name) ? StripBrackets(name) : name).Contains(key, StringComparison.Ordinal);

    private static bool IsKitPart(string key, string name) =>
        IsKit(name) && name.Split('(', '、').Skip(1).Any(part => EndsWithWord(key.Replace("便携式", "便携", StringComparison.Ordinal), part));

    // The last word of a name says what the device is.
    private static bool EndsWithWord(string key, string word) => StripBrackets(key).EndsWith(word, StringComparison.Ordinal);

    private static bool IsKit(string name) => StripBrackets(name).EndsWith('包');

    private static string ToNameKey(EquipmentKind kind) => UserInput.NameKey(kind.Name);

    private static string StripBrackets(string name) => name.Split('(')[0];
}
