using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.Drafting.Checking;

/// <summary>Finds the names of firms, agencies and people.</summary>
internal static partial class MentionedNames
{
    private const int MaxNameLength = 40;

    /// <summary>A name is recognised by its last word, and extends back to a word that usually precedes names. Without such a word too much is taken, and the
    /// name is marked as unconfirmed.</summary>
    public static IEnumerable<Mention> FindOrganisations(string text)
    {
        var previousEnd = 0;
        foreach (Match ending in OrganisationSuffix.Matches(text))
        {
            var from = Math.Max(previousEnd, ending.Index - MaxNameLength);
            var start = from + (NameLeadIn.Matches(text[from..ending.Index]).LastOrDefault() is { } lead ? lead.Index + lead.Length : 0);
            previousEnd = ending.Index + ending.Length;
            // 该公司 and 我局 name nobody.
            if (ending.Index - start > 1 || (ending.Index > start && text[start] is '省' or '市' or '县' or '区') || ending.Value == "公安机关")
                yield return new(MentionKind.Name, start, previousEnd);
        }
    }

    public static IEnumerable<Mention> FindPeople(string text, IReadOnlyList<string> known) =>
        Mask.MaskText(text, new([], known))
            .Hits.Where(hit => hit.Kind is "姓名" or "称呼")
            .Select(hit => new Mention(MentionKind.Name, hit.Start, hit.Start + hit.Length));

    /// <summary>Finds placeholders where a name or a date should be: 张某, XX, ***, or one that the model made up.</summary>
    public static IEnumerable<Mention> FindPlaceholders(string text) =>
        Placeholder.Matches(text).Select(match => new Mention(MentionKind.Name, match.Index, match.Index + match.Length));

    [GeneratedRegex(
        "(?:(?:股份|集团)?有限(?:责任)?公司|分?公司|集团|[矿药实]业|煤矿|砖窑|合作社|事务所|研究[院所]|派出所|医院|(?:人民)?(?:政府|法院|检察院)|委员会|[管村居]委会|办事处|公安机关|(?:主管|环境|环保)部门"
            + "|(?<=[测控务理置术])中心|[大支总中]队|(?<=监测|检测|加油|搅拌|收购)站|(?<=养殖|[猪鸡牛石砂料农林]|填埋|屠宰)场|(?<=[酒饭烤])店|(?<=环境|公安|经营|服务|项目)部(?![门分])"
            + "|(?<![出进入全])厂(?![区房界内外长址门家])|(?<![布格全结])分?局(?![部长面限])|(?<!大)厅)+"
    )]
    private static partial Regex OrganisationSuffix { get; }

    [GeneratedRegex(
        @"[^\u4e00-\u9fffA-Za-z()]|\((?![^()]*\))|(?<!\([^()]{1,4})\)|^[和同]|当事人|被检查人|单位|发现|检查了?|调查|核查|经查|查明|委托|责令|要求|移送|移交|会同|前往|进入|位于|关于|属于"
            + "|报经|报请|申请|通知|告知|反映|或者|以上|上级|有关|相关|其他|当地|所在地|根据|依据|按照|如果|督促|建议|时(?!代)|显示|证明|认定"
            + "|[的对到在由是将与及该我你其了给赴至]|系(?!统)|[本贵]$|(?<![\u4e00-\u9fff])[经据因]|向(?![阳东前])|(?<![华有大])为"
    )]
    private static partial Regex NameLeadIn { get; }

    [GeneratedRegex(
        @"[\u4e00-\u9fff]?某+(?![些种一个项])[甲乙丙丁戊己庚辛壬癸]?|\*{3,}|_{2,}|[Xx×]{2,}|(?<![A-Za-z])[Xx×](?=[年月日条万元])|\[[^\[\]\n]{1,12}\]|【[^【】\n]{1,8}[0-9]】"
    )]
    private static partial Regex Placeholder { get; }
}
