using System.Xml;
using AngleSharp.Dom;
using AngleSharp.Html;
using AngleSharp.Html.Parser;
using AngleSharp.Text;

namespace Qingjian.Matters.Handbook.Loading;

/// <summary>Reads a law from a Word document, a web page or plain text. The format is detected from the content, not from the file name.</summary>
internal static partial class StatuteFile
{
    /// <summary>The maximum size of a file in bytes.</summary>
    public const int MaxBytes = 10 << 20;

    /// <summary>The maximum number of characters in the text: about six times the 生态环境法典.</summary>
    public const int MaxCharacters = 1_000_000;

    private const int MaxLines = 100_000;
    private const string DownloadAdvice = "请从国家法律法规数据库下载 Word 版，或用 Word、WPS 另存为 .docx 后再导入。";

    public static Refusal TooLarge { get; } =
        Refusal.Of("statute-too-large", $"一个文件不能超过{MaxBytes >> 20} MB、{MaxCharacters / 10_000}万字。请将每部法规单独存为一个文件，并删去图片和附件。");

    [GeneratedRegex("<(?:!doctype html|html|body|div|p|br|meta)[ >/\r\n]", RegexOptions.IgnoreCase)]
    private static partial Regex Tag { get; }

    public static Outcome<SplitText> Read(byte[] bytes)
    {
        if (!ExtractText(bytes).Try(out var text, out var why))
            return why;
        var lines = text.Length > MaxCharacters ? null : text.ReplaceLineEndings("\n").Split('\n');
        if (lines is null || lines.Length > MaxLines)
            return TooLarge;
        var read = ArticleSplitter.Split(lines);
        if (read.Articles.Count == 0)
            return Refusal.Of("statute-no-articles", $"文件中未找到以“第×条”开头的条文。不分条的决定、通知，以及扫描的图片，不能导入。{DownloadAdvice}");
        if (read.Articles.FirstOrDefault(each => each.Paragraphs.Any(line => line.Contains('\uFFFD', StringComparison.Ordinal))) is { } garbled)
            return Refusal.Of("statute-garbled", $"{garbled.Label}中有乱码。{DownloadAdvice}");
        return read;
    }

    private static Outcome<string> ExtractText(byte[] bytes)
    {
        var content = bytes.AsSpan();
        if (content.StartsWith("%PDF"u8))
            return Refusal.Of("statute-file", $"这是 PDF 文件，无法识别分款。{DownloadAdvice}");
        if (bytes is [0xD0, 0xCF, 0x11, 0xE0, ..] || content.StartsWith("{\\rtf"u8))
            return Refusal.Of("statute-file", "这是旧格式（.doc、.wps、.rtf）或设有密码的文件。请用 Word、WPS 打开，另存为不带密码的 .docx 后再导入。");
        if (content.StartsWith("PK"u8))
            try
            {
                if (WordText.Read(bytes) is { } words)
                    return words;
                return TooLarge;
            }
            catch (Exception fault) when (fault is InvalidDataException or XmlException or IOException or NotSupportedException or ArgumentException)
            {
                return Refusal.Of("statute-file", $"这不是 Word 文档，或文件已经损坏；压缩包请先解压。{DownloadAdvice}");
            }
        if (EncodedText.Read(WrappedPage.ExtractPage(bytes)) is not { } text || text.Contains('\0', StringComparison.Ordinal))
            return Refusal.Of("statute-file", $"无法识别该文件的文字。可以导入 Word 文档（.docx）、网页（.html）和文本文件（.txt）。{DownloadAdvice}");
        return StripTags(text);
    }

    /// <summary>Returns the visible text of a web page; any other text is returned unchanged.</summary>
    public static string StripTags(string text) => Tag.IsMatch(text) ? ExtractPageText(text) : text;

    // Reads tag by tag, as a browser lays the page out: blocks and breaks end a line, and line breaks in the source count only within a pre element.
    private static string ExtractPageText(string page)
    {
        var (text, inHiddenElement, inPre) = (new StringBuilder(), false, false);
        using var tokens = new HtmlTokenizer(new TextSource(page), (IEntityProvider)HtmlEntityProvider.Resolver);
        for (var token = tokens.Get(); token.Type != HtmlTokenType.EndOfFile && text.Length <= MaxCharacters; token = tokens.Get())
            switch (token.Type, token.Name)
            {
                case (HtmlTokenType.Character, _) when !inHiddenElement:
                    text.Append(
                        inPre ? token.Data
                        : token.Data.Length > 8 && string.IsNullOrWhiteSpace(token.Data) ? " "
                        : token.Data.ReplaceLineEndings(" ")
                    );
                    break;
                case (HtmlTokenType.StartTag, "script" or "style" or "title" or "textarea"):
                    (tokens.State, inHiddenElement) = (token.Name is "title" or "textarea" ? HtmlParseMode.RCData : HtmlParseMode.Rawtext, true);
                    break;
                case (HtmlTokenType.EndTag, "script" or "style" or "title" or "textarea"):
                    inHiddenElement = false;
                    break;
                case (HtmlTokenType.StartTag or HtmlTokenType.EndTag, "pre"):
                    inPre = token.Type == HtmlTokenType.StartTag;
                    text.Append('\n');
                    break;
                case (HtmlTokenType.StartTag or HtmlTokenType.EndTag, "p" or "br" or "div" or "li" or "tr" or "td" or "dd" or "dt" or "section" or "center"):
                case (HtmlTokenType.StartTag or HtmlTokenType.EndTag, ['h', >= '1' and <= '6']):
                    text.Append('\n');
                    break;
            }
        return text.ToString();
    }
}
