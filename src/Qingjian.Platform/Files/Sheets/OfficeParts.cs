using System.IO.Compression;
using System.Xml;
using System.Xml.Linq;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>The parts of a zipped office file. Some writers name them with capitals or backslashes.</summary>
internal sealed class OfficeParts(Stream content) : IDisposable
{
    public const string WordText = "word/document.xml";
    private const int MaxParts = 1000;

    private readonly ZipArchive zip = new(content, ZipArchiveMode.Read, leaveOpen: true);

    /// <summary>In lower case and with slashes.</summary>
    public IEnumerable<string> Names => zip.Entries.Select(entry => Normalise(entry.FullName));

    /// <summary>The name of the main part of a workbook, in whichever folder it lies; null for another kind of file.</summary>
    public string? Workbook => Names.FirstOrDefault(name => Path.GetFileName(name) is "workbook.xml" or "workbook.bin");

    public ZipArchiveEntry? Find(string name) => zip.Entries.FirstOrDefault(entry => Normalise(entry.FullName) == Normalise(name));

    /// <summary>A small file may unpack to a huge size, so the declared sizes are added up first. No part is inflated beyond its declared size.</summary>
    public Refusal? CheckSize(SheetBudget budget)
    {
        var unpacked = zip.Entries.Sum(part => (double)Math.Max(part.Length, part.CompressedLength));
        if (zip.Entries.Count > MaxParts || unpacked > SheetBudget.MaxUnpacked)
            return Refusal.Of(
                "sheet-too-large",
                $"文件解压后超过{SheetBudget.MaxUnpacked >> 20} MB，或部件多于{MaxParts}个。请删去图片和不需要的工作表，或分成几个文件上传。"
            );
        return unpacked > budget.Most ? SheetBudget.Exceeded : null;
    }

    /// <summary>Null if the file has no such part.</summary>
    public XDocument? Load(string name)
    {
        if (Find(name) is not { } entry)
            return null;
        PlainXml.Validate(XmlReader.Create(entry.Open(), PlainXml.Settings));
        using var xml = XmlReader.Create(entry.Open(), PlainXml.Settings);
        return XDocument.Load(xml);
    }

    public void Dispose() => zip.Dispose();

    private static string Normalise(string name) => name.Replace('\\', '/').TrimStart('/').ToLowerInvariant();
}
