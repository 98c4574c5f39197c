namespace Qingjian.Platform.Documents.Masking;

/// <summary>What may stay as it is, and who must not be named.</summary>
/// <param name="Keep">Texts that stay whole: party, credit code, legal representative, agency, document number, public telephone.</param>
/// <param name="Persons">Names of natural persons the file knows; hidden wherever they are named.</param>
public sealed record MaskRules(IReadOnlyCollection<string> Keep, IReadOnlyCollection<string> Persons)
{
    /// <summary>What persons decided of doubtful pieces.</summary>
    public IReadOnlyCollection<Decided> Decided { get; init; } = [];

    /// <summary>Names and numbers that would reveal which organisation is meant; hidden wherever they occur.</summary>
    public IReadOnlyCollection<string> Unnamed { get; init; } = [];
}

/// <summary>A person's decision on a doubtful piece; it holds wherever the same words are doubtful.</summary>
/// <param name="Words">As typed.</param>
/// <param name="Hidden">Whether they are hidden.</param>
public sealed record Decided(string Words, bool Hidden);

/// <summary>One piece that was hidden or is doubtful, for the side-by-side view.</summary>
/// <param name="Start">Position in the text before.</param>
/// <param name="Length">Characters it takes there.</param>
/// <param name="By">The replacement text; the original words if a doubtful piece stays.</param>
/// <param name="Kind">身份证件号, 手机号, 银行账号, 车牌号, 详细地址, 姓名 …</param>
/// <param name="Doubt">Why it may be harmless, for the person who decides; null when it is certain.</param>
/// <param name="MayStay">Whether a person may decide that it stays.</param>
/// <param name="Decided">Whether a person has decided.</param>
public sealed record MaskHit(int Start, int Length, string By, string Kind, string? Doubt = null, bool MayStay = false, bool Decided = false);

/// <summary>A masked text with what was hidden in it.</summary>
public sealed record Masked(string Before, string After, IReadOnlyList<MaskHit> Hits);

/// <summary>Hides personal data before publication (办法30 arts 63-64; fully, not partly), however they are written: numbers, accounts, birth dates, homes,
/// places below the township (ruling U14), and names outside the allow list. Organisations, their codes and the representative stay. A piece that may be
/// something else is marked as doubtful.</summary>
public static class Mask
{
    /// <summary>Masks one text. Never refuses one.</summary>
    public static Masked MaskText(string text, MaskRules rules)
    {
        var plain = PlainText.Of(text);
        var takenRanges = new List<(int Start, int End)>();
        foreach (var keep in rules.Keep.Select(each => PlainText.Of(each).Text).Where(each => each.Length > 1).OrderByDescending(each => each.Length))
            for (var at = FindNext(keep, 0); at >= 0; at = FindNext(keep, at + keep.Length))
                takenRanges.Add((at, at + keep.Length));

        var hits = new List<MaskHit>();
        var labels = new Dictionary<string, string>();
        foreach (var piece in FindPieces(plain, rules))
        {
            if (takenRanges.Exists(each => piece.Start < each.End && piece.End > each.Start))
                continue;
            takenRanges.Add((piece.Start, piece.End));
            var (start, length) = plain.ToTypedRange(piece.Start, piece.End);
            var words = text.Substring(start, length);
            var mayStay = piece.MayStay || piece.Doubt is not null;
            var decided = !mayStay ? null : rules.Decided.LastOrDefault(each => each.Words == words);
            var replacement = decided?.Hidden ?? piece.Hidden ? GetReplacement(piece, plain.Text[piece.Start..piece.End]) : words;
            hits.Add(new(start, length, replacement, piece.Kind, piece.Doubt, mayStay, decided is not null));
        }
        hits.Sort(static (one, other) => one.Start.CompareTo(other.Start));
        return new Masked(text, Apply(text, hits), hits);

        int FindNext(string keep, int from) => plain.Text.IndexOf(keep, from, StringComparison.Ordinal);

        string GetReplacement(Piece piece, string words) =>
            piece.Kind switch
            {
                "姓名" => Label(words),
                // 某师傅, 老某.
                "称呼" => words[0] is '老' or '小' ? $"{words[0]}某" : $"某{words[1..]}",
                "当事人" when !words.Any(char.IsAsciiDigit) => "某单位",
                _ => "***",
            };

        // 某甲, 某乙 …: one person keeps one label within a text, and nothing of the name.
        string Label(string name)
        {
            const string stems = "甲乙丙丁戊己庚辛壬癸";
            if (!labels.TryGetValue(name, out var label))
                labels[name] = label = labels.Count < stems.Length ? $"某{stems[labels.Count]}" : "某某";
            return label;
        }
    }

    // The most certain pieces come first: where two overlap, the first one wins.
    private static IEnumerable<Piece> FindPieces(PlainText plain, MaskRules rules)
    {
        var numbers = DocumentNumbers.Find(plain.Text);
        return rules
            .Unnamed.SelectMany(name => FindOccurrences(plain.Text, PlainText.Of(name).Text))
            .Concat(NameBeforeNumber.Find(plain.Text, numbers, [.. rules.Persons.Select(each => PlainText.Of(each).Text)]))
            .Concat(FindPersonalData(plain, rules).SelectMany(piece => TrimAroundNumbers(piece, numbers)));
    }

    // A piece that overlaps a document number is hidden only outside that number. A few characters before the number count as part of the office's name.
    private static IEnumerable<Piece> TrimAroundNumbers(Piece piece, List<(int Start, int End)> numbers)
    {
        const int longestPrefix = 3;
        var overlapping = numbers.FindAll(number => piece.Start < number.End && piece.End > number.Start);
        if (overlapping.Count == 0)
            yield return piece;
        if (overlapping.Count > 0 && overlapping[0].Start - piece.Start > longestPrefix)
            yield return piece with
            {
                End = overlapping[0].Start,
            };
        if (overlapping.Count > 0 && piece.End - overlapping[^1].End > 1)
            yield return piece with
            {
                Start = overlapping[^1].End,
            };
    }

    private static IEnumerable<Piece> FindPersonalData(PlainText plain, MaskRules rules) =>
        PersonalNumbers
            .Find(plain.Digits)
            .Concat(Addresses.Find(plain.Text))
            .Concat(PersonNames.Find(plain.Text, rules.Persons.Select(each => PlainText.Of(each).Text)))
            .Concat(LatinNames.Find(plain.Text))
            .Concat(Sensitive.Find(plain.Text));

    private static IEnumerable<Piece> FindOccurrences(string text, string name)
    {
        for (var at = 0; name.Length > 1 && (at = text.IndexOf(name, at, StringComparison.Ordinal)) >= 0; at += name.Length)
            yield return new(at, at + name.Length, "当事人");
    }

    private static string Apply(string text, IEnumerable<MaskHit> hits)
    {
        foreach (var hit in hits.OrderByDescending(each => each.Start))
            text = string.Concat(text.AsSpan(0, hit.Start), hit.By, text.AsSpan(hit.Start + hit.Length));
        return text;
    }
}
