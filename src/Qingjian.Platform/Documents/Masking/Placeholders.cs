namespace Qingjian.Platform.Documents.Masking;

/// <summary>Masking that can be undone. The same words get the same placeholder, such as [姓名1], in all texts of one question. Nobody reviews the result,
/// so it hides more than <see cref="Mask"/>: words that were recognised once are hidden wherever they stand.</summary>
internal sealed partial class Placeholders
{
    private const string Name = "姓名",
        Kinds = $"{Name}|称呼|手机号|电话号码|身份证件号|证件号码|银行账号|网络账号|电子邮箱|车牌号|出生日期|住址|详细地址|号码|隐去";

    private readonly Dictionary<string, string> kinds = [],
        labels = [],
        originals = [];
    private readonly Dictionary<string, List<Piece>> piecesByText = [];

    /// <param name="texts">All texts that will be masked.</param>
    /// <param name="rules">What is known of the file.</param>
    public Placeholders(IEnumerable<string> texts, MaskRules rules)
    {
        foreach (var text in texts.Distinct())
        foreach (var piece in piecesByText[text] = [.. Find(text, rules)])
            // A year of birth or the last digits of a card may mean something else in another place.
            if (piece.Kind is Name or "称呼" || piece.End - piece.Start > 6)
                kinds.TryAdd(ToKey(text[piece.Start..piece.End]), piece.Kind);
        foreach (var person in rules.Persons)
            kinds.TryAdd(ToKey(person), Name);
    }

    public string Hide(string text)
    {
        var plain = PlainText.Of(text);
        var repeats = kinds
            .Where(known => known.Key.Length > 1)
            .SelectMany(known => MatchPieces(plain, new Regex(string.Join(@"[\s-]{0,3}", known.Key.Select(sign => Regex.Escape($"{sign}")))), known.Value));
        List<Piece> joined = [];
        foreach (var piece in piecesByText[text].Concat(repeats).OrderBy(each => each.Start).ThenByDescending(each => each.End))
            if (joined is [.., var last] && piece.Start < last.End)
                joined[^1] = last with { End = Math.Max(last.End, piece.End) };
            else
                joined.Add(piece);
        var (shown, copiedUpTo) = (new StringBuilder(), 0);
        foreach (var piece in joined)
        {
            shown.Append(text, copiedUpTo, piece.Start - copiedUpTo).Append('[').Append(Label(text[piece.Start..piece.End], piece.Kind)).Append(']');
            copiedUpTo = piece.End;
        }
        return shown.Append(text, copiedUpTo, text.Length - copiedUpTo).ToString();
    }

    /// <summary>Puts the words back, also where a model has changed the brackets. Placeholders that were never given stay, and are listed.</summary>
    public (string Text, List<string> Unknown) Restore(string answer)
    {
        List<string> unknown = [];
        var text = Placeholder()
            .Replace(answer, match =>
            {
                if (originals.TryGetValue(ToKey(match.Groups["label"].Value), out var words))
                    return words;
                unknown.Add(match.Value);
                return match.Value;
            });
        return (text, [.. unknown.Distinct()]);
    }

    private string Label(string words, string kind)
    {
        if (labels.TryGetValue(ToKey(words), out var label))
            return label;
        kind = Kinds.Split('|').Contains(kind) ? kind : "隐去";
        label = $"{kind}{originals.Keys.Count(each => each.StartsWith(kind, StringComparison.Ordinal)) + 1}";
        originals[label] = words;
        return labels[ToKey(words)] = label;
    }

    // The positions refer to the text as it was typed.
    private static IEnumerable<Piece> Find(string text, MaskRules rules)
    {
        var plain = PlainText.Of(text);
        var hits = Mask.MaskText(text, rules).Hits.Where(hit => hit.Kind == "健康" || hit.By != text.Substring(hit.Start, hit.Length));
        return MatchPieces(plain, Identity(), "身份证件号")
            .Concat(MatchPieces(plain, Mobile(), "手机号"))
            .Concat(MatchPieces(plain, Plate(), "车牌号"))
            .Concat(hits.Select(hit => new Piece(hit.Start, GetHitEnd(hit), hit.Kind)))
            // A placeholder that somebody typed must not be restored as another person's name.
            .Concat(MatchPieces(plain, Placeholder(), "隐去"));

        // A publication keeps the number in 工业路8号厂房, which may be that of a hall.
        int GetHitEnd(MaskHit hit) => hit.Start + hit.Length + (hit.Kind == "详细地址" ? HouseNumber().Match(text, hit.Start + hit.Length).Length : 0);
    }

    private static IEnumerable<Piece> MatchPieces(PlainText plain, Regex pattern, string kind) =>
        from match in pattern.Matches(plain.Digits)
        let typed = plain.ToTypedRange(match.Index, match.Index + match.Length)
        select new Piece(typed.Start, typed.Start + typed.Length, kind);

    private static string ToKey(string words) => string.Concat(PlainText.Of(words).Digits.Where(sign => sign != '-' && !char.IsWhiteSpace(sign)));

    [GeneratedRegex($@"\\?[\[【［〔] ?(?<label>(?:{Kinds}) ?\d{{1,4}}) ?\\?[\]】］〕]|(?<label>{Name}\d{{1,2}})(?!\d)")]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"\G ?\d+(?:-\d+)? ?号")]
    private static partial Regex HouseNumber();

    private const string Gap = @"[\s-]{0,2}";

    // These three patterns match in any context, and with a gap between any two characters.
    [GeneratedRegex($@"(?<![\d.])[1-8](?:{Gap}\d){{5}}{Gap}(?:1{Gap}9|2{Gap}0)(?:{Gap}\d){{2}}{Gap}[01](?:{Gap}\d){{6}}{Gap}[\dXx](?!\d)")]
    private static partial Regex Identity();

    [GeneratedRegex($@"(?<!\d\.?)(?!\d{{2,3}}\s+20\d\d-\d\d-)1{Gap}[3-9](?:{Gap}\d){{9}}(?!\.?\d)")]
    private static partial Regex Mobile();

    [GeneratedRegex("[京津沪渝冀豫云辽黑湘皖鲁新苏浙赣鄂桂甘晋蒙陕吉闽贵粤青藏川宁琼] ?[A-Z][ ·.-]{0,3}[A-HJ-NP-Z0-9](?: ?[A-HJ-NP-Z0-9]){4,5}(?![0-9A-Z-])")]
    private static partial Regex Plate();
}
