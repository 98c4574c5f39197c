using System.Globalization;
using System.Text;

namespace Qingjian.Judgement.Rules;

/// <summary>Finds a full-width or invisible character that an office or chat program put into a law file. A JSON parser only reports that something is wrong
/// near it.</summary>
internal static class StrayCharacter
{
    /// <summary>Describes the first such character with its line and column, both from 1, and how to fix it; null when there is none.</summary>
    public static string? DescribeFirst(ReadOnlySpan<byte> json)
    {
        var number = 0;
        foreach (var line in Encoding.UTF8.GetString(json).Split('\n'))
        {
            number++;
            if (FindIndex(line) is not { } at)
                continue;
            var place = new StringInfo(line[..at]).LengthInTextElements + 1;
            return $"第{number}行第{place}个字{DescribeFix(line[at], StringInfo.GetNextTextElement(line, at))}";
        }
        return null;
    }

    // Outside of quotes JSON is ASCII alone. A string that does not end on its line was opened or closed by another quotation mark.
    private static int? FindIndex(string line)
    {
        var quoted = false;
        for (var at = 0; at < line.Length; at++)
        {
            if (line[at] == '"')
                quoted = !quoted;
            else if (quoted && line[at] == '\\')
                at++;
            else if (quoted ? IsInvisible(line[at]) : line[at] > '~')
                return at;
        }
        return quoted && line.IndexOfAny(['“', '”', '＂']) is var mark and >= 0 ? mark : null;
    }

    private static bool IsInvisible(char sign) =>
        sign is '\u00A0' || char.GetUnicodeCategory(sign) is UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;

    private static string DescribeFix(char sign, string textElement) =>
        sign switch
        {
            '“' or '”' => $"是中文引号 {sign} ，请改成英文的 \"",
            '\u3000' => "是全角空格，请删去",
            _ when IsInvisible(sign) => $"是看不见的字符（U+{(int)sign:X4}），请删去",
            >= '\uFF01' and <= '\uFF5E' => $"是全角的“{sign}”，请改成半角的 {(char)(sign - 0xFEE0)}",
            _ => $"“{textElement}”在引号外面",
        };
}
