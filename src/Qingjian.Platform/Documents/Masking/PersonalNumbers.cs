namespace Qingjian.Platform.Documents.Masking;

/// <summary>Numbers and accounts of people: papers, telephones, bank and network accounts, plates, birth dates. Numbers of things (reports, permits,
/// meters, samples) are told apart by the word before them and the unit behind them.</summary>
internal static partial class PersonalNumbers
{
    private static readonly (Regex Pattern, string Kind)[] CertainPatterns =
    [
        (IdDocument(), "证件号码"),
        (BirthDate(), "出生日期"),
        (StarredNumber(), "隐去一部分的号码"),
        (Mail(), "电子邮箱"),
        (Plate(), "车牌号"),
        (LocalPhone(), "电话号码"),
    ];

    private static readonly (Regex Pattern, string Kind)[] LabelledPatterns = [(OnlineAccount(), "网络账号"), (Account(), "银行账号")];

    private static readonly (Regex Pattern, string Kind)[] ShapePatterns =
    [
        (OldIdentity(), "身份证件号"),
        (Mobile(), "手机号"),
        (Landline(), "电话号码"),
        (BankCard(), "银行账号"),
    ];

    /// <summary>Finds personal numbers, the most certain first. Some may overlap.</summary>
    /// <param name="text">Normalised: <see cref="PlainText.Digits"/>.</param>
    public static IEnumerable<Piece> Find(string text)
    {
        foreach (var (pattern, kind) in CertainPatterns)
        foreach (Match found in pattern.Matches(text))
            yield return ToPiece(found, kind);
        foreach (Match found in Identity().Matches(text))
            if (IsIdentity(found.Value) || !IsOfEntity(text, found))
                yield return ToPiece(found, "身份证件号");
        foreach (var (pattern, kind) in LabelledPatterns)
        foreach (Match found in pattern.Matches(text))
            if (!Unit().IsMatch(text[(found.Index + found.Length)..]))
                yield return ToPiece(found, kind);
        foreach (var (pattern, kind) in ShapePatterns)
        foreach (Match found in pattern.Matches(text))
            if (!IsOfEntity(text, found))
                yield return ToPiece(found, kind);
        foreach (Match found in Passport().Matches(text))
            if (!IsOfEntity(text, found))
                yield return ToPiece(found, "证件号码", BorderWords().IsMatch(text) ? null : "像护照或者通行证的号码，也可能是物品的编号");
        foreach (Match found in LongNumber().Matches(text))
            if (!IsOfEntity(text, found) && !IsCreditCode(found.Value))
                yield return ToPiece(found, "号码", "没有说明是什么号码，可能是账号");
    }

    private static Piece ToPiece(Match found, string kind, string? doubt = null) => new(found.Index, found.Index + found.Length, kind, doubt);

    private static bool IsOfEntity(string text, Match found)
    {
        var before = text[Math.Max(0, found.Index - 60)..found.Index];
        return ThingLabel().IsMatch(before) && !PersonLabel().IsMatch(before)
            || !PhoneLabel().IsMatch(before) && Unit().IsMatch(text[(found.Index + found.Length)..]);
    }

    // Codes of firms begin with 9; some hold digits alone.
    private static bool IsCreditCode(string number) => number[0] == '9' && CreditCode.Read(number).Try(out _, out _);

