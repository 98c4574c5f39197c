namespace Qingjian.Platform.Documents.Masking;

/// <summary>Finds the names of people in Chinese text, even without a job title or a label before them. Each stretch of text is segmented into the likeliest
/// sequence of words, names and forms of address. A name is the more certain, the less likely the best segmentation without it is.</summary>
internal sealed class PersonNames
{
    // How rare a name is among words, in nats, before anything is known of it.
    private const double NameBaseCost = -1.5;

    // The margin by which the segmentation with a name must be likelier than the one without it.
    private const double CertainMargin = 6;
    private const double LikelyMargin = 3;
    private const double PossibleMargin = 1.5;

    private static readonly string[] Titles =
    [
        .. "师傅 老板 厂长 经理 主任 局长 队长 书记 科长 所长 站长 镇长 村长 组长 班长 老师 医生 律师 工程师 会计 先生 女士 大姐 大哥 总".Split(' '),
    ];

    // Verbs and other words that begin like a name where one is expected: 当事人陈述称.
    private static readonly HashSet<string> NoNames =
    [
        .. (
            "申请 申请人 修理 陈述 申辩 应当 安排 常年 计划 解释 经营 关闭 利用 明知 明确 向其 于当 和其 全部 全程 曾经 曾因 双方 强行 张贴 封存 从事 商议 通知 通过 承认 应该 时常 经常 施工 管理 公开 "
            + "安装 单独 连续 白天 查看 查阅 干活 家属 家中 许可 郑重 支付 相关 包括 承诺 步行 祝贺 党员 成年 全家 全体 能够 都在 都是 均为 须在 应在 应对 应邀 应约 于是 随后 当场 "
            + "方面 高度 陆续 马上 严重 严格 任何 许多 向来 常常 何时 何处 何人 周边 周围 方可 方才 余下 连忙 时间 程度 范围 方式 花名册 苗木"
        ).Split(' '),
    ];

    private readonly Vocabulary _words = Vocabulary.Shipped;
    private readonly string _text;
    private readonly NameContext _context;
    private readonly string[] _known;

    private PersonNames(string text, IEnumerable<string> known)
    {
        (_text, _context) = (text, new(text));
        // 阿依古丽 on its own still refers to 阿依古丽·买买提.
        _known = [.. known.SelectMany(name => name.Split('·').Where(part => part.Length > 2).Append(name)).Where(name => name.Length > 1).Distinct()];
    }

    private enum Token
    {
        Word,
        Name,
        KnownName,
        Address,
    }

    private readonly record struct Cut(int Start, int End, Token Token);

    /// <summary>Names and forms of address (王师傅, 老李), in order.</summary>
    /// <param name="text">Normalised: <see cref="PlainText.Text"/>.</param>
    /// <param name="known">Names of people whom the case file knows, normalised in the same way.</param>
    public static IEnumerable<Piece> Find(string text, IEnumerable<string> known) => new PersonNames(text, known).Find();

    private IEnumerable<Piece> Find()
    {
        for (var start = 0; start < _text.Length; start++)
        {
            if (!IsNameCharacter(_text[start]))
                continue;
            var end = start + 1;
            while (end < _text.Length && IsNameCharacter(_text[end]))
                end++;
            var (cost, cuts) = Segment(start, end, without: null);
            foreach (var cut in cuts.Where(cut => cut.Token != Token.Word && !_text.AsSpan(cut.Start, cut.End - cut.Start).Contains('某')))
                if (
                    ToPiece(cut, Math.Min(Segment(start, end, without: cut).Cost - cost, IsEntity(cut) ? PossibleMargin : double.PositiveInfinity)) is { } piece
                )
                    yield return piece;
            start = end;
        }
    }

    // 村民杨树枯死 is about trees, and 村民杨树反映 about a man. The first is left in the text and shown as doubtful.
    private bool IsEntity(Cut cut)
    {
        const string things = "树木苗草菜粱稻麦瓜果谷牛羊猪鸡鸭鱼群车船管道库房屋楼墙窗灶棚册卡服帽班",
            places = "地田园塘池井场棚舍区内里间边旁";
        const double unusual = 11;
        if (cut.Token != Token.Name || !_context.MayBePossession(cut.Start, cut.End))
            return false;
        var name = _text[cut.Start..cut.End];
        if (_words.WordCost(name) is not null && (things + places).Contains(name[^1], StringComparison.Ordinal))
            return true;
        return name.Length == 3
            && _words.WordCost(name[..2]) is not null
            && !_context.HasActionAt(cut.Start + 2)
            && (
                places.Contains(name[2], StringComparison.Ordinal)
                || (things.Contains(name[1], StringComparison.Ordinal) && _words.GivenNameCost(name[2]) > unusual)
            );
    }

