using Qingjian.Staff.Standard;
using Qingjian.Vocabulary;

namespace Qingjian.Staff.Equipment;

/// <summary>Which kinds of the standard a name in a list of assets may mean. A piece counts against a gap and its kind never changes, so neither an
/// accessory (打印机硒鼓) nor one part of a kit (安全帽) passes for the thing.</summary>
internal static class KindNames
{
    public static List<EquipmentKind> Meant(string typed, IReadOnlyList<EquipmentKind> kinds)
    {
        var key = Typed.NameKey(typed);
        if (kinds.FirstOrDefault(kind => Typed.NameKey(kind.Name) == key) is { } same)
            return [same];
        return key.Length < 2 ? [] : [.. kinds.Where(kind => Fits(key, Typed.NameKey(kind.Name)))];
    }

    // The last word of a name says what the thing is. Brackets give examples of it, but of a kit they list the parts.
    private static bool Fits(string key, string name) =>
        Head(key).EndsWith(name, StringComparison.Ordinal) || (Head(name).EndsWith('包') ? Head(name) : name).Contains(key, StringComparison.Ordinal);

    private static string Head(string name) => name.Split('(')[0];
}
