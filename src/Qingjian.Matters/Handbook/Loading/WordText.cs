using System.IO.Compression;
using System.Xml;
using System.Xml.Linq;

namespace Qingjian.Matters.Handbook.Loading;

/// <summary>The text of a Word document as it is shown: one line for each paragraph, with the numbers that Word puts before paragraphs by itself
/// (ECMA-376 part 1, 17.9). Tracked changes count as accepted; text boxes, headers and footnotes are left out. A web page that the document wraps
/// (17.17.2.1) is read in its place.</summary>
internal sealed class WordText
{
    private const long MaxUnpacked = 40L << 20;
    private const int MaxDepth = 100;
    private const int MaxNodesPerElement = 200_000;

    private readonly Dictionary<string, XElement> styles = [];
    private readonly Dictionary<string, XElement> lists = [];
    private readonly Dictionary<string, XElement> patterns = [];
    private readonly Dictionary<string, int?[]> counts = [];
    private readonly HashSet<(string, int)> restarted = [];

    /// <summary>Reads the text of the document; null if it is too large.</summary>
    /// <exception cref="InvalidDataException">The file is not a Word document.</exception>
    public static string? Read(byte[] bytes) => Read(bytes, isEmbedded: false);

    private static string? Read(byte[] bytes, bool isEmbedded)
    {
        using var package = new ZipArchive(new MemoryStream(bytes));
        var (body, numbering, styling) = (FindPart("document"), FindPart("numbering"), FindPart("styles"));
        if (body is null)
            throw new InvalidDataException("The package holds no document.");
        if (body.Length > MaxUnpacked || numbering?.Length > MaxUnpacked / 10 || styling?.Length > MaxUnpacked / 10)
            return null;
        var word = new WordText();
        foreach (var style in StreamElements(styling, "style"))
            word.styles[AttributeValue(style, "styleId") ?? ""] = style;
        foreach (var pattern in StreamElements(numbering, "abstractNum"))
            word.patterns[AttributeValue(pattern, "abstractNumId") ?? ""] = pattern;
        foreach (var list in StreamElements(numbering, "num"))
            word.lists[AttributeValue(list, "numId") ?? ""] = list;
        var text = new StringBuilder();
        var (targets, bytesLeft) = (new Dictionary<string, string>(), MaxUnpacked);
        if (!isEmbedded && FindEntry("word/_rels/document.xml.rels") is { Length: < MaxUnpacked / 10 } relations)
            foreach (var relation in StreamElements(relations, "Relationship"))
                targets[AttributeValue(relation, "Id") ?? ""] = AttributeValue(relation, "Target") ?? "";
        foreach (var block in StreamElements(body, "p", "altChunk"))
        {
            if (block.Name.LocalName == "p")
                AppendText(block, text.Append(word.NextListLabel(block)));
            else if (targets.TryGetValue(AttributeValue(block, "id") ?? "", out var target))
            {
                var chunk = FindEntry(target is ['/', .. var rooted] ? rooted : $"word/{target}")
                    ?? throw new InvalidDataException("A wrapped part is missing.");
                // An empty part counts against the limit too; otherwise a file could refer to it endlessly.
                if ((bytesLeft -= Math.Max(chunk.Length, MaxUnpacked / 200)) < 0 || ReadEmbeddedPart(chunk) is not { } page)
                    return null;
                text.Append(page);
            }
            if (text.Append('\n').Length > StatuteFile.MaxCharacters)
                return null;
        }
        return text.ToString();

        ZipArchiveEntry? FindPart(string name) => FindEntry($"word/{name}.xml");

        ZipArchiveEntry? FindEntry(string path) =>
            package.Entries.FirstOrDefault(each => each.FullName.Replace('\\', '/').Equals(path, StringComparison.OrdinalIgnoreCase));
    }

    private static string? ReadEmbeddedPart(ZipArchiveEntry chunk)
    {
        var bytes = new byte[chunk.Length];
        using var content = chunk.Open();
        content.ReadExactly(bytes);
        return bytes.AsSpan().StartsWith("PK"u8) ? Read(bytes, isEmbedded: true)
            : bytes.AsSpan().StartsWith("{\\rtf"u8) ? ""
            : StatuteFile.StripTags(EncodedText.Read(WrappedPage.ExtractPage(bytes)) ?? "");
    }

