namespace Qingjian.Cases.Collection.Ledger;

/// <summary>Finds the number of a decision in what a payer wrote, with brackets of any kind or none.</summary>
internal static partial class DecisionNumbers
{
    [GeneratedRegex(@"[\[\(〔【﹝<《{]?(?<!\d)(?<year>20\d{2})(?:[\]\)〕】﹞>》}\-年]第?|第|(?=\d+号))0*(?<count>\d+)号?")]
    private static partial Regex SerialPattern { get; }

    /// <summary>The year and sequence number of each decision number in a text, e.g. 2026-12.</summary>
    public static IEnumerable<string> SerialsIn(string text) => SerialPattern.Matches(UserInput.NameKey(text)).Select(FormatSerial).Distinct();

    /// <summary>Whether a text names some penalty by a number, known or not.</summary>
    public static bool MentionsAnyNumber(string text) =>
        Normalise(text) is var plain && (plain.Contains("罚〔", StringComparison.Ordinal) || plain.Contains("字〔", StringComparison.Ordinal));

    /// <summary>Whether a text names this number.</summary>
    public static bool ContainsNumber(string text, string number) => Normalise(text).Contains(Normalise(number), StringComparison.Ordinal);

    private static string Normalise(string text) => SerialPattern.Replace(UserInput.NameKey(text), found => $"〔{FormatSerial(found)}〕");

    private static string FormatSerial(Match found) => $"{found.Groups["year"].Value}-{found.Groups["count"].Value}";
}
