using CsvHelper;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Reads the rows of a CSV text. CsvHelper finds the separator: a comma, tab, semicolon or vertical bar.</summary>
internal static class CsvRows
{
    // The longest cell takes 3 MB in Chinese.
    private const int MaxBytesInRow = 4 << 20;

    /// <summary>Returns the rows that are not empty, at most one more than <paramref name="max"/>. An open quotation mark, an overlong cell and an
    /// overlong row are refused.</summary>
    public static Outcome<List<SheetRow>> Read(string text, int max)
    {
        Refusal? openQuote = null;
        var options = new CsvReaderOptions
        {
            HasHeader = false,
            TrackLineNumbers = true,
            MaxRecordSize = MaxBytesInRow,
            OnMalformedRecord = record => openQuote = RefuseOpenQuote(record),
        };
        using var csv = CsvReader.Create(new StringReader(text + "\n"), options);
        List<SheetRow> rows = [];
        try
        {
            while (rows.Count <= max && csv.Read())
            {
                if (openQuote is not null)
                    return openQuote;
                var cells = Enumerable.Range(0, Math.Min(csv.FieldCount, SheetReader.MaxColumns)).Select(csv.GetString).ToList();
                if (cells.Exists(cell => cell.Length > SheetReader.LongestCell))
                    return SheetReader.CellTooLong($"第{csv.LineNumber}行");
                if (new SheetRow((int)csv.LineNumber, cells.ConvertAll(SheetText.Read)) is { IsEmpty: false } row)
                    rows.Add(row);
            }
            return rows;
        }
        catch (CsvFormatException fault)
        {
            return Refusal.Of("sheet-too-large", $"第{fault.LineNumber}行超过{MaxBytesInRow >> 20} MB。请检查引号是否成对；较长的边界请改用地图文件上传。");
        }
    }

    // A stray quotation mark, as in ="012", does no harm. One that is left open takes the next lines into its cell, up to another mark or to the end.
    // Only a record's first fault is reported, so the second case is known by the line break that Read appends.
    private static Refusal? RefuseOpenQuote(CsvMalformedRecord record) =>
        (record.Reason == CsvMalformedReason.TextAfterClosingQuote && record.RawRecord.AsSpan().ContainsAny('\r', '\n')) || record.RawRecord.EndsWith('\n')
            ? Refusal.Of("sheet-quotation", $"第{record.LineNumber}行的引号没有成对，后续内容无法正确读取。请用Excel或WPS打开，另存为xlsx后再上传。")
            : null;
}
