namespace Qingjian.Platform.Documents.Masking;

/// <summary>Finds what leads to the informant in the words of a complaint. Unlike a publication, a complaint keeps the place, the people and the vehicles
/// that it is about.</summary>
internal static partial class InformantTraces
{
    public const string Name = "姓名",
        Home = "住址",
        Door = "门牌",
        Landline = "电话号码";

    private static readonly string[] PersonalKinds = ["手机号", Landline, "身份证件号", "证件号码", "电子邮箱", "网络账号", "银行账号", "出生日期"];

    /// <summary>Finds the pieces that identify the informant. Some may overlap.</summary>
    public static List<Piece> Find(PlainText plain)
    {
        // A hotline writes its labels as 【姓名】. Each character is replaced by exactly one, so all positions stay the same.
        var text = BracketedLabel().Replace(plain.Text, ";$1:");
        List<Piece> found =
        [
            .. PersonalNumbers.Find(plain.Digits).Where(piece => piece.Doubt is null && PersonalKinds.Contains(piece.Kind)),
            .. MatchPieces(Mobile(), plain.Digits, "手机号"),
            .. MatchPieces(Nickname(), text, "网络账号"),
            .. MatchPieces(Homes(), text, Home),
            .. MatchPieces(OwnDoor(), text, Door),
            .. MatchPieces(DoorNearby(), text, Door),
            .. MatchPieces(Signature(), text, Name).Where(piece => IsName(text[piece.Start..piece.End], afterLabel: false)),
        ];
        if (found.Count > 0 || NameHints().IsMatch(text))
            found.AddRange(FindNames(text, found.FindAll(piece => piece.Kind is "手机号" or Landline or "身份证件号" or "证件号码")));
        return found;
    }

    /// <summary>Whether a text mentions somebody who complains.</summary>
    public static bool MentionsComplainant(string text) => ComplaintWords().IsMatch(text);

    /// <summary>The part of a home address from the first house number on; empty if it has none.</summary>
    public static string ExtractDoor(string home) => DoorPart().Match(home).Value;

    private static IEnumerable<Piece> MatchPieces(Regex pattern, string text, string kind) =>
        pattern.Matches(text).Select(found => new Piece(found.Index, found.Index + found.Length, kind));

    private static IEnumerable<Piece> FindNames(string text, List<Piece> numbers)
    {
        var people = PersonNames.Find(text, []).Where(piece => piece.Hidden).Concat(MatchPieces(HalfName(), text, Name)).Concat(LatinNames.Find(text));
        foreach (var person in people)
        {
            var (before, after) = (text[Math.Max(0, person.Start - 12)..person.Start], text[person.End..Math.Min(text.Length, person.End + 24)]);
            var precedesNumber = numbers.Exists(number => number.Start >= person.End && BeforeNumber().IsMatch(text[person.End..number.Start]));
            if (!AccusedLabel().IsMatch(before) && (IntroducingLabel().IsMatch(before) || SpeakingVerb().IsMatch(after) || precedesNumber))
                yield return person with
                {
                    Kind = Name,
                };
        }
        // Whatever follows such a label is a name, however unusual it is.
        foreach (Match found in LabelledName().Matches(text))
            if (IsName(found.Value, found.Groups["told"].Success))
                yield return new(found.Index, found.Index + found.Length, Name);
        // The words before 反映 or a telephone are a name too, even if the given name is an ordinary word.
        foreach (Match found in Speaker().Matches(text))
            if (MayBeName(found.Value) && !AccusedLabel().IsMatch(text[Math.Max(0, found.Index - 12)..found.Index]))
                yield return new(found.Index, found.Index + found.Length, Name);
    }

    // The word list also contains well-known names, so a rare word may still be a name.
    private const double RareWord = 13;

    private static bool MayBeName(string words) =>
        Vocabulary.Shipped is var vocabulary
        && vocabulary.SurnameCost(words[..1]) is not null
        && vocabulary.WordCost(words) is null or > RareWord
        && vocabulary.WordCost(words[..2]) is null
        && !NoName().IsMatch(words)
        && !NoSpeaker().IsMatch(words);

    private static bool IsName(string words, bool afterLabel)
    {
        var vocabulary = Vocabulary.Shipped;
        if (NoName().IsMatch(words))
            return false;
        var surname = vocabulary.SurnameCost(words[..1]) ?? vocabulary.SurnameCost(words[..2]);
        return afterLabel
            ? surname is not null || vocabulary.WordCost(words) is null
            : surname is not null
                && words.Length <= 3
                && vocabulary.WordCost(words) is null
                && vocabulary.WordCost(words[..2]) is null
                && vocabulary.WordCost(words[^2..]) is null;
    }

