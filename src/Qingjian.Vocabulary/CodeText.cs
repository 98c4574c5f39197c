using System.Text;
using System.Text.RegularExpressions;

namespace Qingjian.Vocabulary;

/// <summary>Codes as people type them (ruling U15): full width, lower case, blanks and hyphens are normalised.</summary>
public static partial class CodeText
{
    /// <summary>The code in half width and upper case without blanks and hyphens; <paramref name="changed"/> when that differs from the input.</summary>
    public static string Normalise(string? text, out bool changed) => Normalise(text, out changed, keepHyphens: false);

    /// <summary>Normalises a code, optionally keeping plain hyphens where they may be part of the code.</summary>
    public static string Normalise(string? text, out bool changed, bool keepHyphens)
    {
        var builder = new StringBuilder(text?.Length ?? 0);
        foreach (var typed in UserInput.Text(text))
        {
            var symbol = ToHalfWidth(typed);
            if (char.IsWhiteSpace(symbol) || symbol == '-' && !keepHyphens || symbol is '\u2010' or '\u2011' or '\u2012' or '\u2013' or '\u2014')
                continue;
            builder.Append(char.ToUpperInvariant(symbol));
        }
        var result = builder.ToString();
        changed = !string.Equals(result, text ?? "", StringComparison.Ordinal);
        return result;
    }

    /// <summary>True for 9.16E+17: an office program took a long code for a number and lost its last digits.</summary>
    /// <param name="text">A cell.</param>
    /// <param name="isCode">Whether the cell is known to be a code. Otherwise 2.4E+04 may be an ordinary number, and only eleven digits or more count as a
    /// code.</param>
    public static bool IsInExponentForm(string text, bool isCode) => ExponentPattern().IsMatch(text) && (isCode || text[^2] != '0');

    /// <summary>The half-width form of a full-width symbol; others as they are.</summary>
    // U+FF01..U+FF5E are the full-width forms of the printable ASCII characters.
    public static char ToHalfWidth(char symbol) =>
        symbol switch
        {
            >= '\uFF01' and <= '\uFF5E' => (char)(symbol - 0xFEE0),
            '\u3000' => ' ',
            _ => symbol,
        };

    [GeneratedRegex(@"^\d(\.\d+)?E\+\d{2}$", RegexOptions.IgnoreCase)]
    private static partial Regex ExponentPattern();
}