    private static Piece? ToPiece(Cut cut, double margin) =>
        cut.Token switch
        {
            Token.Address => new Piece(cut.Start, cut.End, "称呼", "只有姓和称呼，连同上下文也许能认出是谁"),
            Token.KnownName when margin < CertainMargin => new Piece(cut.Start, cut.End, "姓名", "案卷中有人叫这个名字，这里也可能是别的意思", margin >= 0),
            _ when margin >= CertainMargin => new Piece(cut.Start, cut.End, "姓名", MayStay: cut.Token == Token.Name),
            _ when margin >= LikelyMargin => new Piece(cut.Start, cut.End, "姓名", "像人名，也可能是别的词"),
            _ when margin >= PossibleMargin => new Piece(cut.Start, cut.End, "姓名", "可能是人名，更像别的词", Hidden: false),
            _ => null,
        };

    // The cheapest way to cut a stretch into tokens. Only plain words may overlap the cut that is excluded.
    private (double Cost, List<Cut> Cuts) Segment(int from, int to, Cut? without)
    {
        var best = new double[to - from + 1];
        Array.Fill(best, double.PositiveInfinity, 1, to - from);
        var lastCuts = new Cut[to - from + 1];
        for (var start = from; start < to; start++)
            foreach (var (cut, cost) in TokensAt(start, to))
            {
                if (cut.Token != Token.Word && without is { } excluded && cut.Start < excluded.End && cut.End > excluded.Start)
                    continue;
                var totalCost = best[start - from] + cost;
                if (totalCost < best[cut.End - from])
                    (best[cut.End - from], lastCuts[cut.End - from]) = (totalCost, cut);
            }
        var cuts = new List<Cut>();
        for (var end = to; end > from; end = cuts[^1].Start)
            cuts.Add(lastCuts[end - from]);
        cuts.Reverse();
        return (best[^1], cuts);
    }

    private readonly Dictionary<(int, int), List<(Cut, double)>> _tokens = [];

    private List<(Cut Cut, double Cost)> TokensAt(int start, int to)
    {
        if (_tokens.TryGetValue((start, to), out var cached))
            return cached;
        var found = new List<(Cut, double)> { (new(start, start + 1, Token.Word), _words.WordCost(_text[start].ToString()) ?? Vocabulary.UnknownCost) };
        for (var end = start + 2; end <= Math.Min(to, start + 6); end++)
            if (_words.WordCost(_text[start..end]) is { } cost)
                found.Add((new(start, end, Token.Word), cost));
        foreach (var name in _known.Where(name => start + name.Length <= to && string.CompareOrdinal(_text, start, name, 0, name.Length) == 0))
            found.Add((new(start, start + name.Length, Token.KnownName), 8 - _context.Score(start, start + name.Length)));
        for (var end = start + 2; end <= Math.Min(to, start + 4); end++)
            if (CostChineseName(start, end) is { } cost)
                found.Add((new(start, end, Token.Name), cost));
        found.AddRange(FindForeignNames(start, to).Select(name => (new Cut(start, name.End, Token.Name), name.Cost)));
        found.AddRange(FindAddressForms(start, to).Select(name => (new Cut(start, name.End, Token.Address), name.Cost)));
        return _tokens[(start, to)] = found;
    }

