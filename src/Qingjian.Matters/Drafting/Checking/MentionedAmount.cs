namespace Qingjian.Matters.Drafting.Checking;

/// <summary>A sum, multiple, share, period, count or measured value, or a range of them.</summary>
/// <param name="Unit">One name for all spellings of a unit; empty for a number without one.</param>
/// <param name="From">The same as <paramref name="To"/> for a single figure; null where it cannot be read, as in 十几万.</param>
/// <param name="Bound">-1 where a single figure is stated as a minimum, 1 where it is stated as a maximum.</param>
internal sealed partial record MentionedAmount(int Start, int End, string Unit, decimal? From, decimal? To, int Bound) : Mention(MentionKind.Amount, Start, End)
{
    private const string Digit = "零〇一二两三四五六七八九十壹贰叁肆伍陆柒捌玖拾貳參陸廿卅";
    private const string Magnitudes = "百千万亿佰仟";
    private const string Figure =
        $@"(?>[0-9]+(?:[, ][0-9]{{3}}(?![0-9]))*(?:\.[0-9]+)?(?:[余多]?[{Magnitudes}]+[0-9]*)*"
        + $"|(?:[{Digit}{Magnitudes}]|[数几](?=[十百千万]))(?:[{Digit}{Magnitudes}几]|[余多](?=[万亿]))*(?:点[{Digit}]+[万亿]?)?|一半|减半|半|[双翻加数](?=倍))";
    private const string Measure =
        @"个?工作日|个?自然日|个半?月|个?小时|分钟|分贝|周岁|周年|年半|标?立方米|平方公里|平方米|蒸吨|毫克|微克|公斤|公里|公顷|毫升|厘米|毫米|摄氏度|[美欧港]元|块钱"
        + @"|[元圆](?:整(?![改治顿])|正(?![常在式]))?|[倍%‰℃㎡日天年周秒吨克斤升米亩瓦度岁角]|dB ?\(A\)|[A-Za-zμµ]+[23²³]?";
    private const string Counter = "个次台套条名人家份处座辆桶袋头只根张件项种类级号#成";
    private const string Units = $"(?:(?:{Measure})(?:[/每](?:{Measure}|时))?|[{Counter}])";
    private const string FractionPrefix = "(?:[百千万十二三四五]分之)";

    private static readonly Dictionary<string, (string Unit, decimal Times)> Spellings = new (string Unit, decimal Times, string Written)[]
    {
        ("元", 1, "圆 元整 圆整 元正 圆正 块钱"),
        ("%", 0.1m, "‰"),
        ("日", 1, "天 自然日 个自然日 d"),
        ("工作日", 1, "个工作日"),
        ("个月", 12, "年 周年 a"),
        ("分钟", 1, "min"),
        ("分钟", 60, "小时 个小时 时 h"),
        ("克", 0.000001m, "微克 μg µg ug"),
        ("克", 0.001m, "毫克 mg"),
        ("克", 1, "g"),
        ("克", 1000, "公斤 kg"),
        ("克", 1_000_000, "吨 t"),
        ("升", 1, "L l"),
        ("立方米", 1, "m3 m³ Nm3 Nm³ 标立方米"),
        ("平方米", 1, "m2 m² ㎡"),
        ("米", 1, "m"),
        ("米", 1000, "公里 km"),
        ("分贝", 1, "dB dB(A)"),
        ("℃", 1, "摄氏度"),
        ("人", 1, "名"),
        ("号", 1, "#"),
    }
        .SelectMany(each => each.Written.Split(' '), (each, written) => (written, (each.Unit, each.Times)))
        .ToDictionary();

    public static IEnumerable<MentionedAmount> FindAll(string text)
    {
        var all = AmountPattern.Matches(ListNumber.Replace(text, number => new(ScannedText.TakenMarker, number.Length)));
        for (var at = 0; at < all.Count; at++)
            if (at + 1 < all.Count && ReadRange(text, all[at], all[at + 1]) is { } range)
            {
                yield return range;
                at++;
            }
            else if (!OrdinaryWord.IsMatch(all[at].Value))
                yield return ReadSingle(text, all[at]);
    }

    /// <summary>The number in 200,000, 1.5万 or 贰拾万; null where it is vague or no number.</summary>
    public static decimal? ValueOf(string figure)
    {
        var bare = string.Concat(figure.Where(sign => sign is not (',' or ' ')));
        return bare == "半" ? 0.5m
            : ReadableNumber.IsMatch(bare) && WrittenAmount.Read(bare) is < 1e15m and var value ? value
            : null;
    }

