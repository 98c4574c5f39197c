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
        MaxParagraphLength = 2000;

    // In half points.
    private const int MinFontSize = 12;
    public const string UnreadableFault = "文件不是 Word 文档，或者已经损坏。请用 Word 或者 WPS 打开，另存为“Word 文档（*.docx）”。";
    private const string MacrosFault = "文件含有宏，或者是模板格式。请另存为“Word 文档（*.docx）”。";

    [GeneratedRegex(@"\b(PAGE|NUMPAGES|SECTIONPAGES)\b|\\\*\s*\w+|\s", RegexOptions.IgnoreCase)]
    private static partial Regex PageField { get; }

    [GeneratedRegex(@"[0-9０-９〇一二两三四五六七八九十百]+\s*(个工作日|个月|日内|天内)")]
    private static partial Regex TimeLimit { get; }

    /// <summary>Every fault, each with what to do; none for a file that will do.</summary>
    /// <param name="file">The bytes as uploaded.</param>
    /// <param name="sections">The sections it has to have, in order.</param>
    /// <param name="words">The words it may use.</param>
    public static IReadOnlyList<string> Find(byte[] file, IReadOnlyList<string> sections, IReadOnlyCollection<string> words)
    {
        if (file.AsSpan().StartsWith((ReadOnlySpan<byte>)[0xD0, 0xCF, 0x11, 0xE0]))
            return ["这是 .doc 或者 .wps 格式的文件，或者设有密码。请去掉密码，另存为“Word 文档（*.docx）”。"];
        try
        {
            var faults = CheckPackage(file, out var canOpen);
            if (!canOpen)
                return faults;
            using var document = WordprocessingDocument.Open(new MemoryStream(file), isEditable: false);
            if (document.DocumentType != WordprocessingDocumentType.Document)
                faults.Add(MacrosFault);
            if (document.MainDocumentPart is not { Document.Body: { } body } main)
                return [UnreadableFault];
            List<OpenXmlElement> parts = [body, .. TemplateFill.ListHeadersAndFooters(main)];
            return [.. faults.Concat(CheckFormatting(main, parts)).Concat(CheckPlaceholders(body, parts, sections, words)).Distinct()];
        }
        catch (Exception fault)
            when (fault is InvalidDataException or XmlException or OpenXmlPackageException or FormatException or InvalidOperationException or ArgumentException)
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
            return ["文件解开后超过 8 MB，或者部件过多。请删去模板不需要的内容。"];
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
                "文件附加了另一个 Word 模板（.dotx 或者 .dotm）。请在“开发工具”的“文档模板”中清空模板路径，或者把内容复制到从这里下载的模板中。",
            "Relationship" when element.GetAttribute("TargetMode") == "External" =>
                $"含有外部链接（{Truncate(element.GetAttribute("Target") ?? "")}）。请取消超链接，图片请直接插入而不是链接。",
            _ when !element.NamespaceURI.Contains("wordprocessingml", StringComparison.Ordinal) => null,
            "ins" or "del" or "moveFrom" or "moveTo" or "rPrChange" or "pPrChange" or "sectPrChange" or "tblPrChange" =>
                "含有未处理的修订。请在“审阅”中接受或者拒绝所有修订。",
            "commentReference" => "含有批注。请在“审阅”中删除所有批注。",
            "footnoteReference" or "endnoteReference" => "含有脚注或者尾注。请改为正文或者页脚中的文字。",
            "altChunk" or "object" or "subDoc" or "control" or "dataBinding" or "mailMerge" => "含有嵌入的对象、控件或者邮件合并。请删除，或者改为图片。",
            "sym" => "含有符号字体中的字符。请改用普通文字。",
            _ => null,
        };

    private static IEnumerable<string> CheckFormatting(MainDocumentPart main, List<OpenXmlElement> parts)
    {
        if (parts[0].Descendants<W.SectionProperties>().Count() != 1 || parts[0].LastChild is not W.SectionProperties)
            yield return "模板只能有一节。请删除分节符。";
        else if (TemplateFill.TextWidth((W.SectionProperties)parts[0].LastChild!) < PaperLook.TextWidth / 2)
            yield return "版心过窄。请减小左右页边距。";
        var usedStyleIds = parts.SelectMany(part => part.Descendants<W.ParagraphStyleId>()).Select(style => style.Val?.Value).ToHashSet();
        var styles = (main.StyleDefinitionsPart?.Styles?.Elements<W.Style>() ?? []).Where(style =>
            usedStyleIds.Contains(style.StyleId?.Value) || PaperLook.Official.Styles.Any(own => own.Name == style.StyleName?.Val?.Value)
        );
        var all = parts.Concat(styles).SelectMany(part => part.Descendants()).ToList();
        if (all.OfType<W.NumberingId>().Any(list => list.Val?.Value > 0))
            yield return "使用了自动编号或者项目符号。请取消，序号直接用文字输入。";
        var fields = string.Concat(all.Select(each => (each as W.FieldCode)?.Text ?? $" {(each as W.SimpleField)?.Instruction?.Value}".TrimEnd()));
        if (PageField.Replace(fields, "") is { Length: > 0 } other)
            yield return $"含有页码以外的域（{Truncate(other)}），打开时内容会变。请改为文字或者占位符。";
        var runFormats = all.Where(each => each is W.StyleRunProperties || each is W.RunProperties { Parent: W.Run run } && run.InnerText.Trim().Length > 0);
        if (runFormats.SelectMany(each => each.ChildElements).Any(IsIllegible))
            yield return "有白色、过小或者带删除线的文字。请改为能够看清的字体。";
        if (
            parts
                .Concat(ListApplicableStyles(main, parts))
                .SelectMany(part => part.Descendants<W.Vanish>())
                .Any(hidden => hidden.Val?.InnerText is not ("0" or "false" or "off"))
        )
            yield return "含有隐藏文字。请在“字体”中取消“隐藏”。";
    }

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

    private static IEnumerable<string> CheckPlaceholders(
        W.Body body,
        List<OpenXmlElement> parts,
        IReadOnlyList<string> sections,
        IReadOnlyCollection<string> words
    )
    {
        var lines = parts.SelectMany(ListParagraphs).Select(GetText).ToList();
        if (lines.Find(line => line.Length > MaxParagraphLength) is { } overlongLine)
        {
            yield return $"“{Truncate(overlongLine)}”这一段超过{MaxParagraphLength}个字，请分段。";
            yield break;
        }
        var names = lines.SelectMany(FindPlaceholderNames).ToList();
        foreach (var name in names.Except(sections).Except(words))
            yield return $"没有占位符{ToPlaceholder(Truncate(name))}。请对照这种文书可用的占位符改正，或者删去。";
        foreach (var rest in lines.Select(line => Pattern.Replace(line, "")))
            if (rest.AsSpan().ContainsAny("{}｛｝"))
                yield return $"“{Truncate(rest)}”中的花括号不成对。占位符写作{ToPlaceholder("名称")}。";
            else if (TimeLimit.Match(rest) is { Success: true } time)
                yield return $"固定文字中写了期限“{time.Value}”。期限由系统按文书当日的法律写明，请删去。";

        var standaloneNames = body.ChildElements.Select(FindSolePlaceholder).OfType<string>().Where(sections.Contains).ToList();
        foreach (var name in sections)
            if (!names.Contains(name))
                yield return $"缺少{ToPlaceholder(name)}。这部分是文书依法必须载明的内容，不能删去。";
            else if (names.Count(each => each == name) > 1)
                yield return $"{ToPlaceholder(name)}出现了不止一次，只能保留一处。";
            else if (!standaloneNames.Contains(name))
                yield return $"{ToPlaceholder(name)}须单独成段，不能与其他文字同段，也不能放在表格、文本框或者页眉页脚中。";
        if (!standaloneNames.Distinct().SequenceEqual(sections.Where(standaloneNames.Contains)))
            yield return $"各部分的先后不能改变，应为：{string.Join('、', sections)}。";
        var head = body
            .ChildElements.TakeWhile(each => FindSolePlaceholder(each) is not { } name || !sections.Contains(name))
            .SelectMany(ListParagraphs)
            .Select(GetText);
        foreach (var name in HeadWords.Except(head.SelectMany(FindPlaceholderNames)))
            yield return $"{ToPlaceholder(sections[0])}之前缺少{ToPlaceholder(name)}。文书首部必须写明，不能删去。";
    }

    private static IEnumerable<string> FindPlaceholderNames(string line) => Pattern.Matches(line).Select(found => found.Groups[1].Value);

    private static string Truncate(string text) => text.Length > 40 ? $"{text[..40]}…" : text;
}
