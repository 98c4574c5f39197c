namespace Qingjian.Staff.Examining.Bank;

/// <summary>Answers and options as people write them into a table.</summary>
internal static partial class WrittenAnswers
{
    public static readonly IReadOnlyList<string> TrueOrFalse = ["正确", "错误"];

    /// <summary>AB, A,B, Ａ、Ｂ, (b) (a) and 答案：A和B are all AB; null where the text contains anything else.</summary>
    public static string? ReadLetters(string typed) =>
        FillerPattern().Replace(UserInput.ToHalfWidth(typed).ToUpperInvariant(), "") is { Length: > 0 } letters && letters.All(char.IsAsciiLetterUpper)
            ? string.Concat(letters.Distinct().Order())
            : null;

    /// <summary>The letters that an answer may mean: C, its place 3, its text 七日, or C.七日. Two where it is the place of one option and the text of another;
    /// none where it names no option, or its letter and its text disagree.</summary>
    public static List<string> ListMeanings(string typed, IReadOnlyList<string> options)
    {
        var keys = options.Select((option, at) => ToKey(StripLetter(UserInput.Text(option), at))).ToList();
        var letters = ReadLetters(typed);
        if (letters is not null && letters[^1] - 'A' < keys.Count)
            return [letters];
        var text = PrefixPattern().Replace(UserInput.ToHalfWidth(typed), "");
        var labels = Label().Matches(text);
        var byLetterAndText = labels is [{ Index: 0 }, ..]
            ? labels.Select(
                (label, at) =>
                    label.Groups[1].Value[0] - 'A' is var place
                    && keys.ElementAtOrDefault(place) == ToKey(text[(label.Index + label.Length)..(at + 1 < labels.Count ? labels[at + 1].Index : text.Length)])
                        ? place
                        : -1
            )
            : [text is [>= 'A' and <= 'H' and var first, _, ..] && keys.ElementAtOrDefault(first - 'A') == ToKey(text[1..]) ? first - 'A' : -1];
        var byText = keys.Contains(ToKey(text))
            ? [keys.IndexOf(ToKey(text))]
            : text.Split(['、', ',', ';', '|', '\n']).Select(part => keys.IndexOf(ToKey(part)));
        var byPosition = PlacesPattern().IsMatch(text) ? text.Where(char.IsAsciiDigit).Select(digit => digit - '1') : [];
        return
        [
            .. new[] { byLetterAndText, byText, byPosition }
                .Select(places => places.ToList())
                .Where(places => places.Count > 0 && places.TrueForAll(at => at >= 0 && at < keys.Count) && places.Distinct().Count() == places.Count)
                .Select(places => string.Concat(places.Order().Select(LetterOf)))
                .Distinct(),
        ];

        static string ToKey(string option) => UserInput.NameKey(option).Trim('。', ';', ',', '、', '|');
    }

    /// <summary>Reads a word as true or false; null where it is neither.</summary>
    public static bool? ReadTruth(string typed) =>
        FillerPattern().Replace(UserInput.ToHalfWidth(typed).ToUpperInvariant(), "") switch
        {
            "" or "无" or "有" or "没有" => null,
            "正确" or "对的" or "T" or "V" or "∨" or "☑" or "✅" => true,
            "错" or "错误" or "错的" or "不对" or "不正确" or "F" or "✘" or "✕" or "✖" or "╳" or "❌" => false,
            var word => UserInput.Flag(word),
        };

    /// <summary>An option without the letter before it.</summary>
    public static string StripLetter(string option, int at) =>
        Label().Match(option) is { Success: true, Index: 0 } label && ReadLetters(label.Groups[1].Value) == LetterOf(at)
            ? option[label.Length..].Trim()
            : option;

    /// <summary>Splits options that share one cell at their letters, or, without letters, at line breaks and bars.</summary>
    public static IReadOnlyList<string> SplitOptions(string cell)
    {
        List<int> starts = [];
        foreach (Match label in Label().Matches(cell))
            if (ReadLetters(label.Groups[1].Value) == LetterOf(starts.Count))
                starts.Add(label.Index);
        return starts is [0, _, ..]
            ? [.. starts.Zip([.. starts.Skip(1), cell.Length], (from, to) => cell[from..to].Trim().TrimEnd('|', ';', '；').Trim())]
            : cell.Split(['\n', '|'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
    }

    public static string LetterOf(int at) => ((char)('A' + at)).ToString();

    [GeneratedRegex(@"(正确|参考)?答案|[\s,、;/|+.。:和及与()\[\]【】]")]
    private static partial Regex FillerPattern();

    [GeneratedRegex(@"(?<![A-Za-z])[(（]?([A-HＡ-Ｈ])\s?[.．、:：)）]")]
    private static partial Regex Label();

    [GeneratedRegex(@"^(正确|参考)?答案[:是为]?\s*")]
    private static partial Regex PrefixPattern();

    [GeneratedRegex(@"^[1-8]([,、; ]*[1-8])*$")]
    private static partial Regex PlacesPattern();
}
