using System.Text.RegularExpressions;

namespace Qingjian.Vocabulary;

/// <summary>Numbers of matters and papers, such as 演环信访〔2026〕12号.</summary>
public static partial class DocumentNumber
{
    /// <summary>A number as people type it (brackets of any kind, without 号, full width) in its own form; what was typed where it is none.</summary>
    public static string Read(string? typed)
    {
        var text = UserInput.Narrow(typed ?? "").Replace(" ", "", StringComparison.Ordinal);
        return Parts().Match(text) is { Success: true } found
            ? $"{found.Groups["kind"].Value}〔{found.Groups["year"].Value}〕{found.Groups["count"].Value.TrimStart('0')}号"
            : text;
    }

    [GeneratedRegex(@"^(?<kind>.*?\D)[\[\(（〔【﹝]?(?<year>20\d{2})[\]\)）〕】﹞]?(?:第|年)?(?<count>\d+)号?$")]
    private static partial Regex Parts();
}
