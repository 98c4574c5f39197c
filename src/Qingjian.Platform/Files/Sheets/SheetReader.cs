using Qingjian.Platform.Files.Shapes;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Reads tables as people save them: workbooks old and new, csv with any usual separator and encoding, tables of web pages and Word files, map files.
/// What a cell shows is what is read.</summary>
public static class SheetReader
{
    /// <summary>Most rows of one table.</summary>
    public const int MaxRows = 50_000;

    // Most lines of one table: the rows plus the titles and headings above them.
    internal const int MaxLines = MaxRows + 50;

    // The rows in which titles and headings are looked for.
    internal const int TopRows = 20;

    // In characters. A longer paragraph above a table is the text of a notice, and no title.
    internal const int MaxTitleLength = 60;

    /// <summary>Most lines above a table in a Word file or a web page that are read with it, such as its title, the firm and the day.</summary>
    internal const int MaxTitleLines = 4;

    /// <summary>Most columns of one table; others are left out.</summary>
    public const int MaxColumns = 200;

    /// <summary>Most characters of one cell. Office programs keep 32,767, but a map program writes a whole border into one.</summary>
    internal const int LongestCell = 1_000_000;
    private const long MaxText = 60L << 20;

    /// <summary>The rows of the first visible sheet that holds any.</summary>
    public static Outcome<IReadOnlyList<SheetRow>> Read(Stream content) => ReadAll(content).Try(out var tables, out var why) ? tables[0].Rows : why;

    /// <summary>All tables of the file, in order, at least one; refused when there is none, when it is too large, or when it is something else. The stream
    /// must be able to seek.</summary>
    public static Outcome<List<SheetTable>> ReadAll(Stream content)
    {
        ArgumentNullException.ThrowIfNull(content);
        if (content.Length == 0)
            return Empty();
        try
        {
            if (GeoSheets.IsMap(content))
                return GeoSheets.ToTables(ShapeReader.ReadAllowingMetres(ReadAllBytes(content)));
            if (SheetKind.CheckIsTable(content) is { } kindRefusal)
                return kindRefusal;
            var budget = new SheetBudget(content.Length);
            var read =
                SheetKind.IsWordFile(content) ? WordSheets.Read(content, budget)
                : SheetKind.IsBook(content) ? BookSheets.Read(content, budget)
                : ReadText(content, budget);
            if (!read.Try(out var tables, out var why))
                return why;
            return tables.Count > 0 ? tables : Refusal.Of("sheet-empty", "文件中没有填写内容的工作表，请下载模板填写后再上传。");
        }
        catch (SheetBudget.SpentException)
        {
            return SheetBudget.Exceeded;
        }
        catch (SheetBudget.CellTooLongException)
        {
            return CellTooLong("文件中");
        }
        // The libraries may throw any kind of exception for a broken file: a cell outside any row gives a null reference.
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return Refusal.Of(
                "sheet-unreadable",
                "文件不是可以读取的 xlsx、xls 或 csv 表格，可能传输不完整。请用 Excel 或 WPS 打开另存为 xlsx 后再上传；Word 的 doc 文件请另存为 docx。"
            );
        }
    }

    private static Outcome<List<SheetTable>> ReadText(Stream content, SheetBudget budget)
    {
        if (content.Length > MaxText)
            return TooLarge();
        var bytes = ReadAllBytes(content);
        if (EncodedText.Read(bytes) is not { } text || text.Contains('\0', StringComparison.Ordinal))
            return Refusal.Of("sheet-unreadable", "文件的文字编码无法识别，可能混用了几种编码，或不是表格。请用Excel或WPS打开，改正乱码，另存为xlsx后再上传。");
        if (text.AsSpan().TrimStart() is ['<', ..])
        {
            if (ShapeReader.IsXmlMap(text))
                return GeoSheets.ToTables(ShapeReader.ReadAllowingMetres(bytes));
            if (PageSheets.Read(text, budget) is { Count: > 0 } tables)
                return tables;
            if (text.Contains("<html", StringComparison.OrdinalIgnoreCase))
                return Refusal.Of("sheet-unreadable", "该文件是网页，其中没有表格。请用Excel或WPS另存为xlsx后再上传。");
            if (text.AsSpan().TrimStart().StartsWith("<?xml", StringComparison.Ordinal))
                return Refusal.Of("sheet-unreadable", "该文件是XML，其中没有可读取的表格。请用Excel或WPS打开，另存为xlsx后再上传。");
        }
        if (text.AsSpan().TrimStart() is ['{', ..])
            return GeoSheets.ToTables(ShapeReader.ReadAllowingMetres(bytes));
        if (!CsvRows.Read(text, MaxLines).Try(out var rows, out var why))
            return why;
        if (rows.Count == 0)
            return Empty();
        return rows.Count > MaxLines ? TooLarge() : new List<SheetTable> { new("", rows) };
    }

    private static byte[] ReadAllBytes(Stream content)
    {
        var bytes = new byte[content.Length];
        content.Position = 0;
        content.ReadExactly(bytes);
        return bytes;
    }

    private static Refusal Empty() => Refusal.Of("sheet-empty", "文件是空的，请下载模板填写后再上传。");

    internal static Refusal CellTooLong(string where) =>
        Refusal.Of("sheet-too-large", $"{where}有单元格超过{LongestCell / 10_000}万个字符。请检查引号是否成对；较长的边界请改用地图文件上传。");

    internal static Refusal TooLarge() => Refusal.Of("sheet-too-large", $"表格过大：一次最多{MaxRows}行。请分成几个文件上传。");
}
