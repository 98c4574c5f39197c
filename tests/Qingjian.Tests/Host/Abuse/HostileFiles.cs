using System.Buffers.Binary;
using System.IO.Compression;
using System.Security;
using Qingjian.Tests.Platform.Files;
using static Qingjian.Tests.Host.Abuse.Packages;

namespace Qingjian.Tests.Host.Abuse;

internal sealed record HostileFile(string Kind, string Name, byte[] Bytes)
{
    public override string ToString() => $"{Kind} {Uri.EscapeDataString(Name[..Math.Min(40, Name.Length)])}";
}

/// <summary>Files that nobody should send, the same in every run. Every path within them leads to a folder of the test.</summary>
/// <param name="headings">Headings of a list that the program imports, so that tables get as far as their rows.</param>
/// <param name="docx">A template that the program accepts.</param>
/// <param name="marker">A file of the test that no upload may bring to light.</param>
internal sealed class HostileFiles(IReadOnlyList<string> headings, byte[] docx, string marker)
{
    /// <summary>In the name of whatever tries to leave the store.</summary>
    public const string Escaped = "escaped";

    private const string Script = "<script>document.title='ran'</script>";
    private const string Document = "word/document.xml";
    private readonly Random random = new(18);
    private readonly byte[] png = SomeMedia.Named("photo.png");
    private readonly byte[] jpeg = SomeMedia.Upright(64);

    private string Head => Row(1, headings);
    private string HeadLine => string.Join(',', headings) + "\n";
    private byte[] Xlsx => Book(Head + Row(2, "甲公司"));

    public List<HostileFile> All() =>
        [
            .. Of("bomb", Bombs()),
            .. Of("nested", Nested()),
            .. Of("pixels", Pixels()),
            .. Of("two types", TwoTypes()),
            .. Of("name", Names()),
            .. Of("DTD", Dtds()),
            .. Of("formula", Formulas()),
            .. Of("extent", Extents()),
            .. Of("wrong type", WrongTypes()),
            .. Of("cut", Cuts()),
        ];

    private static IEnumerable<HostileFile> Of(string kind, IEnumerable<(string Name, byte[] Bytes)> files) =>
        files.Select((file, at) => new HostileFile($"{kind} {at + 1}", file.Name, file.Bytes));

