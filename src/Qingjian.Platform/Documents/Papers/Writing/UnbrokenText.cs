namespace Qingjian.Platform.Documents.Papers.Writing;

/// <summary>Keeps what is read as one at one line: a figure and its unit.</summary>
internal static partial class UnbrokenText
{
    private const char NoBreakSpace = '\u00A0';

    /// <summary>The text as it is set; it reads the same.</summary>
    public static string Of(string text) => BeforeUnit().Replace(text, $"{NoBreakSpace}");

    [GeneratedRegex(@"(?<=\d) (?=[a-zA-Zμ℃°%³])")]
    private static partial Regex BeforeUnit();
}
