namespace Qingjian.Platform.Documents.Masking;

/// <summary>Leaves out the clauses that describe an informant, before a text leaves the bureau. His job or his neighbours identify him as surely as his name
/// does.</summary>
public static partial class InformantClauses
{
    private const string Omitted = "（略）";

    /// <summary>Whether a complaint or a hotline's order asks for secrecy or a reward, or fears revenge.</summary>
    public static bool AsksSecrecyOrReward(string text) => Secrecy().IsMatch(NoSecrecy().Replace(PlainText.Of(text).Text, ""));

    /// <summary>There are too many ways to describe oneself to list them. So a clause stays only if it names a nuisance or a place, and says nothing about its
    /// writer. Of any other clause, only an accusation at its beginning and the words for nuisances and counties stay.</summary>
    /// <param name="text">After <see cref="InformantMask.Hide"/>.</param>
    /// <param name="names">Place names; those that are counties stay in the text.</param>
    public static string RedactComplaint(string text, IReadOnlyCollection<string> names)
    {
        var (kept, aboutWriter, writerMentioned) = (new StringBuilder(), false, false);
        foreach (Match match in Clause().Matches(text))
        {
            var clause = NearWriter().Replace(OpeningPhrase().Replace(match.Value, ""), "");
            var plain = PlainText.Of(clause).Text;
            var personal = SelfReference().IsMatch(plain) || InformantDescription().IsMatch(plain);
            // Chinese drops the subject, so the rest of his sentence is about him too.
            aboutWriter |= personal;
            writerMentioned |= personal;
            var place = Place().IsMatch(plain) && !PersonalActivity().IsMatch(plain) && (!writerMentioned || Firm().IsMatch(plain));
            if (!aboutWriter && (Nuisance().IsMatch(plain) || place) || !personal && Accusation().IsMatch(plain))
                kept.Append(clause);
            else
            {
                // 砖厂的噪声吵得我睡不着 names the firm before it mentions the writer.
                if (SelfReference().Match(plain) is { Success: true } selfMention && !InformantDescription().IsMatch(plain))
                    kept.Append(Accusation().Match(plain[..selfMention.Index]).Value);
                var counties = names.Where(name => name is [.., '区' or '县' or '市' or '旗'] && plain.Contains(name, StringComparison.Ordinal));
                var words = string.Join('、', counties.Concat(Nuisance().Matches(plain).Select(word => word.Value)).Distinct());
                kept.Append(words.Length > 0 ? $"（略，提到：{words}）" : Omitted);
            }
            aboutWriter &= match.Value[^1] is '，' or ',';
        }
        return RepeatedOmission().Replace(kept.ToString(), Omitted);
    }

    /// <summary>Removes from a record or a question the sentences that say who has complained. Of such a sentence, only a clause that asks something
    /// stays.</summary>
    internal static string RedactRecord(string text)
    {
        return Sentence().Replace(text, sentence => DescribesInformant(sentence.Value) ? Clause().Replace(sentence.Value, KeepIfQuestion) : sentence.Value);

        static bool DescribesInformant(string words) => InformantDescription().IsMatch(PlainText.Of(words).Text);
        static string KeepIfQuestion(Match clause) =>
            QuestionWords().IsMatch(clause.Value) && !DescribesInformant(clause.Value) ? clause.Value : Omitted + clause.Groups["end"].Value;
    }

    [GeneratedRegex(@"[^。？?！!\n]+[。？?！!]*")]
    private static partial Regex Sentence();

    [GeneratedRegex("[？?吗哪]|[怎什]么|如何|[能是可]否|多少")]
    private static partial Regex QuestionWords();

    private const string Writer = "(?<!被)(?:来电|举报|投诉|信访|反映|诉求|来信|来访|[报爆]料|检举)[人者]",
        Kin = "老公|老婆|丈夫|妻子|爱人|老伴|前[夫妻]|[父母]亲|父母|儿子|女儿|儿媳|女婿|孙[子女]|[表堂][哥弟姐妹]|亲戚|亲属|家属|邻居|房东|租户",
        Job = "员工|职工|工人|[炉电焊作时修车卸运洁漆]工(?![地程业厂艺])|司机|会计|出纳|门卫|保安|厨师|[验术维理]员|[班组村]长|主任|支书|[老教]师|医生|股东",
        Business = "公司|企业|工地|作坊|化工|水泥|建材|矿业|纸业|药业|印染|电镀|热力|食品|养殖|汽修|烧烤|[厂场矿店]",
        Reporting = "(?<!被)(?:举报|投诉|检举|反映|告[的了]?状|提供的?线索)",
        Nuisances =
            "[黑白黄浓油冒]烟|烟[尘囱气]|[扬粉灰]尘|[废毒尾]气|[异臭气怪酸氨漆]味|恶臭|刺鼻|[污废黑脏臭粪]水|渗滤液|死鱼|噪[声音]|[振震]动|轰鸣|扰民|垃圾|[固危]废|废[物渣油液]|"
            + "污泥|尾矿|土壤|辐射|放射|电磁|基站|毁林|砍伐|盗采|[采挖][砂沙石矿]|[偷直]排|排[污放]|暗管|倾倒|填埋|堆放|焚烧|喷漆|污染|超标|泡沫|发[黑红绿黄]|[臭吵呛熏粪]";

