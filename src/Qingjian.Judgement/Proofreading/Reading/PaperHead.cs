using System.Text.RegularExpressions;
using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Proofreading.Reading;

/// <summary>Reads what a paper is, who made it and to whom it goes.</summary>
internal static partial class PaperHead
{
    private const int Length = 1500;
    private const string Han = @"\u4e00-\u9fff";
    private const string Label =
        "统一社会|社会信用|信用代码|营业执照|组织机构|法定代表|负责人|经营者|身份证|公民身份|居民身份|证件|地址|住址|住所|经营场所|性别|类型|联系";
    private const string Office =
        $"[{Han}()]{{2,30}}?(?:(?:生态环境|环境保护|环保|执法)[局厅部](?:[{Han}]{{1,14}}?分局)?|(?:执法|监察)[总支大]?队|管理委员会|人民政府|分局)|生态环境部";

    [GeneratedRegex(
        @"(?<!《[^》\n]{0,40})(?<what>不予(?:行政)?处罚|当场(?:行政)?处罚|责令[^\n,。]{0,12}|查封[^\n,。]{0,6}|处罚[^\n,。]{0,10}?|听证)(?<kind>决定书|告知书)"
    )]
    private static partial Regex Title { get; }

    [GeneratedRegex(
        $@"(?<=^|[^{Han}A-Za-z0-9()]|书|文号)(?:(?!决定书|告知书|文号)[{Han}A-Za-z0-9()]){{1,20}}?[〔\[(【﹝]20[0-9]{{2}}[〕\])】﹞]第?\(?[A-Za-z0-9{Han}-]{{1,14}}?\)?号"
    )]
    private static partial Regex PaperNumber { get; }

    [GeneratedRegex($"(?<=^|[^{Han}]|号)(?:{Office})(?=\n|$|行政|按日|\\(|[0-9二]{{1}}.{{3}}年)")]
    private static partial Regex AgencyName { get; }

    [GeneratedRegex(
        $@"(?:当事人|被(?:处罚|告知|责令改正)(?:人|单位|者)|受处罚(?:人|单位)|违法(?:单位|行为人)|(?:单位|企业)(?=名称)|(?<=^|[^{Han}]|号|书)单位"
            + $@"|(?<![{Han}])(?=名称|姓名))"
            + $@"(?:名称|姓名|或者?|/|\([^()\n]{{1,14}}\))*:\n?(?<name>(?:(?!\(?(?:{Label})|\(以下|[0-9]{{6}})[^,;。:\n]){{2,60}})"
    )]
    private static partial Regex NamedParty { get; }

    [GeneratedRegex(
        $@"(?<=^|\n|号|书)(?!.{{0,3}}(?:{Label}|当事人|事实|证据|时间|来源|公告|位置|编号|字号|文号|发布))(?=[^:]{{0,20}}[{Han}])"
            + $@"(?<name>[{Han}A-Za-z0-9()·*×—-]{{2,50}}?)(?:\((?:{Label})[^\n]{{0,80}}\))?:(?=\n|{Label}|我局|经|你)"
    )]
    private static partial Regex Addressee { get; }

    [GeneratedRegex($@"(?<=^|[\n号书,。]|对)(?<name>(?:(?![对你我该])[{Han}()]){{4,40}}?(?:有限责任公司|有限公司|股份公司|合作社|厂(?![区房内界])))")]
    private static partial Regex Firm { get; }

    [GeneratedRegex(
        @"信用代码[^0-9A-Za-z\n,。:]{0,16}:?\n?(?![0-9A-Za-z]*[Xx]{3})(?<code>[0-9A-Za-z]{15,20})(?![0-9A-Za-z*×…]| [0-9A-Za-z]{1,3}(?![0-9A-Za-z]))"
    )]
    private static partial Regex Code { get; }

    [GeneratedRegex(
        @"(?<![0-9A-Za-z])[1-8][0-9]{5} ?(?:19|20)[0-9]{2}[01][0-9][0-3][0-9] ?[0-9]{3}[0-9Xx](?![0-9A-Za-z])"
            + @"|(?<=(?:身份证件?|身份|证件)号?码?[为是:(]{0,2})[1-8][0-9]{13,18}[0-9Xx]"
    )]
    private static partial Regex IdentityPattern { get; }

    [GeneratedRegex("[我你向]|本(?!溪)|抄送")]
    private static partial Regex RunningTextWords { get; }

