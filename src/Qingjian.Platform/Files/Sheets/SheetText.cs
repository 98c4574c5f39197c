using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Text on its way into and out of tables that office programs open.</summary>
public static partial class SheetText
{
    private const int LongestCell = 32_767;

    /// <summary>What is read where a program wrote a formula without its result.</summary>
    public const string Uncomputed = "#公式未计算";

    /// <summary>True for <see cref="Uncomputed"/> and for what office programs show when a formula fails: #N/A, #REF!, ####.</summary>
    public static bool IsError(string text) => text is ['#', ..] && (text == Uncomputed || Errors().IsMatch(text));

    /// <summary>Explains why a cell holds no usable text and how to fix it; null for a valid cell.</summary>
    public static string? CheckCell(string text) =>
        text == Uncomputed ? "该单元格的公式未计算结果。请用Excel或WPS打开文件，保存一次后再上传。"
        : IsError(text) ? $"该单元格是公式错误{text}，请改正公式或直接填写内容。"
        : text.Contains("DISPIMG(\"", StringComparison.Ordinal) ? "该单元格是嵌在单元格中的图片，图片不能导入，请改写成文字。"
        : text.Contains('\uFFFD', StringComparison.Ordinal) ? "该单元格有乱码，可能是从其他编码的文件中粘贴来的，请重新填写。"
        : null;

    /// <summary>Text for a csv file, whose cells have no type: what an office program could take for a formula gets a leading apostrophe.</summary>
    public static string ToCsvText(string text) => ToPrintable(text) is var clean && StartsLikeFormula(clean) ? ToCellText("'" + clean) : ToCellText(clean);

    /// <summary>Text for a cell of a workbook: control characters that XML cannot carry are dropped, and longer text than a cell holds is cut.</summary>
    public static string ToCellText(string text)
    {
        var clean = ToPrintable(text);
        return clean.Length <= LongestCell ? clean : clean[..(char.IsHighSurrogate(clean[LongestCell - 1]) ? LongestCell - 1 : LongestCell)];
    }

    /// <summary>The text of a cell as its writer saw it: without blanks around it, and without the marks by which office programs keep text from being
    /// taken for a number or a formula (a leading apostrophe, ="…").</summary>
    public static string Read(string text)
    {
        // Old systems pad their fields with U+0000, which no office program shows.
        var visibleText = UserInput.Text(StoredText.Sanitise(text.Replace("\0", "", StringComparison.Ordinal)));
        if (
            visibleText.Length > 3
            && visibleText.StartsWith("=\"", StringComparison.Ordinal)
            && visibleText[^1] == '"'
            && !visibleText.AsSpan(2, visibleText.Length - 3).Contains('"')
        )
            visibleText = visibleText[2..^1];
        return visibleText.Length > 1 && visibleText[0] == '\'' && (char.IsAsciiLetterOrDigit(visibleText[1]) || StartsLikeFormula(visibleText.AsSpan(1)))
            ? visibleText[1..]
            : visibleText;
    }

    internal static bool StartsLikeFormula(ReadOnlySpan<char> text)
    {
        var start = text.TrimStart([' ', '\u3000', '\u00A0']);
        return start.Length > 0 && start[0] is '=' or '+' or '-' or '@' or '\t' or '\r' or '\n' or '＝' or '＋' or '－' or '＠';
    }

    private static string ToPrintable(string text)
    {
        if (
            !text.AsSpan().ContainsAnyInRange('\0', '\u001F')
            && !text.AsSpan().ContainsAnyInRange('\uD800', '\uDFFF')
            && !text.AsSpan().ContainsAnyInRange('\uFFFE', '\uFFFF')
        )
            return text;
        var built = new StringBuilder(text.Length);
        for (var i = 0; i < text.Length; i++)
        {
            var c = text[i];
            if (char.IsHighSurrogate(c) && i + 1 < text.Length && char.IsLowSurrogate(text[i + 1]))
                built.Append(c).Append(text[++i]);
            else if ((c >= ' ' || c is '\t' or '\r' or '\n') && !char.IsSurrogate(c) && c < '\uFFFE')
                built.Append(c);
        }
        return built.ToString();
    }

    [GeneratedRegex(@"^#(N/A|DIV/0!|NAME\?|NULL!|NUM!|REF!|VALUE!|SPILL!|CALC!|##+)$")]
    private static partial Regex Errors();
}
