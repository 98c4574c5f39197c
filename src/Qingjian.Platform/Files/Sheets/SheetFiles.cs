using System.IO.Compression;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>One table among those that were sent together.</summary>
/// <param name="Name">With its folders, which may name a firm or a day.</param>
/// <param name="Content">Its bytes, or why they are not read.</param>
public sealed record SheetFile(string Name, Outcome<byte[]> Content);

/// <summary>Takes a zip of tables apart, one file at a time.</summary>
public static class SheetFiles
{
    /// <summary>Most bytes of one table.</summary>
    public const int MaxFileBytes = 32 << 20;

    /// <summary>Most files of one import.</summary>
    public const int MaxFiles = 5_000;

    // A table as text packs about 10 to 1.
    private const int Ratio = 100;

    private static readonly string[] Endings = [".xlsx", ".xls", ".xlsm", ".xlsb", ".et", ".docx", ".csv", ".txt", ".htm", ".html"];

    /// <summary>Whether a path is one of the files that operating systems and office programs leave in folders and nobody means to send.</summary>
    public static bool IsJunkFile(string path) =>
        path.Split('/', '\\').Any(part => part is "__MACOSX" or "Thumbs.db" or "desktop.ini" or ['.', not '.', ..] or ['~', '$', ..]);

    /// <summary>The files in a zip of tables; any other file as it is, be it a workbook or a zip of map files. The stream must be able to seek.</summary>
    public static IEnumerable<SheetFile> Unpack(Stream content, string name)
    {
        ArgumentNullException.ThrowIfNull(content);
        using var zip = TryOpenTableZip(content);
        if (zip is null)
        {
            content.Position = 0;
            yield return new(name, ReadBytes(() => content, content.Length));
            yield break;
        }
        var entries = zip.Entries.Where(entry => entry.Name.Length > 0 && !IsJunkFile(entry.FullName)).ToList();
        if (entries.Count > MaxFiles)
            yield return new(name, Refusal.Of("sheet-too-large", $"压缩包中有{entries.Count}个文件，一次最多{MaxFiles}个，请分开压缩。"));
        else if (entries.Sum(entry => (double)entry.Length) > MaxFileBytes + ((double)Ratio * content.Length))
            yield return new(name, SheetBudget.Exceeded);
        else
            foreach (var entry in entries.OrderBy(entry => entry.FullName, StringComparer.Ordinal))
                yield return new(DecodeName(entry), ReadBytes(entry.Open, entry.Length));
    }

    private static ZipArchive? TryOpenTableZip(Stream content)
    {
        if (!SheetKind.IsZip(content))
            return null;
        ZipArchive? zip = null;
        try
        {
            content.Position = 0;
            zip = new ZipArchive(content, ZipArchiveMode.Read, leaveOpen: true, Encoding.Latin1);
            var endings = zip.Entries.Select(entry => Path.GetExtension(entry.Name).ToLowerInvariant()).ToHashSet();
            if (zip.GetEntry("[Content_Types].xml") is null && endings.Overlaps(Endings) && !endings.Overlaps([".shp", ".kml", ".geojson"]))
                return zip;
        }
        // An upload's stream throws ArgumentOutOfRangeException when a zip is shorter than its end record.
        catch (Exception fault) when (fault is InvalidDataException or ArgumentOutOfRangeException)
        { /* the reader of sheets says that the file is broken */
        }
        zip?.Dispose();
        return null;
    }

    // Windows packs names in GBK and macOS in UTF-8, and neither says so. A name that is marked as UTF-8 comes decoded.
    private static string DecodeName(ZipArchiveEntry entry) =>
        (entry.FullName.All(sign => sign <= byte.MaxValue) ? EncodedText.Read(Encoding.Latin1.GetBytes(entry.FullName)) : null) ?? entry.FullName;

    private static Outcome<byte[]> ReadBytes(Func<Stream> open, long length)
    {
        if (length > MaxFileBytes)
            return Refusal.Of("sheet-too-large", $"文件超过{MaxFileBytes >> 20} MB，请分成几个文件。");
        try
        {
            var (bytes, content) = (new byte[length], open());
            content.ReadExactly(bytes);
            return bytes;
        }
        catch (Exception fault) when (fault is InvalidDataException or EndOfStreamException)
        {
            return Refusal.Of("sheet-unreadable", "压缩包中的该文件无法解压，可能设有密码或传输不完整。请解压后再上传。");
        }
    }
}
