using System.Text.RegularExpressions;

namespace Qingjian.Vocabulary;

/// <summary>Makes text valid for XML. Text pasted from an office program or a PDF contains invisible control characters for its breaks.</summary>
public static partial class XmlText
{
    /// <summary>Replaces each such character and each lone surrogate with a blank, so that the figures on both sides stay apart.</summary>
    public static string Sanitise(string text) => InvalidCharPattern().Replace(text, " ");

    [GeneratedRegex(@"[\x00-\x08\x0B\x0C\x0E-\x1F\uFFFE\uFFFF]|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]")]
    private static partial Regex InvalidCharPattern();
}