    // Reads one element at a time, because the tree of a long law would be many times its size. Elements that are too deep or too large are rejected before a
    // tree is built.
    private static IEnumerable<XElement> StreamElements(ZipArchiveEntry? part, params string[] names)
    {
        if (part is null)
            yield break;
        var settings = new XmlReaderSettings
        {
            DtdProcessing = DtdProcessing.Prohibit,
            CloseInput = true,
            MaxCharactersInDocument = MaxUnpacked,
        };
        using (var scanner = XmlReader.Create(part.Open(), settings))
            for (var (nodeCount, depth) = (0, int.MaxValue); scanner.Read(); )
            {
                if (scanner.Depth <= depth)
                    (nodeCount, depth) = (0, names.Contains(scanner.LocalName) ? scanner.Depth : int.MaxValue);
                if (scanner.Depth > MaxDepth || ++nodeCount > MaxNodesPerElement)
                    throw new XmlException("Deeper or larger than Word writes.");
            }
        using var xml = XmlReader.Create(part.Open(), settings);
        while (!xml.EOF)
            if (xml.NodeType == XmlNodeType.Element && names.Contains(xml.LocalName))
                yield return (XElement)XNode.ReadFrom(xml);
            else
                xml.Read();
    }

    private static void AppendText(XElement parent, StringBuilder text)
    {
        foreach (var element in parent.Elements())
            switch (element.Name.LocalName)
            {
                case "t":
                    text.Append(element.Value);
                    break;
                case "tab":
                    text.Append(' ');
                    break;
                case "br" or "cr":
                    text.Append('\n');
                    break;
                case "noBreakHyphen":
                    text.Append('-');
                    break;
                case not ("pPr" or "rPr" or "del" or "moveFrom" or "drawing" or "pict" or "AlternateContent" or "rt"):
                    AppendText(element, text);
                    break;
            }
    }

    private string NextListLabel(XElement paragraph)
    {
        var properties = Child(paragraph, "pPr");
        var (listId, depth) = (AttributeValue(Child(Child(properties, "numPr"), "numId")), AttributeValue(Child(Child(properties, "numPr"), "ilvl")));
        var styleId = AttributeValue(Child(properties, "pStyle"));
        for (var step = 0; step < 10 && styleId is not null && styles.TryGetValue(styleId, out var style); step++)
        {
            var styleNumbering = Child(Child(style, "pPr"), "numPr");
            (listId, depth, styleId) = (
                listId ?? AttributeValue(Child(styleNumbering, "numId")),
                depth ?? AttributeValue(Child(styleNumbering, "ilvl")),
                AttributeValue(Child(style, "basedOn"))
            );
        }
        var level = ParseInteger(depth) ?? 0;
        if (listId is null || level > 8 || !lists.TryGetValue(listId, out var list) || AttributeValue(Child(list, "abstractNumId")) is not { } patternId)
            return "";
        // Lists with the same pattern share one counter, unless a list says that it restarts.
        if (!counts.TryGetValue(patternId, out var count))
            counts[patternId] = count = new int?[9];
        var again = ParseInteger(AttributeValue(Child(FindLevelChild(list, "lvlOverride", level), "startOverride")));
        count[level] = again is not null && restarted.Add((listId, level)) ? again : count[level] + 1 ?? GetStartValue(level);
        for (var deeper = level + 1; deeper < count.Length; deeper++)
            if (level < (ParseInteger(AttributeValue(Child(FindLevel(deeper), "lvlRestart"))) ?? deeper))
                count[deeper] = null;
        if (AttributeValue(Child(FindLevel(level), "numFmt")) == "bullet" || AttributeValue(Child(FindLevel(level), "lvlText")) is not { Length: <= 40 } label)
            return "";
        for (var each = 0; each <= level; each++)
            label = label.Replace(
                $"%{each + 1}",
                FormatNumber(count[each] ?? GetStartValue(each), AttributeValue(Child(FindLevel(each), "numFmt"))),
                StringComparison.Ordinal
            );
        return $"{label} ";

        XElement? FindLevel(int at) =>
            Child(FindLevelChild(list, "lvlOverride", at), "lvl") ?? FindLevelChild(patterns.GetValueOrDefault(patternId), "lvl", at);

        int GetStartValue(int at) => ParseInteger(AttributeValue(Child(FindLevel(at), "start"))) ?? 0;
    }

    private static string FormatNumber(int number, string? format) =>
        format switch
        {
            "none" => "",
            "chineseCounting"
            or "chineseCountingThousand"
            or "japaneseCounting"
            or "taiwaneseCounting"
            or "taiwaneseCountingThousand"
            or "ideographDigital" when number < 10_000 => ChineseNumber.Of(number),
            _ => number.ToString(CultureInfo.InvariantCulture),
        };

    private static XElement? Child(XElement? parent, string name) => parent?.Elements().FirstOrDefault(each => each.Name.LocalName == name);

    private static XElement? FindLevelChild(XElement? parent, string name, int level) =>
        parent?.Elements().Take(30).FirstOrDefault(each => each.Name.LocalName == name && ParseInteger(AttributeValue(each, "ilvl")) == level);

    private static string? AttributeValue(XElement? element, string name = "val") =>
        element?.Attributes().FirstOrDefault(each => each.Name.LocalName == name)?.Value;

    private static int? ParseInteger(string? text) => ushort.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;
}