    // A surname of one or two characters and a given name of one or two.
    private double? CostChineseName(int start, int end)
    {
        var name = _text[start..end];
        if (NoNames.Contains(name) || IsOrdinary(start, end))
            return null;
        var cheapest = double.PositiveInfinity;
        if (name.Length <= 3 && _words.SurnameCost(name[..1]) is { } shortSurnameCost)
            cheapest = shortSurnameCost + name.Skip(1).Sum(_words.GivenNameCost) + (name.Length == 2 ? 2 : 0.2);
        if (name.Length >= 3 && _words.SurnameCost(name[..2]) is { } longSurnameCost)
            cheapest = Math.Min(cheapest, longSurnameCost + name.Skip(2).Sum(_words.GivenNameCost) + (name.Length == 3 ? 1.5 : 0.7));
        if (double.IsInfinity(cheapest))
            return null;
        // Where the context allows only a name, the name may consist of any word: 证人高兴说.
        var context = _context.Score(start, end);
        cheapest = context switch
        {
            >= 10 => Math.Min(cheapest, name.Length == 2 ? 15 : 19),
            >= 8 => Math.Min(cheapest, name.Length == 2 ? 17 : 20),
            _ => cheapest,
        };
        // 甘甜 正在, not 甘甜正 在.
        const double common = 10;
        if (name.Length > 2 && end < _text.Length && _words.WordCost(_text[(end - 1)..(end + 1)]) < common)
            cheapest += 3;
        return Math.Max(NameBaseCost + cheapest - context, 3);
    }

    // 方面, 高度重(视), 王家沟: an everyday word that ends in a character which few names have, or a hamlet.
    private bool IsOrdinary(int start, int end)
    {
        const double everyday = 11.7,
            rareInNames = 9;
        if (
            _text[start + 1] == '家'
            && start + 2 < _text.Length
            && "沟湾坪坝塬坡堡巷峪寨滩村庄屯营洼岭店垭畔窑".Contains(_text[start + 2], StringComparison.Ordinal)
        )
            return true;
        var (first, rest) = (_text.Substring(start, 2), _text[(start + 1)..end]);
        // 曾多次, 于昨日.
        if (rest.Length == 2 && "曾于向常时都应和从连经".Contains(first[0], StringComparison.Ordinal) && _words.WordCost(rest) is not null)
            return rest.Max(_words.GivenNameCost) > 11;
        if (!(_words.WordCost(first) < everyday) || _words.GivenNameCost(first[1]) < rareInNames || _words.SurnameCost(first) is not null)
            return false;
        // 邻居万里作证.
        if (end - start == 2)
            return !_context.HasActionAt(end);
        // 周围军 is a name, unless its last character begins the next word or is a common word itself.
        return end - start != 3
            || _words.GivenNameCost(_text[end - 1]) >= rareInNames
            || (end < _text.Length && _words.WordCost(_text.Substring(end - 1, 2)) < everyday);
    }

    // Transliterated names such as 阿卜杜拉·热西提 and 哈维尔. A dot makes them nearly certain.
    private IEnumerable<(int End, double Cost)> FindForeignNames(int start, int to)
    {
        const double behindDot = 2.5;
        var (cost, dots) = (NameBaseCost + 4.5, 0);
        var dotted = _text.AsSpan(start, Math.Min(7, to - start)).Contains('·');
        for (var end = start + 1; end <= Math.Min(to, start + 14); end++)
        {
            var sign = _text[end - 1];
            if (sign == '·' && end > start + 1)
            {
                dots++;
                continue;
            }
            var known = _words.ForeignNameCost(sign);
            if (sign == '·' || known is null && (!dotted || "和与及的在由是把对向系".Contains(sign, StringComparison.Ordinal)))
                break;
            cost += known is { } usual ? usual - (dots > 0 || dotted ? behindDot : 0) : 12;
            if (end - start >= 3)
                yield return (end, Math.Max(cost - _context.Score(start, end), 3));
        }
    }

    // 王师傅, 刘总, 老李.
    private IEnumerable<(int End, double Cost)> FindAddressForms(int start, int to)
    {
        const double commonSurname = 7.8;
        if (_words.SurnameCost(_text[start..(start + 1)]) is { } surname and < commonSurname)
            foreach (var title in Titles.Where(title => start + 1 + title.Length <= to && string.CompareOrdinal(_text, start + 1, title, 0, title.Length) == 0))
                yield return (start + 1 + title.Length, NameBaseCost + 6 + surname - _context.Score(start, start + 1 + title.Length));
        if (_text[start] is '老' or '小' && start + 2 <= to && _words.SurnameCost(_text[(start + 1)..(start + 2)]) is { } surnameCost and < commonSurname)
            yield return (start + 2, NameBaseCost + 7 + surnameCost - _context.Score(start, start + 2));
    }

    private static bool IsNameCharacter(char sign) => sign is >= '\u4e00' and <= '\u9fff' or '·';
}
