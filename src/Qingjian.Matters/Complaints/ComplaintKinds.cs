namespace Qingjian.Matters.Complaints;

/// <summary>The kinds of complaint: their elements, as the ministry's reports on 12369 count them, and the words by which hotlines name them.</summary>
internal static partial class ComplaintKinds
{
    // Hotlines sort by element, people by what they notice.
    private static readonly (string[] Words, Nuisance Kind)[] KindWords =
    [
        (["黑烟", "烟尘"], Nuisance.Smoke),
        (["扬尘", "粉尘"], Nuisance.Dust),
        (["油烟"], Nuisance.Fumes),
        (["废气", "大气"], Nuisance.Exhaust),
        (["味", "臭"], Nuisance.Smell),
        (["水", "渗滤液"], Nuisance.Sewage),
        (["噪", "声音", "振动"], Nuisance.Noise),
        (["垃圾", "固废", "废物", "危废"], Nuisance.Waste),
        (["土壤"], Nuisance.Soil),
        (["辐射", "放射", "电磁"], Nuisance.Radiation),
        (["生态破坏", "破坏生态", "毁林", "盗采", "水土流失"], Nuisance.Ecology),
    ];

    /// <summary>All kinds, for the hint of a column.</summary>
    public static string Hint =>
        $"{string.Join('、', Enum.GetValues<Nuisance>().Where(kind => kind != Nuisance.Other).Select(kind => kind.InChinese()))}，或平台的分类；均不符合的记为“其他”。";

    /// <summary>Code of its element, as <c>law/clue-sources</c> has them.</summary>
    public static string Element(this Nuisance kind) =>
        kind switch
        {
            Nuisance.Smell or Nuisance.Smoke or Nuisance.Dust or Nuisance.Fumes or Nuisance.Exhaust => "air",
            Nuisance.Sewage => "water",
            Nuisance.Noise => "noise",
            Nuisance.Waste => "solid",
            Nuisance.Soil => "soil",
            Nuisance.Radiation => "radiation",
            _ => "other",
        };

    /// <summary>The kinds that the name of a class means, in order. The nuisance comes last, after its origin: 水泵噪声 is noise.</summary>
    public static List<Nuisance> FromClassName(string typed) =>
        [
            .. SplitParts(typed)
                .Select(part => KindWords.Select(each => (each.Kind, At: each.Words.Max(word => EndOfMention(part, word)))).MaxBy(each => each.At))
                .Where(each => each.At >= 0)
                .Select(each => each.Kind)
                .Distinct(),
        ];

    /// <summary>Whether the text contains any word of a kind, even a negated one.</summary>
    public static bool HasKindWord(string typed) =>
        SplitParts(typed).Any(part => KindWords.Any(each => each.Words.Any(word => part.Contains(word, StringComparison.Ordinal))));

    /// <summary>The kind that a free description names; null unless it names exactly one.</summary>
    public static Nuisance? FromDescription(string description) => ListDescribed(description) is [var only] ? only : null;

    /// <summary>Lists the kinds that a free description names. Single characters are too vague there: 水 may be a puddle.</summary>
    public static List<Nuisance> ListDescribed(string description)
    {
        var text = RemoveMisleadingWords(description);
        (string[] Words, Nuisance Kind)[] descriptionWords =
        [
            .. KindWords.Select(each => (each.Words.Where(word => word.Length > 1 && word is not ("大气" or "声音")).ToArray(), each.Kind)),
            (["异味", "臭味", "恶臭", "气味", "刺鼻"], Nuisance.Smell),
            (["污水", "废水"], Nuisance.Sewage),
            (["噪声", "噪音"], Nuisance.Noise),
        ];
        return [.. descriptionWords.Where(each => each.Words.Any(word => UserInput.FindMention(text, word) >= 0)).Select(each => each.Kind).Distinct()];
    }

    private static int EndOfMention(string part, string word) => UserInput.FindMention(part, word) is >= 0 and var at ? at + word.Length : -1;

    private static string[] SplitParts(string typed) => RemoveMisleadingWords(typed).Split(['、', '，', ',', '；', ';', '和', '及']);

    // Names of plants and things say nothing of the kind, and fumes always smell.
    private static string RemoveMisleadingWords(string typed) => SmellOfFumes().Replace(FacilityNames().Replace(typed, "某处"), "油烟");

    [GeneratedRegex("(污水|废水|垃圾|固废|废物|自来水|水)(处理|处置|焚烧|填埋|中转)?[厂站场车泵]|水[泥果产电利]")]
    private static partial Regex FacilityNames();

    [GeneratedRegex("油烟(异味|气味|废气|味)")]
    private static partial Regex SmellOfFumes();
}
