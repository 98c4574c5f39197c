using System.Net;

namespace Qingjian.Matters.Drafting.Checking;

/// <summary>Takes markup and invisible characters out of an answer, so that the same characters are checked, shown and taken over.</summary>
internal static partial class VisibleText
{
    public static string Clean(string answer)
    {
        var text = string.Concat(WebUtility.HtmlDecode(answer).ReplaceLineEndings("\n").EnumerateRunes().Select(ToVisible));
        text = MultiplicationStar.Replace(Markup.Replace(Link.Replace(text, "$1"), ""), "×");
        text = Stars.Replace(Emphasis.Replace(text, "$2"), "");
        return EmptyLines.Replace(NeedlessSpace.Replace(text, ""), "\n").Trim();
    }

    private static string ToVisible(Rune sign) =>
        Rune.GetUnicodeCategory(sign) switch
        {
            _ when sign.Value == '\n' => "\n",
            _ when Rune.IsWhiteSpace(sign) => " ",
            // Letters and a Braille pattern that are drawn as nothing.
            _ when sign.Value is 0x115F or 0x1160 or 0x3164 or 0xFFA0 or 0x2800 => "",
            UnicodeCategory.Format or UnicodeCategory.Control or UnicodeCategory.OtherNotAssigned => "",
            UnicodeCategory.NonSpacingMark or UnicodeCategory.EnclosingMark => "",
            UnicodeCategory.DecimalDigitNumber => Rune.GetNumericValue(sign).ToString(CultureInfo.InvariantCulture),
            _ => sign.ToString(),
        };

    [GeneratedRegex(@"!?\[([^\[\]\n]{0,200})\]\([!-'*-~]{0,500}\)")]
    private static partial Regex Link { get; }

    [GeneratedRegex(@"(?m)</?[A-Za-z][ -;=?-~]{0,200}>|<!--.{0,200}?-->|^ *(?:#+|>+|[-*+]) +|^ *(?:-{3,}|```[a-z]*) *$|`|~~|\\")]
    private static partial Regex Markup { get; }

    [GeneratedRegex(@"(?<=[0-9][m米]?)(?<!第[0-9*]+)\*(?=[0-9])")]
    private static partial Regex MultiplicationStar { get; }

    [GeneratedRegex(@"(?<!_)(_{1,2})([^_\n]{1,200})\1|(\*{3})(?<2>[^*\n，。、]{1,40})\*{3}")]
    private static partial Regex Emphasis { get; }

    // Stars left over from markup. Three stars alone stand for masked text, so they stay and are marked as unconfirmed.
    [GeneratedRegex(@"(?<!\*)(?:\*{1,2}|\*{4})(?!\*)")]
    private static partial Regex Stars { get; }

    [GeneratedRegex("(?<=[\u4e00-\u9fff》]) +(?=[0-9(（第])|(?<=[0-9)）]) +(?=[\u4e00-\u9fff%％])|(?<= ) +")]
    private static partial Regex NeedlessSpace { get; }

    [GeneratedRegex(@" ?\n\s*")]
    private static partial Regex EmptyLines { get; }
}
