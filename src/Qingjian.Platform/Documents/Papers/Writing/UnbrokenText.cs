namespace Qingjian.Platform.Documents.Papers.Writing;

/// <summary>Keeps a figure and its unit on one line.</summary>
internal static partial class UnbrokenText
{
    private const char NoBreakSpace = '\u00A0';

    /// <summary>The text with no-break spaces before units; it reads the same.</summary>
    public static string KeepUnitsTogether(string text) => BeforeUnit().Replace(text, $"{NoBreakSpace}");

    [GeneratedRegex(@"(?<=\d) (?=[a-zA-Zμ℃°%³])")]
    private static partial Regex BeforeUnit();
}
