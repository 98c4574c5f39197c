namespace Qingjian.Registry.Contract;

/// <summary>Numbers of national and local standards as people write them.</summary>
public static partial class StandardNumber
{
    /// <summary>The numbers in a text, in their usual spelling: GB 14554-93 for 恶臭污染物排放标准GB14554—93.</summary>
    public static IEnumerable<string> FindAll(string text) =>
        Number()
            .Matches(UserInput.ToHalfWidth(text).ToUpperInvariant())
            .Select(found =>
                found.Groups["province"].Success
                    ? $"DB{found.Groups["province"]}/{found.Groups["advice"]} {found.Groups["serial"]}-{found.Groups["year"]}"
                    : $"GB{(found.Groups["advice"].Success ? "/T" : "")} {found.Groups["serial"]}-{found.Groups["year"]}"
            );

    /// <summary>A key that is equal for all spellings of one number.</summary>
    public static string ToKey(string number) => CodeText.Normalise(number, out _);

    [GeneratedRegex(
        @"(?:GB\s*(?:/\s*(?<advice>T))?|DB\s*(?<province>[0-9]{2,4})\s*/\s*(?<advice>T)?)\s*(?<serial>[0-9]{1,5}(?:\.[0-9]{1,2})?)\s*[-‐‑‒–—―]\s*(?<year>[0-9]{4}|[0-9]{2})(?![0-9])"
    )]
    private static partial Regex Number();
}
