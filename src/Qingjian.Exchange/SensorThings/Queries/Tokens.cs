using System.Xml;
using NetTopologySuite.IO;

namespace Qingjian.Exchange.SensorThings.Queries;

/// <param name="Text">As it was written.</param>
/// <param name="Value">Null for a name or a sign.</param>
internal sealed record Token(string Text, Literal? Value);

/// <summary>Cuts the texts of a request into their pieces.</summary>
internal static partial class Tokens
{
    /// <summary>Splits a text at the separators that are outside brackets and quotes.</summary>
    public static List<string> Split(string text, char separator)
    {
        var (parts, start, depth, quoted) = (new List<string>(), 0, 0, false);
        for (var at = 0; at < text.Length && depth >= 0; at++)
            if (text[at] == '\'')
                quoted = !quoted;
            else if (!quoted && text[at] is '(' or ')')
                depth += text[at] == '(' ? 1 : -1;
            else if (!quoted && depth == 0 && text[at] == separator)
            {
                parts.Add(text[start..at].Trim());
                start = at + 1;
            }
        return depth != 0 || quoted ? throw UnansweredException.BadRequest($"“{text}”中的括号或引号没有成对") : [.. parts, text[start..].Trim()];
    }

    /// <summary>Splits a text such as <c>Things('a')</c> into its name and the content of its brackets.</summary>
    public static (string Name, string? Within) SplitBrackets(string text) =>
        text.IndexOf('(', StringComparison.Ordinal) is >= 0 and var open && text[^1] == ')' ? (text[..open].Trim(), text[(open + 1)..^1].Trim()) : (text, null);

    public static string Unquote(string text) => text is ['\'', .. var inner, '\''] ? inner.Replace("''", "'", StringComparison.Ordinal) : text;

    public static Queue<Token> Tokenise(string term) => new(TokenPattern().Matches(term).Select(ReadToken));

    private static Token ReadToken(Match match)
    {
        try
        {
            return new(match.Value, ParseLiteral(match));
        }
        catch (Exception fault) when (fault is FormatException or OverflowException or ArgumentException or ParseException)
        {
            throw UnansweredException.BadRequest($"无法识别“{match.Value}”");
        }
    }

    private static Literal? ParseLiteral(Match match)
    {
        var (text, quoted) = (match.Value, Unquote(match.Groups["quoted"].Value));
        return (match.Groups.Values.Skip(1).First(group => group.Success).Name, text) switch
        {
            // An example of the standard has a comma between the coordinates of a point.
            ("shape", _) => new(new WKTReader().Read(quoted.StartsWith("POINT", StringComparison.Ordinal) ? quoted.Replace(',', ' ').Trim() : quoted.Trim())),
            ("duration", _) => new(XmlConvert.ToTimeSpan(quoted)),
            ("quoted", _) => new(quoted),
            // A plus sign that was not escaped arrives as a blank.
            ("instant", _) => new(DateTimeOffset.Parse(text.Replace(' ', '+'), CultureInfo.InvariantCulture)),
            ("zoneless", _) => throw UnansweredException.BadRequest($"时间 {text} 要带时区，例如 Z 或 +08:00"),
            ("day", _) => new(BeijingTime.StartOf(DateOnly.Parse(text, CultureInfo.InvariantCulture))),
            ("clock", _) => new(TimeSpan.ParseExact(text, ["c", @"hh\:mm"], CultureInfo.InvariantCulture)),
            ("number", _) => new(decimal.Parse(text, NumberStyles.Float, CultureInfo.InvariantCulture)),
            (_, "true" or "false") => new(text == "true"),
            (_, "null") => new((object?)null),
            _ => null,
        };
    }

    [GeneratedRegex(
        """
            ((?<shape>geography|geometry)|(?<duration>duration))?(?<quoted>'([^']|'')*')
            | (?<instant>\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[-+\x20]\d\d:\d\d))
            | (?<zoneless>\d{4}-\d\d-\d\dT[\d:.]+)
            | (?<day>\d{4}-\d\d-\d\d)
            | (?<clock>\d\d:\d\d(:\d\d(\.\d+)?)?)
            | (?<number>-?\d+(\.\d+)?([eE][-+]?\d+)?)
            | (?<word>[\w@$][\w@$./]*|\S)
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex TokenPattern();
}