    private const string Label = "(?<!被)(?:来电人|举报人|投诉人|信访人|反映人|诉求人|来信人|来访人|报料人|爆料人|留言人|写信人|检举人|求助人|服务对象)";

    private const string Speaking = "反映|反应|举报|投诉|来电|致电|来信|来访|留言|诉称|求助|家住|现住|要求保密";

    [GeneratedRegex("举报|投诉|来电|致电|信访|诉求|反映|家住|市民|来信|写信|来访|检举|[报爆]料人|匿名|(?:要求|为其|为他|为她)保密")]
    private static partial Regex ComplaintWords();

    [GeneratedRegex("人|民|告知|转告|回[复电访]|答复|电话|群众|网友|我叫|我是|姓名|署名|落款|" + Speaking)]
    private static partial Regex NameHints();

    [GeneratedRegex("【([\u4e00-\u9fff]{0,4}(?:人|姓名|电话|手机|方式|号码?|[地住]址|地点|内容|时间|[问标主]题|诉求|描述|类型|事项))】")]
    private static partial Regex BracketedLabel();

    // The last line of a letter, apart from its date. After a colon such a line is the value of a label instead.
    [GeneratedRegex(@"(?<=[^:\s]\s{0,4}\n\s{0,80})[\u4e00-\u9fff]{2,3}(?=\s{0,80}(?:\d{4}[年./-][\d月日./-]{1,6}\s{0,80})?$)")]
    private static partial Regex Signature();

    // Matches a mobile number in any context.
    [GeneratedRegex(@"(?<!\d)1[3-9]\d{9}(?!\d)")]
    private static partial Regex Mobile();

    [GeneratedRegex(@"(?<=(?:微信名|微信昵称|昵称|网名)(?:为|是|叫)?[: “""]{0,2})[^为是叫,。;: “”""*][^,。; “”""*]{1,19}")]
    private static partial Regex Nickname();

    [GeneratedRegex(
        "(?:"
            + Label
            + "|联系人|(?<!举报|投诉|反映)(?:市民|群众|网民|网友)|本人|我叫|我是|姓名|署名|落款)(?:姓名)?(?:为|是|系|叫|名叫)?[: (]{0,3}(?:[\u4e00-\u9fff]{2,4}[、和])*$"
    )]
    private static partial Regex IntroducingLabel();

    [GeneratedRegex("(?:被举报人|被投诉人|被反映人|老板|负责人|法人|代表人|厂长|经理|店主|经营者|承包人)(?:为|是|叫)?[: (]{0,3}$")]
    private static partial Regex AccusedLabel();

    [GeneratedRegex(@"^(?:\([^()]{0,20}\))?[, ]?(?:等人|等\d+人)?(?:再次|多次|实名)?(?:向[^,。;]{1,8})?(?:" + Speaking + ")")]
    private static partial Regex SpeakingVerb();

    [GeneratedRegex("^[,(: ]{0,3}(?:[男女][, ])?(?:联系电话|联系方式|电话|手机|身份证)?(?:号码?)?[为是: ]{0,2}$")]
    private static partial Regex BeforeNumber();

    [GeneratedRegex("(?:欧阳|司马|上官|诸葛|[\u4e00-\u9fff])(?:某(?:某|(?![称说等])[\u4e00-\u9fff](?=[,(、]|反映))?|先生|女士|大爷|大妈|阿姨)")]
    private static partial Regex HalfName();

    [GeneratedRegex(
        "(?<=(?:"
            + Label
            + "(?:姓名)?|我叫|本人叫|姓名|署名|落款)(?:为|是|系|叫)?(?<told>[: (]{1,3}|(?<=叫))?)(?![为是系叫])[\u4e00-\u9fff·]{2,4}?"
            + @"(?=(?<told>\(|[, ]{0,2}(?:联系电话|电话|手机|身份证|\d{7}))|[,。;、) \r\n]|$|称|说|表示|"
            + Speaking
            + ")"
    )]
    private static partial Regex LabelledName();

    [GeneratedRegex(
        "匿名|保密|不详|不愿|未[留提知]|[没不]有|拒绝|要求|希望|表示|认为|本人|电话|手机|联系|身份|信息|姓名|住址|评价|请求|满意|[的了已未不]|" + Speaking
    )]
    private static partial Regex NoName();

    [GeneratedRegex(
        @"(?<=^|[,。;:\s]|村民|居民|业主|住户|回复|回电|回访|联系|答复)[\u4e00-\u9fff]{3}(?=(?:[, ]{0,2}\d{7,12})?(?:反映|举报|投诉|来电|来信|来访|致电)|[, ]{0,2}1[3-9]\d{9})"
            + @"|(?<=告知|转告|回复|回电|回访|答复)[\u4e00-\u9fff]{3}(?=[,。;]|$)|(?<=接到?)[\u4e00-\u9fff]{3}(?=的?(?:电话|来电|来信))"
    )]
    private static partial Regex Speaker();

