using System.IO.Compression;
using System.Xml;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using Qingjian.Platform.Documents.Papers.Writing;
using static Qingjian.Platform.Documents.Papers.Templates.Placeholders;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Qingjian.Platform.Documents.Papers.Templates;

/// <summary>Finds why a file cannot be a template. Anything that would let the DOCX say something other than the frozen text is a fault, and so is anything
/// that runs or fetches when it is opened.</summary>
internal static partial class TemplateFaults
{
    /// <summary>The maximum size of a template in bytes. Each paper made from it stores a copy.</summary>
    public const int MaxBytes = 2 << 20;
    public const string TooLargeFault = "文件超过 2 MB。请压缩其中的图片，并且不要嵌入字体。";
    private const int MaxUnpacked = 8 << 20,
        MaxParts = 200,
        MaxDepth = 64,
        MaxParagraphs = 1000,
        MaxRuns = 10_000,
        MaxParagraphLength = 2000;

    // In half points.
    private const int MinFontSize = 12;
    public const string UnreadableFault = "文件不是 Word 文档，或已经损坏。请用 Word 或 WPS 打开，另存为“Word 文档（*.docx）”。";
    private const string MacrosFault = "文件含有宏，或是模板格式。请另存为“Word 文档（*.docx）”。";

    [GeneratedRegex(@"\b(PAGE|NUMPAGES|SECTIONPAGES)\b|\\\*\s*\w+|\s", RegexOptions.IgnoreCase)]
    private static partial Regex PageField { get; }

    /// <summary>Every fault, each with what to do; none for a file that will do.</summary>
    /// <param name="file">The bytes as uploaded.</param>
    /// <param name="fields">The names that its placeholders may have.</param>
    public static IReadOnlyList<string> Find(byte[] file, IReadOnlyCollection<string> fields)
    {
        if (file.AsSpan().StartsWith((ReadOnlySpan<byte>)[0xD0, 0xCF, 0x11, 0xE0]))
            return ["这是 .doc 或 .wps 格式的文件，或设有密码。请去掉密码，另存为“Word 文档（*.docx）”。"];
        try
        {
            var faults = CheckPackage(file, out var canOpen);
            if (!canOpen)
                return faults;
            using var document = WordprocessingDocument.Open(new MemoryStream(file), isEditable: false);
            if (document.DocumentType != WordprocessingDocumentType.Document)
                faults.Add(MacrosFault);
            if (document.MainDocumentPart is not { Document.Body: { LastChild: W.SectionProperties } body } main)
                return [UnreadableFault];
            List<OpenXmlElement> parts = [body, .. FormPages.ListHeadersAndFooters(main)];
            if (
                parts.Sum(part => part.Descendants<W.Paragraph>().Count()) > MaxParagraphs
                || parts.Sum(part => part.Descendants<W.Run>().Sum(run => run.ChildElements.Count)) > MaxRuns
            )
                return [$"文件过长，最多{MaxParagraphs}段。请只保留该种文书的表式，删去其他文书和制作说明。"];
            return [.. faults.Concat(CheckFormatting(main, parts)).Concat(CheckText(main, fields)).Distinct()];
        }
        catch (NotSupportedException)
        {
            return ["自动编号的样式不常用。请改用“1.”“一、”“①”等样式，或直接输入序号。"];
        }
        catch (Exception fault)
            when (fault
                    is InvalidDataException
                        or XmlException
                        or OpenXmlPackageException
                        or FormatException
                        or InvalidOperationException
                        or ArgumentException
                        or OverflowException
            )
        {
            return [UnreadableFault];
        }
    }

    // Streams through each part before any is loaded whole.
    private static List<string> CheckPackage(byte[] file, out bool canOpen)
    {
        using var zip = new ZipArchive(new MemoryStream(file));
        canOpen = zip.Entries.Count <= MaxParts && zip.Entries.Sum(entry => (double)entry.Length) <= MaxUnpacked;
        if (!canOpen)
            return ["文件解压后超过 8 MB，或部件过多。请删去模板不需要的内容。"];
        var faults = new HashSet<string>();
        foreach (var entry in zip.Entries)
        {
            if (entry.Name.StartsWith("vba", StringComparison.OrdinalIgnoreCase) || entry.Name.StartsWith("JDEData", StringComparison.OrdinalIgnoreCase))
                faults.Add(MacrosFault);
            using var reader = XmlReader.Create(entry.Open(), new XmlReaderSettings { CloseInput = true });
            try
            {
                while (reader.Read())
                    if (reader.Depth > MaxDepth)
                        throw new InvalidDataException("Nested too deeply.");
                    else if (reader.NodeType == XmlNodeType.Element && CheckElement(reader) is { } fault)
                        faults.Add(fault);
            }
            catch (XmlException) when (Path.GetExtension(entry.Name) is not (".xml" or ".rels"))
            {
                // The entry is not XML, e.g. a picture.
            }
        }
        return [.. faults];
    }

