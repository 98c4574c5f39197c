namespace Qingjian.Matters.CrossChecks.Tables;

/// <summary>Codes of hazardous waste as numbers that sort by class: 900-214-08 is 8,900,214.</summary>
internal static partial class WasteCodes
{
    private const int CodesPerClass = 1_000_000;

    public static double? NumberOf(string text) => Token().Matches(text).FirstOrDefault(each => each.Groups["class"].Success) is { } code ? Number(code) : null;

    /// <summary>The code of a cell as the national list writes it; the text itself where it holds none.</summary>
    public static string? Normalise(string? text) =>
        NumberOf(text ?? "") is { } number && (int)number is var code ? $"{code % CodesPerClass / 1000:000}-{code % 1000:000}-{code / CodesPerClass:00}" : text;

    /// <summary>The ranges that a licence covers: codes, whole classes, ranges and exceptions. A class that is followed by some of its own codes covers only
    /// those.</summary>
    public static List<(double From, double To)> ParseCoveredRanges(string text)
    {
        var excepted = ExceptionClause().Matches(text);
        var (namedRanges, excludedRanges) = (ParseRanges(ExceptionClause().Replace(text, "、")), excepted.SelectMany(each => ParseRanges(each.Value)));
        var ranges = namedRanges.FindAll(one =>
            one.To - one.From < CodesPerClass - 1 || !namedRanges.Exists(other => other != one && other.From > one.From && other.To < one.To)
        );
        foreach (var gap in excludedRanges)
            ranges =
            [
                .. ranges
                    .SelectMany(one => new[] { (one.From, To: Math.Min(one.To, gap.From - 1)), (From: Math.Max(one.From, gap.To + 1), one.To) })
                    .Where(one => one.From <= one.To),
            ];
        return ranges;
    }

    private static List<(double From, double To)> ParseRanges(string text)
    {
        var (ranges, end) = (new List<(double From, double To)>(), 0);
        foreach (Match token in Token().Matches(text))
        {
            var isWholeClass = token.Groups["whole"].Success;
            var from = isWholeClass ? GroupNumber(token, "whole") * CodesPerClass : Number(token);
            var to = isWholeClass ? from + CodesPerClass - 1 : from;
            if (ranges.Count > 0 && text[end..token.Index].Trim() is "~" or "至" or "到" or "-" or "—" or "〜")
                ranges[^1] = (ranges[^1].From, to);
            else
                ranges.Add((from, to));
            end = token.Index + token.Length;
        }
        return ranges;
    }

    private static double Number(Match code) => (GroupNumber(code, "class") * CodesPerClass) + (GroupNumber(code, "trade") * 1000) + GroupNumber(code, "item");

    private static double GroupNumber(Match token, string name) => int.Parse(token.Groups[name].Value, CultureInfo.InvariantCulture);

    [GeneratedRegex("(?<![0-9])(?<trade>[0-9]{3})-?(?<item>[0-9]{3})-?(?<class>[0-9]{2})(?![0-9])|HW ?(?<whole>[0-9]{2})(?![0-9])", RegexOptions.IgnoreCase)]
    private static partial Regex Token();

    [GeneratedRegex(@"\([^()]*除外\)|(除|不含|不包括)[^();]*?(外|(?=[);]|HW)|$)")]
    private static partial Regex ExceptionClause();
}