    /// <summary>A range must occur in the source as the same range. A single figure may match an end of a range, but a stated maximum cannot match the lower
    /// end.</summary>
    public bool IsConfirmedBy(MentionedAmount source) =>
        From is not null
        && To is not null
        && Unit == source.Unit
        && (
            From != To ? (From, To) == (source.From, source.To)
            : source.From == source.To ? To == source.To && Bound * source.Bound >= 0
            : (Bound <= 0 && To == source.From) || (Bound >= 0 && To == source.To)
        );

    private static MentionedAmount ReadSingle(string text, Match match)
    {
        var ((unit, times), end) = (UnitOf(match), match.Index + match.Length);
        var value = ValueOf(match.Groups["figure"].Value) * times;
        var around = $"{text[Math.Max(0, match.Index - 12)..match.Index]}@{text[end..Math.Min(text.Length, end + 2)]}";
        return new(
            match.Index,
            end,
            unit,
            value,
            value,
            AtMost.IsMatch(around) ? 1
                : AtLeast.IsMatch(around) ? -1
                : 0
        );
    }

    private static MentionedAmount? ReadRange(string text, Match first, Match second)
    {
        var (low, high) = (ReadSingle(text, first), ReadSingle(text, second));
        var joint = text[low.End..high.Start].Trim(' ', ',', '、');
        if (!(joint is "至" or "到" or "~" or "-" or "--" || (joint == "以上" && high.Bound > 0)))
            return null;
        if (!first.Groups["unit"].Success && !first.Groups["share"].Success)
        {
            // 10-100万元 begins at 10万元, but 5000-2万元 at 5000元.
            var from = ValueOf(first.Groups["figure"].Value) * UnitOf(second).Times;
            var scale = second.Groups["figure"].Value[^1] switch
            {
                '万' => 10_000,
                '亿' => 100_000_000,
                _ => 1,
            };
            low = low with { Unit = high.Unit, From = from < high.To / scale ? from * scale : from };
        }
        var end = joint == "以上" && text.AsSpan(high.End).StartsWith("以下") ? high.End + 2 : high.End;
        return low.Unit == high.Unit ? new(low.Start, end, high.Unit, low.From < high.To ? low.From : null, high.To, 0) : null;
    }

    private static (string Unit, decimal Times) UnitOf(Match match)
    {
        if (match.Groups["share"].Value is [var part, ..])
            return ("%", 100 / (ValueOf($"{part}") ?? ValueOf($"一{part}")!.Value));
        if (match.Groups["unit"].Value is not { Length: > 0 } written)
            return (match.Value[0] is '¥' or '￥' || match.Value[^1] is '万' or '亿' ? "元" : "", 1);
        var parts = Array.ConvertAll(written.Replace(" ", "", StringComparison.Ordinal).Split('/', '每'), each => Spellings.GetValueOrDefault(each, (each, 1)));
        return parts is [var over, var under] ? ($"{over.Item1}/{under.Item2}{under.Item1}", over.Item2) : parts[0];
    }

    [GeneratedRegex($"(?<share>{FractionPrefix})(?<figure>{Figure})|[¥￥]?(?<figure>{Figure})(?:[余多]? ?(?<unit>{Units}))?")]
    private static partial Regex AmountPattern { get; }

    [GeneratedRegex($@"^(?:[0-9]{{1,12}}(?:\.[0-9]{{1,6}})?[百千]?[万亿]?|[○{Digit}{Magnitudes}点]{{1,16}})$")]
    private static partial Regex ReadableNumber { get; }

    // The numerals in 进一步, 一个, 三同时, 十分 and 万一.
    [GeneratedRegex("^(?:.(?<![0-9])|[一半零陆百千万][个次条家份处项种类件成度人名角]|十[一二三四五六七八九]|两[种类]|万一|千万|一一)$")]
    private static partial Regex OrdinaryWord { get; }

    [GeneratedRegex(@"(?m)(?<=^|[。;:])(?:[0-9]{1,2}(?:[、)]|\.(?![0-9]))|\([0-9]{1,2}\))|\([一二三四五六七八九十]{1,3}\)")]
    private static partial Regex ListNumber { get; }

    [GeneratedRegex("@(?:以下|以内|内)|(?:最[高多长]|上限|至多|[不未]得?(?:超过|高于)|不足|不满)[可为是处以罚款达人民币]{0,8}@")]
    private static partial Regex AtMost { get; }

    [GeneratedRegex("@(?:以上|起)|(?:最[低少短]|下限|至少|不得?[低少]于)[可为是处以罚款人民币]{0,8}@")]
    private static partial Regex AtLeast { get; }
}