    private static string? CheckElement(XmlReader element) =>
        element.LocalName switch
        {
            "Relationship" when element.GetAttribute("Type")?.EndsWith("/attachedTemplate", StringComparison.Ordinal) == true =>
                "文件附加了另一个 Word 模板（.dotx 或 .dotm）。请在“开发工具”的“文档模板”中清空模板路径，或将内容复制到从此处下载的模板中。",
            "Relationship" when element.GetAttribute("TargetMode") == "External" =>
                $"含有外部链接（{Truncate(element.GetAttribute("Target") ?? "")}）。请取消超链接，图片请直接插入而不是链接。",
            _ when !element.NamespaceURI.Contains("wordprocessingml", StringComparison.Ordinal) => null,
            "ins" or "del" or "moveFrom" or "moveTo" or "rPrChange" or "pPrChange" or "sectPrChange" or "tblPrChange" =>
                "含有未处理的修订。请在“审阅”中接受或拒绝所有修订。",
            "commentReference" => "含有批注。请在“审阅”中删除所有批注。",
            "footnoteReference" or "endnoteReference" => "含有脚注或尾注。请改为正文或页脚中的文字。",
            "altChunk" or "object" or "subDoc" or "control" or "dataBinding" or "mailMerge" => "含有嵌入的对象、控件或邮件合并。请删除，或改为图片。",
            "sym" when !FormLine.IsBoxSymbol(element.GetAttribute("font", element.NamespaceURI), element.GetAttribute("char", element.NamespaceURI)) =>
                "含有符号字体中的字符。请改用普通文字。",
            _ => null,
        };

    private static IEnumerable<string> CheckFormatting(MainDocumentPart main, List<OpenXmlElement> parts)
    {
        if (parts[0].Descendants<W.SectionProperties>().Any(page => FormPages.TextWidth(page) < PaperLook.TextWidth / 2))
            yield return "版心过窄。请减小左右页边距。";
        var usedStyleIds = parts.SelectMany(part => part.Descendants<W.ParagraphStyleId>()).Select(style => style.Val?.Value).ToHashSet();
        var styles = (main.StyleDefinitionsPart?.Styles?.Elements<W.Style>() ?? []).Where(style =>
            usedStyleIds.Contains(style.StyleId?.Value) || PaperLook.Official.Styles.Any(own => own.Name == style.StyleName?.Val?.Value)
        );
        var all = parts.Concat(styles).SelectMany(part => part.Descendants()).ToList();
        var fields = string.Concat(all.Select(ReadFieldCode));
        if (PageField.Replace(fields, "") is { Length: > 0 } other)
            yield return $"含有页码以外的域（{Truncate(other)}），打开时内容会变。请改为文字或占位符。";
        // A value takes the formatting of its blank, which may be mere spaces or an empty cell.
        var runFormats = all.Where(each =>
            each is W.StyleRunProperties or W.ParagraphMarkRunProperties { Parent.Parent: W.Paragraph { Parent: W.TableCell, InnerText: "" } }
            || each is W.RunProperties { Parent: W.Run run } format && (run.InnerText.Trim().Length > 0 || format.Underline is not null)
        );
        if (runFormats.SelectMany(each => each.ChildElements).Any(IsIllegible))
            yield return "有白色、过小或带删除线的文字。请改为能够看清的字体。";
        if (
            parts
                .Concat(ListApplicableStyles(main, parts))
                .SelectMany(part => part.Descendants<W.Vanish>())
                .Any(hidden => hidden.Val?.InnerText is not ("0" or "false" or "off"))
        )
            yield return "含有隐藏文字。请在“字体”中取消“隐藏”。";
    }

    // One code may be split over several runs, and two codes need no space between them.
    private static string ReadFieldCode(OpenXmlElement element) =>
        element switch
        {
            W.FieldCode code => code.Text,
            W.SimpleField field => $" {field.Instruction?.Value} ",
            W.FieldChar => " ",
            _ => "",
        };

    // Pasting from a web page leaves styles behind that nothing uses and nobody can find.
    private static IEnumerable<OpenXmlElement> ListApplicableStyles(MainDocumentPart main, List<OpenXmlElement> parts)
    {
        var all = main.StyleDefinitionsPart?.Styles?.ChildElements.ToList() ?? [];
        var referencedIds = parts
            .Concat(all)
            .SelectMany(part => part.Descendants())
            .Where(each => each.LocalName is "pStyle" or "rStyle" or "tblStyle" or "basedOn")
            .SelectMany(each => each.GetAttributes())
            .Select(name => name.Value)
            .ToHashSet();
        return all.Where(each =>
            each is not W.Style { Default: null } style
            || referencedIds.Contains(style.StyleId?.Value)
            || PaperLook.Official.Styles.Any(own => own.Id == style.StyleId?.Value || own.Name == style.StyleName?.Val?.Value)
        );
    }

    private static bool IsIllegible(OpenXmlElement look) =>
        look switch
        {
            W.Color colour => string.Equals(colour.Val?.Value, "FFFFFF", StringComparison.OrdinalIgnoreCase),
            W.FontSize size => int.TryParse(size.Val?.Value, out var half) && half < MinFontSize,
            W.Strike or W.DoubleStrike => ((W.OnOffType)look).Val?.Value != false,
            _ => false,
        };

    private static IEnumerable<string> CheckText(MainDocumentPart main, IReadOnlyCollection<string> fields)
    {
        var lines = FormLine.ListAll(main);
        if (lines.Find(line => line.Text.Length > MaxParagraphLength) is { } overlong)
        {
            yield return $"“{Truncate(overlong.Text)}”所在段落超过{MaxParagraphLength}个字，请分段。";
            yield break;
        }
        foreach (var name in BuildSetup(lines).Blanks.Select(blank => blank.Field!).Except(fields))
            yield return $"没有占位符{ToPlaceholder(Truncate(name))}。请改为下划线，上传后再选择填写的内容。";
        foreach (var rest in lines.Select(line => Pattern.Replace(line.Text, "")).Where(rest => rest.AsSpan().ContainsAny("{}｛｝")))
            yield return $"“{Truncate(rest)}”中的花括号不成对。占位符写作{ToPlaceholder("名称")}。";
        var printed = new PrintedText(main);
        lines.ForEach(line => printed.TakeNumber(line.Paragraph));
    }

    public static string Truncate(string text) => text.Length > 40 ? $"{text[..40]}…" : text;
}