    [GeneratedRegex("(?:[多再数几两三]次|有人|已经|一直|实名|群众|[居村市网]民|业主|住户|人士|[村镇乡区厂店局所站路街部门方们])$")]
    private static partial Regex NoSpeaker();

    private const string InHome =
        @"(?:(?!附近|旁边|周边|对面|隔壁|楼下|楼上|电话|手机|联系|身份证|每天|每晚|最近|反映|举报|投诉|来电|多年)[^,。;、()的 *\r\n]| (?=\d))";

    private const string TrailingBuilding = @"(?:[,(]\d+(?:号楼|[栋幢]|单元)" + InHome + @"{0,16})?";

    // 家住水泥厂附近 names the place that is complained of.
    private const string NoPlant = "(?!(?<=[厂场矿店站]|公司|工地|企业)(?:附近|旁边|周边|对面|隔壁))";

    private const string Dwelling = @"(?=[^,。;、()的]{0,40}(?:[县区镇乡村组路街巷弄楼栋幢室号苑园院屯]|单元))";

    [GeneratedRegex(
        "(?<=(?:(?<![多几两各这那每一商厂农人])家住|现住|家庭住址|家庭地址|住址|联系地址|通讯地址|居住地址|居住地|户籍地址?|户籍所在地|我家地址|市民地址|"
            + Label
            + @"地址|\d{7}[Xx]?\)?[,; ]{0,2}地址)(?:为|是|在|于)?[: ]{0,2})(?![为是在于: 址户宅宿院房得着了]|这|那|此|该)(?>"
            + InHome
            + "{2,60})"
            + NoPlant
            + TrailingBuilding
            + "|(?<=(?:(?:^|[,;。()、 ]|本人|我们?|其|人|市民|某|先生|女士)(?:现|就|目前|一直|长期)?(?:居住|租住|暂住|住)|我家(?:就?在|位于|是))(?:在|于)?[: ]?)"
            + "(?![在于: 址地户宅宿院房建得着了]|这|那|此|该)"
            + Dwelling
            + "(?>"
            + InHome
            + "{2,60})"
            + NoPlant
            + TrailingBuilding
            + @"|(?<=(?:我|本人|其|市民|我叫[^,。]{2,4},|"
            + Label
            + ")(?:是|系|为))"
            + Dwelling
            + InHome
            + "{2,40}?(?<!该|本)(?=的?(?:住户|业主|居民|村民|租户))"
    )]
    private static partial Regex Homes();

    // 住隔壁3栋502 locates the home by the place that is complained of. That place stays, and the door number is hidden.
    [GeneratedRegex(
        @"(?=[\d一二三四五六七八九十A-Z])"
            + "(?<=(?:(?<![多几两各这那每一商厂农人])家住|住址|我家(?:就?在|位于|是)"
            + "|(?:^|[,;。()、 ]|本人|我们?|其|人|市民|某|先生|女士)(?:现|就|目前|一直|长期)?(?:居住|租住|暂住|住))(?![地户宅宿院房建得着了])"
            + @"[^,。;*\r\n]{0,20}(?:附近|旁边|周边|对面|隔壁|楼下|楼上|的)(?:[^,。;*\d]{0,10}[区村路街巷弄苑园院楼])?)"
            + @"(?:(?:[\d一二三四五六七八九十A-Z]{1,4}(?:号楼|[栋幢号组室楼]|单元|[座-](?=\d))){1,5}\d{0,4}室?|\d{3,4}(?=[,。;]|$))"
    )]
    private static partial Regex DoorNearby();

    // A writer who locates the place by a flat beside it lives in that flat.
    [GeneratedRegex(
        @"(?<!\d)(?:\d+(?:号楼|[栋幢])(?:\d+单元)?|\d+单元)\d{3,4}[室户]?(?=\)?的?(?:楼下|楼上|对面|隔壁|窗外|窗户|阳台|住户反映|业主反映)|\((?:我家|本人家|自家)\))"
            + @"|(?<![\d一二三四五六七八九十])(?:[\d一二三四五六七八九十]{1,4}(?:号楼|[栋幢组室]|单元))+\d{0,4}室?(?=的?(?:住户|业主|村民|居民|租户)[^,。;]{2,3}(?:反映|举报|投诉|来电|来信|来访|致电))"
            + @"|(?<=(?:我家|本人家|自家|说[他她]家)\()[^()*]{2,40}(?=\))"
    )]
    private static partial Regex OwnDoor();

    [GeneratedRegex(@"(?:\d+|[一二三四五六七八九十]+)(?:[号栋幢座组室-]|单元).*")]
    private static partial Regex DoorPart();
}
