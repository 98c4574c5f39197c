using System.IO.Compression;
using System.Xml;

namespace Qingjian.Cases.PaperChecks.Files;

/// <summary>Reads the text objects of an OFD (GB/T 33190, 7.4 to 7.7 and 11.2) as a stream, so that no XML tree is built from an upload.</summary>
internal static class OfdText
{
    private const long MaxUnpacked = 40L << 20;

    /// <exception cref="InvalidDataException">A part that the document names is missing.</exception>
    /// <exception cref="XmlException">A part is no XML.</exception>
    public static Outcome<string> Read(ZipArchive package)
    {
        if (package.Entries.Where(entry => entry.Name.EndsWith(".xml", StringComparison.OrdinalIgnoreCase)).Sum(entry => (double)entry.Length) > MaxUnpacked)
            return PaperFileText.TooLarge;
        var root = ReadElements(package, "OFD.xml").Where(xml => xml.LocalName == "DocRoot").Select(ReadContent).FirstOrDefault() ?? "";
        var folder = root[..(root.LastIndexOf('/') + 1)];
        var paths = ReadElements(package, root)
            .Where(xml => xml.LocalName == "Page")
            .Select(xml => xml.GetAttribute("BaseLoc"))
            .OfType<string>()
            .Take(PaperFileText.MaxPages + 1)
            .Distinct()
            .ToList();
        if (paths.Count > PaperFileText.MaxPages)
            return PaperFileText.TooLarge;
        List<List<PrintedWords>> pages = [];
        foreach (var path in paths)
        {
            pages.Add([.. ReadWords(package, path.StartsWith('/') ? path : folder + path).Take(PrintedLines.MaxPieces + 1)]);
            if (pages.Sum(page => page.Sum(piece => piece.Text.Length + 1L)) > PrintedLines.MaxPieces)
                return PaperFileText.TooLarge;
        }
        return PrintedLines.JoinPages(pages);
    }

    private static IEnumerable<PrintedWords> ReadWords(ZipArchive package, string path)
    {
        var (box, matrix, size, x, y) = (new double[4], new double[6], 0d, 0d, 0d);
        foreach (var xml in ReadElements(package, path))
            if (xml.LocalName == "TextObject")
                (box, matrix, size) = (
                    ParseNumbers(xml, "Boundary", [0, 0, 0, 0]),
                    ParseNumbers(xml, "CTM", [1, 0, 0, 1, 0, 0]),
                    ParseNumbers(xml, "Size", [4])[0]
                );
            // Slanted text is a watermark or a seal.
            else if (xml.LocalName == "TextCode" && Math.Abs(matrix[1]) < Math.Abs(matrix[0]) / 20)
            {
                (x, y) = (ParseNumbers(xml, "X", [x])[0], ParseNumbers(xml, "Y", [y])[0]);
                var (steps, text) = (xml.GetAttribute("DeltaX"), ReadContent(xml));
                var width = steps is { Length: > 0 } && text.Length > 0 ? SumSteps(steps, text.Length - 1) + Width(text[^1]) : text.Sum(Width);
                var left = box[0] + matrix[4] + x * matrix[0];
                yield return new(text, left, left + width * matrix[0], box[1] + matrix[5] + y * matrix[3], size * Math.Abs(matrix[3]));
            }

        double Width(char character) => char.IsAscii(character) ? size / 2 : size;
    }

    // "g 3 5.6" stands for three steps of 5.6.
    private static double SumSteps(string steps, int count)
    {
        var (words, sum, remaining) = (steps.Split(' ', 3000, StringSplitOptions.RemoveEmptyEntries), 0d, (double)count);
        for (var at = 0; at < words.Length && remaining > 0; at++)
        {
            var repeated = words[at] == "g" && at + 2 < words.Length;
            var times = repeated ? Math.Clamp(ParseNumber(words[at + 1]), 0, remaining) : 1;
            at += repeated ? 2 : 0;
            (sum, remaining) = (sum + times * ParseNumber(words[at]), remaining - times);
        }
        return sum;
    }

    private static IEnumerable<XmlReader> ReadElements(ZipArchive package, string path)
    {
        var name = path.Trim().Replace("./", "", StringComparison.Ordinal).TrimStart('/');
        var part = package.Entries.FirstOrDefault(entry => entry.FullName.Replace('\\', '/').TrimStart('/').Equals(name, StringComparison.OrdinalIgnoreCase));
        var settings = new XmlReaderSettings
        {
            DtdProcessing = DtdProcessing.Prohibit,
            CloseInput = true,
            MaxCharactersInDocument = MaxUnpacked / 4,
        };
        using var xml = XmlReader.Create(part?.Open() ?? throw new InvalidDataException("The OFD lacks a part."), settings);
        while (xml.Read())
            if (xml.Depth > 100)
                throw new XmlException("Deeper than any page is.");
            else if (xml.NodeType == XmlNodeType.Element)
                yield return xml;
    }

    private static string ReadContent(XmlReader xml) => !xml.IsEmptyElement && xml.Read() ? xml.Value : "";

    private static double[] ParseNumbers(XmlReader xml, string name, double[] defaults) =>
        xml.GetAttribute(name)?.Split(' ', 7, StringSplitOptions.RemoveEmptyEntries) is { } words && words.Length == defaults.Length
            ? Array.ConvertAll(words, ParseNumber)
            : defaults;

    private static double ParseNumber(string word) =>
        double.TryParse(word, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number) ? number : 0;
}
