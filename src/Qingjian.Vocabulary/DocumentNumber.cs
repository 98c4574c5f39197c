using System.Text.RegularExpressions;

namespace Qingjian.Vocabulary;

/// <summary>Numbers of matters and papers, such as 演环信访〔2026〕12号.</summary>
public static partial class DocumentNumber
{
    /// <summary>Converts a number as people type it (brackets of any kind, without 号, full width) to its standard form; text that is not such a number is
    /// returned as typed.</summary>
    public static string Read(string? typed)
    {
        var text = UserInput.ToHalfWidth(typed ?? "").Replace(" ", "", StringComparison.Ordinal);
        return PartsPattern().Match(text) is { Success: true } found
            ? $"{found.Groups["kind"].Value}〔{found.Groups["year"].Value}〕{found.Groups["count"].Value.TrimStart('0')}号"
            : text;
    }

    [GeneratedRegex(@"^(?<kind>.*?\D)[\[\(（〔【﹝]?(?<year>20\d{2})[\]\)）〕】﹞]?(?:第|年)?(?<count>\d+)号?$")]
    private static partial Regex PartsPattern();
}
