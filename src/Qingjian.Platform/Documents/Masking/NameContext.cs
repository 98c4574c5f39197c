namespace Qingjian.Platform.Documents.Masking;

/// <summary>Scores how strongly the words around a piece of text suggest a name, in nats: 证人…说 is strongly for it, …镇 against it.</summary>
internal sealed partial class NameContext(string text)
{
    private readonly Dictionary<(int, int), double> _said = [];

    public double Score(int start, int end)
    {
        if (_said.TryGetValue((start, end), out var cachedScore))
            return cachedScore;
        var before = ScoreBefore(text[Math.Max(0, start - 30)..start]);
        var after = ScoreAfter(text[end..Math.Min(text.Length, end + 24)]);
        var sum = before + after;
        // 谢家沟 is a place. A piece with a job title before it and an action after it is a person.
        if (end - start > 2 && text[start + 1] == '家' && PlaceEnd().IsMatch(text.AsSpan(end - 1, 1)))
            sum -= 6;
        if (before >= 4 && after >= 1)
            sum += 2.5;
        return _said[(start, end)] = sum;
    }

    /// <summary>Whether the text continues there with a person's action, or with the next item of a list.</summary>
    public bool HasActionAt(int at) =>
        text.AsSpan(at, Math.Min(24, text.Length - at)) is var rest && (PersonAction().IsMatch(rest) || rest is ['、', ..] or ['出', '具', ..]);

    /// <summary>Whether the piece may be something that belongs to the people named before it, as in 员工班车: no label asks for a name, and no action or personal
    /// detail follows.</summary>
    public bool MayBePossession(int start, int end) =>
        text[Math.Max(0, start - 30)..start] is var before
        && Owners().IsMatch(before)
        && !Label().IsMatch(before)
        && !PersonAction().IsMatch(text.AsSpan(end))
        && !PersonalDetail().IsMatch(text.AsSpan(end));

    private static double ScoreBefore(string text) =>
        text.Length == 0 ? 1
        : Label().IsMatch(text) ? 5
        : JobTitle().IsMatch(text) ? 4.5
        : !IsChinese(text[^1]) ? 1
        : LeadingWord().IsMatch(text) ? 2
        : text[^1] is '了' or '的' or '是' or '后' or '有' ? 0
        : -1;

    private static double ScoreAfter(string text) =>
        text.Length == 0 ? 0.5
        : PlaceOrTermSuffix().IsMatch(text) || PlaceEnd().IsMatch(text.AsSpan(0, 1)) ? -10
        : Shop().IsMatch(text) ? -9
        : Firm().IsMatch(text) ? -7
        : PersonAction().IsMatch(text) ? 3.5
        : FollowingWord().IsMatch(text) || !IsChinese(text[0]) ? 1
        : Vocabulary.Shipped.IsVerb(text[..Math.Min(2, text.Length)]) ? 1
        : -0.5;

    private static bool IsChinese(char sign) => sign is >= '\u4e00' and <= '\u9fff';

    // Matches directly after a label or a job title, and further down a list: 在场人：陶然，贝小宁，….
    private const string NameListTail = @"(?:[\u4e00-\u9fff·]{2,4}(?:\([^()]{0,10}\))?[、,，和与及])*$";

    [GeneratedRegex(
        @"(?:姓名|联系人|负责人|签收人|代收人|在场人|到场人员|在场人员|见证人|询问人|记录人|陪同人员|证人|经办人|举报人|投诉人|来电人|信访人|反映人|诉求人|当事人|签名|签字|代理人|委托人|检查人|执法人员|监护人)(?:\([^()]*\))? ?[:为是]? ?"
            + NameListTail
    )]
    private static partial Regex Label();