    [GeneratedRegex(@"[^，,。；;！!？?\n]+(?<end>[，,。；;！!？?\n]*)")]
    private static partial Regex Clause();

    [GeneratedRegex($@"^\s*(?:我们?|本人|市民|群众|{Writer}|\*{{3}}|先生|女士){{1,3}}(?:现在?|要|想|来电|实名)*(?:反映|举报|投诉|发现)称?[：:]?")]
    private static partial Regex OpeningPhrase();

    [GeneratedRegex(
        $@"\*\*\*|[我俺咱]|本人|自己|笔者|市民|{Writer}|[其自]家|家[里中住门在人]|其[是系为在]|住[在户了]|^ ?住|居住|业主|楼[上下]|隔壁|对门|一墙之隔|紧[挨邻]|[作身]为|自称|{Kin}|{Job}|"
            + "孩子|上.?班|值.?班|打工|务工|工作|[任就离辞入]职|退休|辞退|开除|[干做当待][了过]|负责|承包|唯一|亲[手自]|岁|怀孕|残疾|患|姓|署名|落款|第.[家户]|墙外|^ ?--|[一二三四五六七八九十0-9]组|工反映"
    )]
    private static partial Regex SelfReference();

    [GeneratedRegex(
        $"{Writer}[^的反称]{{0,4}}?(?:是(?!否|不是)|(?<![联关])系|(?<![认因行作])为(?!什么|何)|叫|住|自称|曾|[:(]|在.{{1,20}}(?:工作|上班|任))|(?:{Kin}|{Job}).{{0,8}}{Reporting}"
            + $"|(?:是|系){Writer}|(?:我(?![局们市县区队省国])|隔壁|那个人)[^,;收接]{{0,12}}{Reporting}"
    )]
    private static partial Regex InformantDescription();

    [GeneratedRegex(Nuisances)]
    private static partial Regex Nuisance();

    [GeneratedRegex("公司|企业|工地|作坊|[厂场矿店馆站窑园区县市旗镇乡村街路河沟湖库桥]")]
    private static partial Regex Place();

    [GeneratedRegex(@"^\s*[我俺]们?(?:(?:家|村|小区)(?:附近|旁边|对面|楼下|隔壁|[前后东西南北][面边头])|[村镇][里上]?|这[里边儿])[的有]")]
    private static partial Regex NearWriter();

    [GeneratedRegex("[在给帮替].+(?:开(?!发)|养(?!殖)|[种管干做当卖送拉跑看守]|经营)")]
    private static partial Regex PersonalActivity();

    [GeneratedRegex(@"^[^在给帮替开]+(?:公司|[厂矿])\W*$")]
    private static partial Regex Firm();

    // A clause that has a firm as its own subject.
    [GeneratedRegex($"^[^在给帮替被是]{{0,30}}(?:{Business}).{{0,40}}(?:{Nuisances})")]
    private static partial Regex Accusation();

    [GeneratedRegex($"(?:{Omitted}){{2,}}")]
    private static partial Regex RepeatedOmission();

    [GeneratedRegex(
        "保密|保守秘密|匿名|奖励|奖金|[有领]奖|悬赏|报复|隐私|(?:[别勿]|不[要能得可愿想便]|不希望|不同意)[^,。;]{0,12}(?:透[露漏]|[泄暴]露|泄漏我|公[开布]|告诉|知道|说是|说出|留名|具名|名字|姓名|身份)"
            + @"|(?:保护|隐[藏去瞒])[^,。;]{0,6}(?:身份|信息|姓名|举报人)|是否公开[^,。;:]{0,4}[】\]:\s]*否"
    )]
    private static partial Regex Secrecy();

    [GeneratedRegex(@"是否(?:需要|要求)?(?:保密|匿名)[】\]:\s]*(?:否|不保密)|(?:无需|无须|不需要|不要求|不用)保密")]
    private static partial Regex NoSecrecy();
}
