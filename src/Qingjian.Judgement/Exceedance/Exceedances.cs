using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Qingjian.Judgement.Exceedance;

/// <summary>Summarises several verdicts in as few sentences as possible: papers name each exceeded hour, but the factor and limit only once.</summary>
public static partial class Exceedances
{
    /// <summary>Joins sentences of <see cref="Sentence"/> that differ only in time and amount; the others stay as they are.</summary>
    public static string JoinSentences(IEnumerable<string> sentences)
    {
        var text = new StringBuilder();
        foreach (
            var group in sentences
                .Select(sentence => (Sentence: sentence, Parts: ExceededPattern().Match(sentence)))
                .GroupBy(each => GetGroupKey(each.Parts, each.Sentence))
        )
            text.Append(group.Count() > 1 && group.First().Parts.Success ? JoinGroup([.. group.Select(each => each.Parts)]) : group.First().Sentence);
        return text.ToString();
    }

    private static string GetGroupKey(Match parts, string sentence) =>
        parts.Success ? $"{parts.Groups["hour"].Success} {parts.Groups["what"]} {parts.Groups["unit"]} {parts.Groups["limit"]}" : sentence;

    private static string JoinGroup(IReadOnlyList<Match> matches)
    {
        var first = matches[0].Groups;
        var times = new List<string>();
        for (var at = 0; at < matches.Count; at++)
        {
            var (day, hour) = (matches[at].Groups["day"].Value, matches[at].Groups["hour"].Value);
            times.Add(at > 0 && hour.Length > 0 && matches[at - 1].Groups["day"].Value == day ? hour : day + hour);
        }
        var count = $"{matches.Count}{(first["hour"].Success ? "小时" : "天")}";
        return $"{string.Join('、', times)}（共{count}），{first["what"]}{FormatRange("value")}{first["unit"]}，均超过{first["limit"]}，超出{FormatRange("times")}倍。";

        string FormatRange(string name)
        {
            var sorted = matches.Select(each => each.Groups[name].Value).OrderBy(one => decimal.Parse(one, CultureInfo.InvariantCulture)).ToList();
            return sorted[0] == sorted[^1] ? sorted[0] : $"{sorted[0]}至{sorted[^1]}";
        }
    }

    [GeneratedRegex(
        @"^(?<day>\d+年\d+月\d+日)(?<hour>\d+时)?，(?<what>.+?均值(?:（折算）)?)(?<value>\d[\d.]*)(?<unit> [^，]+)?，超过(?<limit>限值.+)，超出(?<times>\d[\d.]*)倍。$"
    )]
    private static partial Regex ExceededPattern();
}