    [GeneratedRegex(
        "(?:操作工|工人|厂长|经理|主任|书记|司机|驾驶员|股东|会计|出纳|顾问|专员|受委托人|采样员|化验员|保管员|保安|门卫|工程师|技术员|主持人|邻居|村民|居民|市民|业主|老板|秘书|朋友|同事|妻子?|丈夫|儿子|女儿|"
            + "其子|其女|父亲|母亲|人员|职工|员工|合伙人|控制人|经营者|法定代表人|销售员|局长|科长|队长|班长|组长|所长|站长|师傅|厨师|护士|医生|教师|学生|名叫|叫做|人叫)"
            + NameListTail
    )]
    private static partial Regex JobTitle();

    [GeneratedRegex(@"(?:工人|司机|邻居|村民|居民|市民|业主|人员|职工|员工|学生|教师|厂长|经理|老板|负责人)(?:[\u4e00-\u9fff]{2,3}[、和与及])*$")]
    private static partial Regex Owners();

    [GeneratedRegex(@"^(?:[把将对向家(]|[,，][男女]|[,，]?(?:身份证|电话|手机|住)|擅自|私自|亲自|操作|打开|关闭|未按|未佩|出具)")]
    private static partial Regex PersonalDetail();

    [GeneratedRegex("(?:[由经据向与和、对给叫是让找即跟同被使请派令归]|给了|卖给|交给|找到|属于)$")]
    private static partial Regex LeadingWord();

    // What people do and have.
    [GeneratedRegex(
        "^(?:称|说|讲|陈述|供述|承认|否认|反映|签|在场|到场|赶到|陪同|拒绝|作证|等人|本人|代签|代为|两人|二人|共同|夫妇|驾驶|陪着|在笔录|在勘察|在送达|负责|保管|辩称|解释|表示|指使|不在|家的|拒收|經|稱|說|在租|提出|提交|"
            + "的?(?:陈述|证言|询问笔录|签名|签字|身份证|手机|电话|住处|家|妻|儿子|女儿|账户|银行卡|指认))"
    )]
    private static partial Regex PersonAction();

    [GeneratedRegex(
        "^(?:[把将在于到从系和与及、未没不已对因持处接运收签是的家等也又还就让叫要都均改修换装拆倒抽挖买卖拿送用找写填下来去带管做当]|提供|打开|关|参加|出示|确认|核对|经营|合伙|随后|上午|宣布|出具|编制|审核|一起|主持)"
    )]
    private static partial Regex FollowingWord();

    [GeneratedRegex(
        "^(?:[东南西北]麓|以[东南西北]|方向|隧道|断面|流域|干流|上游|下游|水库|大桥|公路|高速|黑度|风机|槽|炉|法|仪|系数|试剂|试验|反应|环?[罚改函办]|地区|示范区|开发区|保护区)"
    )]
    private static partial Regex PlaceOrTermSuffix();

    [GeneratedRegex("^[镇乡县市区村街路沟河山岭湾坪坝塬坡堡桥巷湖江溪峪寨滩峡泉隧]")]
    private static partial Regex PlaceEnd();

    // 王小二汽修店: the name of a shop stays.
    [GeneratedRegex(
        "^(?:[^的是在和与把将被对]{0,2}(?:汽修|汽车|豆腐|砂石|餐饮|养殖|加工|修理|废品|洗车|洗涤|建材|石材|家具|木材|塑料|五金|印刷|快餐|火锅|烧烤|食品|饭店|超市|理发|诊所|便利|饲料|养猪|养鸡|养牛|轮胎|油漆|喷漆|广告|门窗|机械|化工|电镀|"
            + "印染|造纸|砖瓦|石料|石灰|水泥|沙场|采石|干洗|农家|客栈|宾馆|旅馆|商贸|运输|货运|物流)[^的是在和与把将被对]{0,6}(?:店|厂|坊|馆|场|部|行|社|中心|室|公司)"
            + "|(?:有限|股份|集团|公司|店|厂|坊|馆|合作社|工作室|门市|经营部))"
    )]
    private static partial Regex Shop();

    [GeneratedRegex("^[^的是在和与及把将被对向给由经从到于为以即让叫也都又并委托称说签位距往沿、，,。;；:]{0,14}?(?:有限|股份|集团|公司|合作社|事务所|经营部)")]
    private static partial Regex Firm();
}
