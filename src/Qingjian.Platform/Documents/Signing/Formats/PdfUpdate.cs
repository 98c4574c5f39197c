using System.IO.Compression;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;
using UglyToad.PdfPig.Writer;

namespace Qingjian.Platform.Documents.Signing.Formats;

/// <summary>Appends objects to a PDF that has a plain cross-reference table, as those of LibreOffice have. Saving the file anew would replace the
/// metadata that make it PDF/A.</summary>
internal sealed class PdfUpdate
{
    private readonly byte[] original;
    private readonly string trailer;
    private readonly SortedDictionary<long, byte[]> objects = [];
    private long size;

    public PdfUpdate(byte[] pdf)
    {
        var start = pdf.AsSpan().LastIndexOf("trailer"u8);
        (original, trailer) = (pdf, start >= 0 ? Encoding.Latin1.GetString(pdf.AsSpan(start)) : throw new InvalidDataException("The PDF has no trailer."));
        size = ReadTrailerNumber("/Size");
    }

    public long Root => ReadTrailerNumber("/Root");

    public static IndirectReferenceToken Reference(long number) => new(new IndirectReference(number, 0));

    /// <summary>Adds an object that is written in the syntax of PDF, and returns its number.</summary>
    public long Add(string text)
    {
        objects[size] = Encoding.Latin1.GetBytes(text);
        return size++;
    }

    public long AddStream(string entries, byte[] content)
    {
        using var packed = new MemoryStream();
        using (var packer = new ZLibStream(packed, CompressionLevel.Optimal, leaveOpen: true))
            packer.Write(content);
        return Add($"<<{entries}/Filter/FlateDecode/Length {packed.Length}>>\nstream\n{Encoding.Latin1.GetString(packed.ToArray())}\nendstream");
    }

    public void Replace(long number, DictionaryToken dictionary)
    {
        using var written = new MemoryStream();
        new TokenWriter().WriteToken(dictionary, written);
        objects[number] = written.ToArray();
    }

    public byte[] ToArray()
    {
        using var file = new MemoryStream();
        file.Write([.. original, .. "\n"u8]);
        var table = "xref\n0 1\n0000000000 65535 f \n";
        foreach (var (number, content) in objects)
        {
            table += $"{number} 1\n{file.Length:D10} 00000 n \n";
            file.Write([.. Encoding.ASCII.GetBytes($"{number} 0 obj\n"), .. content, .. "\nendobj\n"u8]);
        }
        var keptEntries = string.Concat(Regex.Matches(trailer, @"/(Root|Info)\s+\d+\s+\d+\s+R|/ID\s*\[[^\]]*\]").Select(entry => entry.Value));
        file.Write(
            Encoding.Latin1.GetBytes($"{table}trailer\n<</Size {size}{keptEntries}/Prev {ReadTrailerNumber("startxref")}>>\nstartxref\n{file.Length}\n%%EOF\n")
        );
        return file.ToArray();
    }

    private long ReadTrailerNumber(string key) => long.Parse(Regex.Match(trailer, key + @"\s+(\d+)").Groups[1].Value, CultureInfo.InvariantCulture);
}
