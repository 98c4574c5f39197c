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
    private const int MaxInOne = 200_000;

    private readonly Dictionary<string, XElement> styles = [];
    private readonly Dictionary<string, XElement> lists = [];
    private readonly Dictionary<string, XElement> patterns = [];
    private readonly Dictionary<string, int?[]> counts = [];
    private readonly HashSet<(string, int)> restarted = [];

    /// <summary>Reads the text of the document; null if it is too large.</summary>
    /// <exception cref="InvalidDataException">The file is not a Word document.</exception>
    public static string? Read(byte[] bytes) => Read(bytes, wrapped: false);

    private static string? Read(byte[] bytes, bool wrapped)
    {
        using var package = new ZipArchive(new MemoryStream(bytes));
        var (body, numbering, styling) = (Part("document"), Part("numbering"), Part("styles"));
        if (body is null)
            throw new InvalidDataException("The package holds no document.");
        if (body.Length > MaxUnpacked || numbering?.Length > MaxUnpacked / 10 || styling?.Length > MaxUnpacked / 10)
            return null;
        var word = new WordText();
        foreach (var style in Elements(styling, "style"))
            word.styles[Value(style, "styleId") ?? ""] = style;
        foreach (var pattern in Elements(numbering, "abstractNum"))
            word.patterns[Value(pattern, "abstractNumId") ?? ""] = pattern;
        foreach (var list in Elements(numbering, "num"))
            word.lists[Value(list, "numId") ?? ""] = list;
        var text = new StringBuilder();
        var (targets, left) = (new Dictionary<string, string>(), MaxUnpacked);
        if (!wrapped && Entry("word/_rels/document.xml.rels") is { Length: < MaxUnpacked / 10 } relations)
            foreach (var relation in Elements(relations, "Relationship"))
                targets[Value(relation, "Id") ?? ""] = Value(relation, "Target") ?? "";
        foreach (var block in Elements(body, "p", "altChunk"))
        {
            if (block.Name.LocalName == "p")
                Write(block, text.Append(word.NumberBefore(block)));
            else if (targets.TryGetValue(Value(block, "id") ?? "", out var target))
            {
                var chunk = Entry(target is ['/', .. var rooted] ? rooted : $"word/{target}") ?? throw new InvalidDataException("A wrapped part is missing.");
                // An empty part counts against the limit too; otherwise a file could refer to it endlessly.
                if ((left -= Math.Max(chunk.Length, MaxUnpacked / 200)) < 0 || Wrapped(chunk) is not { } page)
                    return null;
                text.Append(page);
            }
            if (text.Append('\n').Length > StatuteFile.Longest)
                return null;
        }
        return text.ToString();

        ZipArchiveEntry? Part(string name) => Entry($"word/{name}.xml");

        ZipArchiveEntry? Entry(string path) =>
            package.Entries.FirstOrDefault(each => each.FullName.Replace('\\', '/').Equals(path, StringComparison.OrdinalIgnoreCase));
    }

    private static string? Wrapped(ZipArchiveEntry chunk)
    {
        var bytes = new byte[chunk.Length];
        using var content = chunk.Open();
        content.ReadExactly(bytes);
        return bytes.AsSpan().StartsWith("PK"u8) ? Read(bytes, wrapped: true)
            : bytes.AsSpan().StartsWith("{\\rtf"u8) ? ""
            : StatuteFile.WithoutTags(EncodedText.Read(WrappedPage.Unwrapped(bytes)) ?? "");
    }

    // Reads one element at a time, because the tree of a long law would be many times its size. Elements that are too deep or too large are rejected before a
    // tree is built.
    private static IEnumerable<XElement> Elements(ZipArchiveEntry? part, params string[] names)
    {
        if (part is null)
            yield break;
        var settings = new XmlReaderSettings
        {
            DtdProcessing = DtdProcessing.Prohibit,
            CloseInput = true,
            MaxCharactersInDocument = MaxUnpacked,
        };
        using (var look = XmlReader.Create(part.Open(), settings))
            for (var (within, depth) = (0, int.MaxValue); look.Read(); )
            {
                if (look.Depth <= depth)
                    (within, depth) = (0, names.Contains(look.LocalName) ? look.Depth : int.MaxValue);
                if (look.Depth > MaxDepth || ++within > MaxInOne)
                    throw new XmlException("Deeper or larger than Word writes.");
            }
        using var xml = XmlReader.Create(part.Open(), settings);
        while (!xml.EOF)
            if (xml.NodeType == XmlNodeType.Element && names.Contains(xml.LocalName))
                yield return (XElement)XNode.ReadFrom(xml);
            else
                xml.Read();
    }

    private static void Write(XElement parent, StringBuilder text)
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
                    Write(element, text);
                    break;
            }
    }

    private string NumberBefore(XElement paragraph)
    {
        var own = Child(paragraph, "pPr");
        var (listId, depth) = (Value(Child(Child(own, "numPr"), "numId")), Value(Child(Child(own, "numPr"), "ilvl")));
        var styleId = Value(Child(own, "pStyle"));
        for (var step = 0; step < 10 && styleId is not null && styles.TryGetValue(styleId, out var style); step++)
        {
            var given = Child(Child(style, "pPr"), "numPr");
            (listId, depth, styleId) = (listId ?? Value(Child(given, "numId")), depth ?? Value(Child(given, "ilvl")), Value(Child(style, "basedOn")));
        }
        var level = Whole(depth) ?? 0;
        if (listId is null || level > 8 || !lists.TryGetValue(listId, out var list) || Value(Child(list, "abstractNumId")) is not { } patternId)
            return "";
        // Lists with the same pattern share one counter, unless a list says that it restarts.
        if (!counts.TryGetValue(patternId, out var count))
            counts[patternId] = count = new int?[9];
        var again = Whole(Value(Child(At(list, "lvlOverride", level), "startOverride")));
        count[level] = again is not null && restarted.Add((listId, level)) ? again : count[level] + 1 ?? Start(level);
        for (var deeper = level + 1; deeper < count.Length; deeper++)
            if (level < (Whole(Value(Child(Level(deeper), "lvlRestart"))) ?? deeper))
                count[deeper] = null;
        if (Value(Child(Level(level), "numFmt")) == "bullet" || Value(Child(Level(level), "lvlText")) is not { Length: <= 40 } label)
            return "";
        for (var each = 0; each <= level; each++)
            label = label.Replace($"%{each + 1}", Written(count[each] ?? Start(each), Value(Child(Level(each), "numFmt"))), StringComparison.Ordinal);
        return $"{label} ";

        XElement? Level(int at) => Child(At(list, "lvlOverride", at), "lvl") ?? At(patterns.GetValueOrDefault(patternId), "lvl", at);

        int Start(int at) => Whole(Value(Child(Level(at), "start"))) ?? 0;
    }

    private static string Written(int number, string? format) =>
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

    private static XElement? At(XElement? parent, string name, int level) =>
        parent?.Elements().Take(30).FirstOrDefault(each => each.Name.LocalName == name && Whole(Value(each, "ilvl")) == level);

    private static string? Value(XElement? element, string name = "val") => element?.Attributes().FirstOrDefault(each => each.Name.LocalName == name)?.Value;

    private static int? Whole(string? text) => ushort.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;
}