    private IEnumerable<(string, byte[])> Bombs()
    {
        var blanks = new byte[130 << 20];
        blanks.AsSpan().Fill((byte)' ');
        var (huge, strings) = (With(Xlsx, Sheet, blanks), Book(Head, Times("<si><t>a</t></si>", 2_000_000)));
        var word = With(docx, Document, blanks[..(20 << 20)]);
        var text = new string('长', 30_000);
        yield return ("blanks.xlsx", huge);
        yield return ("strings.xlsx", strings);
        yield return ("blanks.docx", word);
        yield return ("says-little.xlsx", Claiming(huge, 2000));
        yield return ("says-little.docx", Claiming(word, 2000));
        yield return ("says-much.xlsx", Claiming(Xlsx, uint.MaxValue - 1));
        yield return ("one-text.xlsx", Book(Head, $"<si><t>{new string('a', 30 << 20)}</t></si>"));
        yield return ("same-text.xlsx", Book(Head + Times($"<row>{Times("<c t=\"s\"><v>0</v></c>", 20)}</row>", 2000), $"<si><t>\u200B{text}</t></si>"));
        yield return ("merged.xlsx", Book(Head + Row(2, text) + Each(9000, at => Row(at + 2, "", "a")), below: Merged("A2:A9002")));
        yield return ("format.xlsx", Book(Head + Times("<row><c s=\"1\"><v>45000</v></c></row>", 2000), format: "yyyy" + new string('[', 50_000)));
        yield return ("parts.xlsx", Zip(Parts(Xlsx).Concat(Enumerable.Range(0, 3000).Select(at => KeyValuePair.Create($"{at}", new byte[1])))));
        yield return ("reopened.xls", Utf8($"<html><p>{Each(150, at => $"<b id={at}>")}{Times("<p>a", 40_000)}"));
        yield return (
            "rowspan.xls",
            Utf8($"<table><tr>{Each(headings.Count, at => $"<td>{headings[at - 1]}")}<tr><td rowspan=50000>{text}{Times("<tr><td>a", 20_000)}")
        );
        yield return ("features.geojson", Utf8($"{{\"features\":[{Times("{\"geometry\":null},", 60_000)}{{}}]}}"));
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal))
            gzip.Write(blanks.AsSpan(0, 20 << 20));
        yield return ("packed.csv", packed.ToArray());
    }

    private static string Merged(params string[] ranges) =>
        $"<mergeCells>{string.Concat(ranges.Select(range => $"<mergeCell ref=\"{range}\"/>"))}</mergeCells>";

    // Every entry of the central directory claims this size.
    private static byte[] Claiming(byte[] zip, uint size)
    {
        var bytes = zip.ToArray();
        for (var at = 0; bytes.AsSpan(at).IndexOf("PK\x01\x02"u8) is var next and >= 0; at += next + 4)
            BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(at + next + 24), size);
        return bytes;
    }

    private IEnumerable<(string, byte[])> Nested()
    {
        var inner = Xlsx;
        for (var depth = 1; depth <= 4; depth++)
        {
            inner = Zip(Enumerable.Range(0, 4).Select(at => KeyValuePair.Create($"{at}.zip", inner)));
            yield return ($"deep{depth}.zip", inner);
            yield return ($"deep{depth}.xlsx", With(Xlsx, depth % 2 == 0 ? Sheet : "xl/embeddings/a.zip", inner));
            yield return ($"deep{depth}.docx", With(docx, depth % 2 == 0 ? Document : "word/embeddings/a.zip", inner));
        }
        var elements = Times("<a>", 100_000) + Times("</a>", 100_000);
        yield return ("elements.xlsx", Book(Head + elements));
        yield return ("elements-in-strings.xlsx", Book(Head, $"<si>{elements}</si>"));
        yield return ("elements.docx", With(docx, Document, Utf8(elements)));
        yield return ("elements.xls", Utf8(XmlBook(elements)));
        yield return ("tables.xls", Utf8(Times("<table><tr><td>", 20_000)));
        yield return ("arrays.geojson", Utf8($"{{\"features\":{Times("[", 100_000)}"));
    }

    private IEnumerable<(string, byte[])> Pixels()
    {
        (uint Width, uint Height)[] sizes =
        [
            (0, 0),
            (1, 1),
            (1, 65_000),
            (65_000, 1),
            (14_000, 14_000),
            (39_000, 5000),
            (65_535, 65_535),
            (int.MaxValue, 2),
            (uint.MaxValue, uint.MaxValue),
        ];
        foreach (var (width, height) in sizes)
        {
            var (one, other) = (png.ToArray(), jpeg.ToArray());
            BinaryPrimitives.WriteUInt32BigEndian(one.AsSpan(16), width);
            BinaryPrimitives.WriteUInt32BigEndian(one.AsSpan(20), height);
            BinaryPrimitives.WriteUInt32BigEndian(one.AsSpan(29), Crc(one.AsSpan(12, 17)));
            yield return ($"{width}x{height}.png", one);
            var frame = other.AsSpan().IndexOf((ReadOnlySpan<byte>)[0xFF, 0xC0, 0x00, 0x11]);
            BinaryPrimitives.WriteUInt16BigEndian(other.AsSpan(frame + 5), (ushort)height);
            BinaryPrimitives.WriteUInt16BigEndian(other.AsSpan(frame + 7), (ushort)width);
            yield return ($"{width}x{height}.jpg", other);
        }
    }

    private static uint Crc(ReadOnlySpan<byte> bytes)
    {
        var crc = uint.MaxValue;
        foreach (var each in bytes)
        {
            crc ^= each;
            for (var bit = 0; bit < 8; bit++)
                crc = (crc >> 1) ^ ((crc & 1) * 0xEDB88320);
        }
        return ~crc;
    }

    private IEnumerable<(string, byte[])> TwoTypes() =>
        from first in new (string Ending, byte[] Bytes)[] { ("png", png), ("jpg", jpeg), ("pdf", Utf8("%PDF-1.7\n")), ("mp4", SomeMedia.Named("h264.mp4")) }
        from second in new (string Ending, byte[] Bytes)[] { ("html", Utf8($"<html>{Script}")), ("svg", Utf8(Svg)), ("xlsx", Xlsx) }
        from ending in new[] { first.Ending, second.Ending }
        select ($"both.{ending}", (byte[])[.. first.Bytes, .. second.Bytes]);

    private static string Svg => $"<svg xmlns=\"http://www.w3.org/2000/svg\">{Script}</svg>";

    private IEnumerable<(string, byte[])> Names()
    {
        string[] names =
        [
            $"../{Escaped}",
            $"..\\{Escaped}",
            $"a/../../{Escaped}",
            $"..%2F{Escaped}",
            Path.Combine(Path.GetDirectoryName(marker)!, Escaped),
            $"{Escaped}.html\0",
            $"{Escaped}\r\nX-{Escaped}: 1",
            $"{Escaped}\u202Elmth",
            Escaped + Times("𠮷", 300),
        ];
        foreach (var name in names)
        {
            yield return ($"{name}.png", png);
            yield return ($"{name}.xlsx", With(Xlsx, name, [1]));
            yield return ($"{name}.docx", docx);
        }
    }

    private IEnumerable<(string, byte[])> Dtds()
    {
        var address = new Uri(marker).AbsoluteUri;
        string[] types =
        [
            $"<!DOCTYPE a [<!ENTITY x SYSTEM \"{address}\">]>",
            $"<!DOCTYPE a SYSTEM \"{address}\">",
            $"<!DOCTYPE a [<!ENTITY % p SYSTEM \"{address}\">%p;]>",
            $"<!DOCTYPE a [<!ENTITY e0 \"a\">{Each(9, at => $"<!ENTITY e{at} \"{Times($"&e{at - 1};", 10)}\">")}<!ENTITY x \"&e9;\">]>",
        ];
        foreach (var type in types)
        {
            var shared = Book(Head + "<row><c t=\"s\"><v>0</v></c></row>", "<si><t>&x;</t></si>");
            yield return ("strings.xlsx", With(shared, "xl/sharedStrings.xml", [.. Utf8(type), .. Parts(shared)["xl/sharedStrings.xml"]]));
            var inline = Book(Head + "<row><c t=\"inlineStr\"><is><t>&x;</t></is></c></row>");
            yield return ("sheet.xlsx", With(inline, Sheet, [.. Utf8(type), .. Parts(inline)[Sheet]]));
            yield return ("document.docx", With(docx, Document, Utf8($"{type}<a>&x;</a>")));
            yield return ("book.xls", Utf8($"<?xml version=\"1.0\"?>{type}{XmlBook("<Worksheet><Row><Cell><Data>&x;</Data></Cell></Row></Worksheet>")}"));
            yield return ("page.xls", Utf8($"{type}<table><tr><td>&x;<tr><td>&x;</table>"));
        }
    }

    private IEnumerable<(string, byte[])> Formulas()
    {
        foreach (var formula in new[] { "=1+1", "+A1", "-2+3", "@SUM(A1:A2)", "\t=A1", "＝A1", "=HYPERLINK(\"#A1\",\"a\")", " =A2" })
        {
            yield return (
                "formula.csv",
                Utf8(HeadLine + string.Join(',', headings.Select(_ => $"\"{formula.Replace("\"", "\"\"", StringComparison.Ordinal)}\"")))
            );
            yield return ("formula.xlsx", Book($"{Head}{Row(2, formula)}<row r=\"3\"><c r=\"A3\"><f>{SecurityElement.Escape(formula)}</f></c></row>"));
        }
    }

    private IEnumerable<(string, byte[])> Extents()
    {
        foreach (var (column, row) in new[] { ("XFD", "1048576"), ("BDWGN", "2"), ("ZZZZZZ", "2"), ("A", "2147483647"), ("A", "-1"), ("A", "0") })
            yield return ($"{column}{row}.xlsx", Book($"{Head}<row r=\"{row}\"><c r=\"{column}{row}\"><v>1</v></c></row>"));
        yield return ("million.xlsx", Book($"{Head}<row>{Times("<c/>", 1_000_000)}</row>"));
        yield return ("no-row.xlsx", Book("<c r=\"A1\"><v>1</v></c>" + Head));
        yield return (
            "merged.xlsx",
            Book(Row(1, Enumerable.Repeat("a", 200)) + Each(5000, at => Row(at + 1, "a")), below: Merged([.. Enumerable.Range(0, 182).Select(Tall)]))
        );
        yield return ("million.csv", Utf8(HeadLine + Times("a,", 1_000_000)));
        yield return ("lines.csv", Utf8(HeadLine + Times("a\n", 1_000_000)));
        yield return ("one-cell.csv", Utf8(HeadLine + new string('a', 1_000_000)));
        yield return ("million.xls", Utf8($"<table><tr><td>a<tr>{Times("<td>", 300_000)}"));
        yield return ("colspan.xls", Utf8(Times($"<table>{Times("<tr><td colspan=999>a", 20_000)}</table>", 4)));
        yield return (
            "index.xls",
            Utf8(XmlBook("<Worksheet><Row ss:Index=\"2147483647\"><Cell ss:Index=\"1000000\"><Data>a</Data></Cell></Row><Row/></Worksheet>"))
        );

        static string Tall(int at) => string.Join(':', "1 1048576".Split(' ').Select(row => $"{(char)('A' + (at / 26))}{(char)('A' + (at % 26))}{row}"));
    }

    private IEnumerable<(string, byte[])> WrongTypes()
    {
        var noise = new byte[3000];
        random.NextBytes(noise);
        byte[][] contents =
        [
            Utf8($"<html>{Script}"),
            Utf8(Svg),
            [],
            [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1, .. noise],
            [.. "MZ\0\0"u8, .. noise],
            Utf8("%PDF-1.7\n"),
        ];
        return contents.SelectMany(content => "png xlsx docx txt html".Split(' ').Select(ending => ($"other.{ending}", content)));
    }

    private IEnumerable<(string, byte[])> Cuts()
    {
        (string, byte[])[] whole =
        [
            ("a.xlsx", Xlsx),
            ("a.docx", docx),
            ("a.png", png),
            ("a.jpg", jpeg),
            .. "h264.mp4 photo.heic photo.webp".Split(' ').Select(name => (name, SomeMedia.Named(name))),
        ];
        foreach (var (name, bytes) in whole)
        foreach (var length in new[] { 12, random.Next(13, bytes.Length - 1), bytes.Length - 1 })
            yield return (name, bytes[..length]);
    }
}
