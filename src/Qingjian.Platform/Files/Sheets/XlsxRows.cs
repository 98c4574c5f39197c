using System.Xml;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Writes the rows of a worksheet as XML text. The Open XML SDK makes several objects for each cell, and an export has millions of cells.</summary>
/// <param name="xml">A writer positioned inside <c>x:sheetData</c>.</param>
internal sealed class XlsxRows(XmlWriter xml)
{
    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;
    private static readonly DateTime DayZero = new(1899, 12, 30);

    private readonly StringBuilder line = new();
    private readonly List<string> columnLetters = [];
    private char[] buffer = [];

    /// <summary>The number of rows written so far.</summary>
    public int Count { get; private set; }

    public void Write(IReadOnlyList<SheetCell> cells)
    {
        var row = (++Count).ToString(Invariant);
        while (columnLetters.Count < cells.Count)
            columnLetters.Add(XlsxBook.ToColumnLetters(columnLetters.Count));
        line.Clear().Append("<x:row r=\"").Append(row);
        // Office programs do not fit the height of a row to a merged cell.
        line.Append(cells is [{ Look: CellLook.Title }] ? "\" ht=\"28\" customHeight=\"1\">" : "\">");
        for (var at = 0; at < cells.Count; at++)
        {
            var (value, look) = cells[at];
            if (value is null && look == CellLook.Plain)
                continue;
            var (number, style) = ToNumberAndStyle(value, look);
            line.Append("<x:c r=\"").Append(columnLetters[at]).Append(row).Append("\" s=\"").Append(style);
            if (number is not null)
                line.Append("\"><x:v>").Append(number).Append("</x:v></x:c>");
            else
                line.Append("\" t=\"inlineStr\"><x:is><x:t xml:space=\"preserve\">").Append(Escape(FormatText(value))).Append("</x:t></x:is></x:c>");
        }
        line.Append("</x:row>");
        if (buffer.Length < line.Length)
            buffer = new char[2 * line.Length];
        line.CopyTo(0, buffer, line.Length);
        xml.WriteRaw(buffer, 0, line.Length);
    }

    private static string FormatText(object? value) => value is bool yes ? (yes ? "是" : "否") : SheetText.ToCellText(Convert.ToString(value, Invariant) ?? "");

    private static string Escape(string text) => text.AsSpan().ContainsAny('&', '<', '>') ? System.Security.SecurityElement.Escape(text) : text;

    private static (string? Number, int Style) ToNumberAndStyle(object? value, CellLook look)
    {
        var plain = XlsxStyles.ToStyleIndex(look);
        return value switch
        {
            string text => (null, look == CellLook.Plain && SheetText.StartsLikeFormula(text) ? XlsxStyles.Quoted : plain),
            int or long or short or decimal => (Convert.ToString(value, Invariant), plain),
            double d when double.IsFinite(d) => (d.ToString("R", Invariant), plain),
            DateOnly day => (ToSerialDate(day.ToDateTime(TimeOnly.MinValue)), look == CellLook.Plain ? XlsxStyles.Date : plain),
            DateTimeOffset at => (ToSerialDate(at.ToOffset(BeijingTime.Offset).DateTime), look == CellLook.Plain ? XlsxStyles.Time : plain),
            _ => (null, plain),
        };
    }

    // Spreadsheets round to seconds, which would move the last instant of a day to the next.
    private static string ToSerialDate(DateTime clock) =>
        (clock.AddTicks(-(clock.Ticks % TimeSpan.TicksPerSecond)) - DayZero).TotalDays.RoundTo(9).ToString("R", Invariant);
}
