namespace Qingjian.Platform.Documents.Masking;

/// <summary>A normalised text, as the masking rules read it: half-width characters, one kind of dash and of dot, no gaps inside Chinese words. Every position
/// can be mapped back to the text as it was typed.</summary>
public sealed partial class PlainText
{
    private readonly int[] _at;

    private PlainText(string text, int[] at)
    {
        (Text, _at) = (text, at);
        Digits = ChineseDigits().Replace(text, static run => string.Concat(run.Value.Select(DigitOf)));
    }

    public string Text { get; }

    /// <summary>The normalised text, character for character, with long numbers in Chinese characters (一三九〇…) written as digits.</summary>
    public string Digits { get; }

    public static PlainText Of(string text)
    {
        var (plain, positions) = (new StringBuilder(text.Length), new List<int>(text.Length));
        for (var i = 0; i < text.Length; i++)
        {
            if (NormaliseSign(text, i) is not { } sign)
                continue;
            plain.Append(sign);
            positions.Add(i);
        }
        var signs = plain.ToString();
        // A full stop between two Chinese characters is the dot of a name; a gap between them is layout.
        signs = DotInside().Replace(signs, "·");
        var gaps = GapInside().Matches(signs);
        foreach (var gap in gaps.Reverse())
            positions.RemoveRange(gap.Index, gap.Length);
        return new(GapInside().Replace(signs, ""), [.. positions]);
    }

    /// <summary>Where a piece of <see cref="Text"/> stands in the text as typed.</summary>
    public (int Start, int Length) ToTypedRange(int start, int end) => (_at[start], _at[end - 1] + 1 - _at[start]);

    // Returns null for invisible characters.
    private static char? NormaliseSign(string text, int at) =>
        text[at] switch
        {
            >= '\uFF01' and <= '\uFF5E' => (char)(text[at] - 0xFEE0),
            '\u3000' or '\u00A0' or '\t' or (>= '\u2000' and <= '\u200A') or '\u202F' => ' ',
            >= '①' and <= '⑨' when IsCircledNumber(text, at) => (char)('1' + text[at] - '①'),
            '⓪' => '0',
            '\u200B' or '\u200C' or '\u200D' or '\u2060' or '\uFEFF' or '\u00AD' => null,
            '•' or '‧' or '・' or '∙' or '●' => '·',
            >= '\u2010' and <= '\u2015' or '\u2212' => '-',
            var sign => sign,
        };

    // A circled digit on its own only numbers an item of a list.
    private static bool IsCircledNumber(string text, int at) =>
        (at > 0 && text[at - 1] is (>= '①' and <= '⑨') or '⓪') || (at + 1 < text.Length && text[at + 1] is (>= '①' and <= '⑨') or '⓪');

    private static char DigitOf(char sign) =>
        sign switch
        {
            '幺' => '1',
            '两' => '2',
            '〇' or '○' or '零' => '0',
            _ => (char)('0' + ("〇一二三四五六七八九零壹贰叁肆伍陆柒捌玖".IndexOf(sign, StringComparison.Ordinal) % 10)),
        };

    [GeneratedRegex("[〇○零一二三四五六七八九幺两壹贰叁肆伍陆柒捌玖]{7,}")]
    private static partial Regex ChineseDigits();

    [GeneratedRegex(@"(?<=[\u4e00-\u9fff])\.(?=[\u4e00-\u9fff])")]
    private static partial Regex DotInside();

    [GeneratedRegex(@"(?<=[\u4e00-\u9fff]) +(?=[\u4e00-\u9fff])")]
    private static partial Regex GapInside();
}