    private static bool IsIdentity(string number) => IdentityNumber.IsValid(string.Concat(number.Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant());

    private const string Day =
        @"(?:(?:(?:18|19|20)\d{2}|\d{2}|[一二三四五六七八九〇○零]{2,4})(?:年(?:[\d一二三四五六七八九十]{1,3}月(?:[\d一二三四五六七八九十]{1,3}日?)?)?|[./-]\d{1,2}(?:[./-]\d{1,2})?))";

    private const string Date = @"(?:19|20)\d{2}[-./]?(?:0[1-9]|1[0-2])[-./]?(?:0[1-9]|[12]\d|3[01])";

    [GeneratedRegex(
        @"(?<=(?:身份证|身份号码|居留|居住证|社会保障|社保卡|医保卡|护照|通行证|回乡证|台胞证|驾驶证|驾照|军官证|士兵证|残疾证|学生证|户口[簿本])[\u4e00-\u9fa5]{0,6}(?:\([^()]{0,6}\))?[: ]{0,2})"
            + @"(?!(?:19|20)\d{2}[年./-]\d)(?:军字第\d{4,}号?|[A-Za-z]{0,4}\d[\d -]{3,}[\dXx])"
    )]
    private static partial Regex IdDocument();

    [GeneratedRegex(
        Day
            + @"(?=出生|生人|生(?:[,。;、)]|$))|(?<=(?:出生日期|出生年月日?|出生时间|出生于|(?<![发产诞滋衍派])生于|生日)(?:为|是)?[: ]{0,2})(?:"
            + Day
            + @"|\d{1,2}月\d{1,2}日?)"
    )]
    private static partial Regex BirthDate();

    [GeneratedRegex(@"\d{3,}\*{2,}[\dXx]*")]
    private static partial Regex StarredNumber();

    [GeneratedRegex(@"[A-Za-z0-9._%+-]+@[A-Za-z0-9.-]+\.[A-Za-z]{2,}")]
    private static partial Regex Mail();

    [GeneratedRegex(
        @"[京津沪渝冀豫云辽黑湘皖鲁新苏浙赣鄂桂甘晋蒙陕吉闽贵粤青藏川宁琼] ?[A-HJ-NP-Z][· -]?[A-HJ-NP-Z0-9]{4,5}[A-HJ-NP-Z0-9挂学警港澳](?![0-9A-Za-z-])",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Plate();

    // Without an area code, only the preceding word shows that a number is a telephone.
    [GeneratedRegex(
        @"(?<=(?:电话|座机|固话|传真|总机|联系方式)[\u4e00-\u9fa5]{0,4}[: (]{0,3}(?:\d{7,8}[、,/ ]+)*)"
            + @"(?:\d{7,8}(?!\d)|(?!(?:19|20)\d\d[ -]|[48]00)[2-9]\d{2,3}[ -]\d{4}(?![ -]?\d))|(?<=尾号(?:为|是)?)\d{3,6}(?!\d)"
    )]
    private static partial Regex LocalPhone();

    [GeneratedRegex(
        @"(?<=(?:微信号?|wechat|weixin|vx|wx(?=[: ])|v信|QQ号?|QQ群号?|抖音号?|快手号?|微博|支付宝(?:账号|账户|号)?|钉钉号?|小红书号?)(?:为|是)?[: (]{0,3})(?!(?:19|20)\d{2}年|123\d\d(?!\d))[A-Za-z0-9_][A-Za-z0-9_@.-]{2,}[A-Za-z0-9_]"
            + "|wxid_[A-Za-z0-9_-]{4,}",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex OnlineAccount();

    [GeneratedRegex(@"(?<=(?:账号|帐号|账户|帐户|卡号|银行卡|储蓄卡|信用卡|存折|汇入|转入)[\u4e00-\u9fa5]{0,4}[: (]{0,2})\d(?:[ -]?\d){5,29}(?!\d|\.\d)")]
    private static partial Regex Account();

    [GeneratedRegex(@"(?<![0-9A-Za-z])[1-9]\d{5}[ -]?(?:18|19|20)\d{2}[ -]?(?:0[1-9]|1[0-2])[ -]?(?:0[1-9]|[12]\d|3[01])[ -]?\d{3}[\dXx](?![0-9A-Za-z])")]
    private static partial Regex Identity();

    [GeneratedRegex(@"(?<![0-9A-Za-z])[1-9]\d{7}(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])\d{3}(?![0-9A-Za-z])")]
    private static partial Regex OldIdentity();

    // 138 2026-09-08 is a value and a date.
    [GeneratedRegex(
        @"(?<![\dA-Za-z.])(?!\d{2,4}[ .-]+(?:19|20)\d{2}[./-]\d\d?[./-])(?:\+?(?:00)?86[ -]?)?(?:\(1[3-9]\d\)|1 ?[3-9] ?\d)(?:(?:[ .()-]{0,2}|[·_]| - )\d){8}(?!\d|\.\d)"
    )]
    private static partial Regex Mobile();

    // Behind the area code the digits may stand in any groups; 010 2026-09-08 is a number and a date.
    [GeneratedRegex(
        @"(?<![\dA-Za-z.-])(?:(?:\(0\d{2,3}\)|0\d{2,3})[ -]?\d{3,4}[ -]?\d{4}"
            + @"|(?:(?:\+|00)86[ -]{0,2}\(?0?|(?:\( ?(?=0\d{2,3} ?\)))?0)(?:10|2\d|[3-9]\d\d) ?\)?[ ./-]{0,3}(?!(?:19|20)\d\d[./-]\d\d?[./-])[2-9](?:[ -]{0,3}\d){6,7})"
            + @"(?:-\d{1,6})?(?![\d-]|\.\d)"
    )]
    private static partial Regex Landline();

    [GeneratedRegex(@"(?<![0-9A-Za-z.-])(?:6[02]|4\d|5[1-5]|3[57])\d{2}(?:[ -]?\d{4}){3}(?:[ -]?\d{1,3})?(?![0-9A-Za-z-]|\.\d)")]
    private static partial Regex BankCard();

    [GeneratedRegex(@"(?<![0-9A-Za-z-])(?:[EGDPKSCHMW][A-HJ-NP-Z]?\d{7,8}|[HM]\d{10})(?![0-9A-Za-z-])")]
    private static partial Regex Passport();

    [GeneratedRegex("护照|通行证|[出入]境")]
    private static partial Regex BorderWords();

    [GeneratedRegex(@"(?<![0-9A-Za-z.-])(?!" + Date + @")\d(?:[ -]?\d){11,29}(?![0-9A-Za-z-]|\.\d)")]
    private static partial Regex LongNumber();

    // A number of a thing, also further down a list of them.
    [GeneratedRegex(
        @"(?:编号|序号|序列号|单号|批号|批次|型号|代码|书号|书号码|流水号|案号|文号|登记号|注册号|证号|许可证|合同|发票|订单|快递|MN号?|读数|流量|累计|总计|共计|合计|金额|人民币|数量|罚款|报告|样品|联单|标准|坐标|东经|北纬|桩号|面积)"
            + @"[^0-9A-Za-z,。;]{0,6}(?:[0-9A-Za-z-]+[、,和至到~-])*$"
    )]
    private static partial Regex ThingLabel();

    [GeneratedRegex(@"(?:电话|手机|联系方式|微信|账号|账户|卡号|身份证|护照|拨打)[^0-9A-Za-z,。;]{0,6}$")]
    private static partial Regex PersonLabel();

    // In 电话…次日 the 次 is not a unit of the number.
    [GeneratedRegex("(?:电话|手机|座机|联系方式|拨打)(?:号码?)?[为是: (]{0,3}$")]
    private static partial Regex PhoneLabel();

    [GeneratedRegex(@"^ ?(?:[万亿余多]|百万)?(?:元|吨|立方米|平方米|千瓦时|度|户|次|米|公里|公斤|千克|克|升|毫|个|mg|kg|kW|[mtLN]|℃|%|μ)")]
    private static partial Regex Unit();
}