    [GeneratedRegex("(?:执收|收款|收缴|代收)(?:单位|机构|人)(?:名称)?:$|户名:$")]
    private static partial Regex PayeeLabel { get; }

    [GeneratedRegex("个体工商户|经营者(?:姓名)?:|\\(经营者")]
    private static partial Regex Trader { get; }

    [GeneratedRegex("公司|厂|场|店|社|院|中心|站|所|局|校|部|会|馆|矿|集团")]
    private static partial Regex Organisation { get; }

    public static Outcome<CheckedKind> KindOf(FlatText text)
    {
        if (Title.Match(text.After(0, Length, "")) is { Success: true } title && (title.Index < 300 || text.Before(title.Index, 40).Length < 30))
        {
            var what = title.Groups["what"].Value;
            if (what[0] is not ('处' or '听') && !what.Contains("处罚", StringComparison.Ordinal) || what[0] is '不' or '当')
                return Refusal.Of("paper-kind", $"这是《{title.Value}》。目前仅支持核查普通程序的行政处罚决定书和事先（听证）告知书。");
            return title.Groups["kind"].Value == "告知书" ? CheckedKind.Notice : CheckedKind.Decision;
        }
        if (!(text.Has("处罚") || text.Has("罚款")) || !(text.Has("违反") || text.Has("违法")))
            return Refusal.Of("paper-kind", "文中没有违法事实和处罚的内容，可能不是行政处罚决定书或事先告知书。请核对是否选错文件。");
        return text.Has("本告知书") ? CheckedKind.Notice : CheckedKind.Decision;
    }

    // The number of another paper stands in brackets behind its title.
    public static TextMatch<string>? NumberOf(FlatText text) =>
        PaperNumber.Matches(text.After(0, Length, "")).FirstOrDefault(match => text.Before(match.Index, 60).IndexOfAny(['》', ',']) < 0)?.Groups[0].ToFound();

    public static TextMatch<string>? AgencyOf(FlatText text) =>
        AgencyName
            .Matches(text.Plain)
            .Where(match => !RunningTextWords.IsMatch(match.Value) && !PayeeLabel.IsMatch(text.Before(match.Index, 8)))
            .MinBy(match => !match.Value.Contains('环', StringComparison.Ordinal))
            ?.Groups[0]
            .ToFound();

    public static TextMatch<string>? PartyOf(FlatText text)
    {
        var head = text.After(0, Length, "");
        var named = NamedParty
            .Matches(head)
            .FirstOrDefault(match => !match.Value.EndsWith('书') && text.Before(match.Index, 6, "\n").IndexOfAny(['户', '行', '人']) < 0);
        var addressed = Addressee
            .Matches(head)
            .FirstOrDefault(match => !head.AsSpan(0, match.Index).Contains('。') && !match.Value.Contains("如下", StringComparison.Ordinal));
        var best = new[] { named, addressed }.OfType<Match>().MinBy(match => match.Index) ?? Firm.Match(text.After(0, 300, ""));
        return best.Success ? best.Groups["name"].ToFound() : null;
    }

    public static TextMatch<string>? CreditCodeOf(FlatText text) =>
        Code.Match(text.After(0, Length, "")).Groups["code"] is { Success: true } code && !IdentityPattern.IsMatch(code.Value) ? code.ToFound() : null;

    public static IEnumerable<TextMatch<string>> IdentityNumbers(FlatText text) =>
        IdentityPattern.Matches(text.Whole).Select(match => match.Groups[0].ToFound());

    public static PartyForm? FormOf(FlatText text, TextMatch<string>? party, string? code) =>
        party is null ? null
        : code?.StartsWith("92", StringComparison.Ordinal) == true || Trader.IsMatch(text.After(party.Start, 150, "。")) ? PartyForm.IndividualBusiness
        : party.Value.EndsWith("分公司", StringComparison.Ordinal) ? PartyForm.OtherOrganisation
        : party.Value.Contains("公司", StringComparison.Ordinal) ? PartyForm.LegalPerson
        : text.Before(party.Start, 6).EndsWith("当事人姓名:", StringComparison.Ordinal) || (party.Value.Length <= 4 && !Organisation.IsMatch(party.Value))
            ? PartyForm.NaturalPerson
        : null;

    private static TextMatch<string> ToFound(this Group group) => new(group.Value, group.Index, group.Index + group.Length);
}
