using DocumentFormat.OpenXml.Spreadsheet;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>The few cell styles of our sheets.</summary>
internal static class XlsxStyles
{
    public const int Date = 6,
        Time = 7;

    /// <summary>Text that begins like a formula. It shows as it is, and stays text when somebody edits the cell.</summary>
    public const int Quoted = 8;

    public static int ToStyleIndex(CellLook look) => (int)look;

    public static Stylesheet BuildStylesheet() =>
        new(
            new NumberingFormats(
                new NumberingFormat { NumberFormatId = 164, FormatCode = "yyyy-mm-dd" },
                new NumberingFormat { NumberFormatId = 165, FormatCode = "yyyy-mm-dd hh:mm" }
            ),
            new Fonts(
                Font(11, "FF1C2421"),
                Font(14, "FF1C2421", bold: true),
                Font(10, "FF55605B"),
                Font(11, "FF1C2421", bold: true),
                Font(11, "FFC0392B", bold: true)
            ),
            new Fills(
                new Fill(new PatternFill { PatternType = PatternValues.None }),
                new Fill(new PatternFill { PatternType = PatternValues.Gray125 }),
                BuildSolidFill("FFE8F0ED"),
                BuildSolidFill("FFF8D7D3")
            ),
            new Borders(new Border(), BuildThinBorder()),
            new CellStyleFormats(new CellFormat()),
            // In the order of CellLook, then date, time and quoted text.
            new CellFormats(
                Format(0, 0, 0),
                Format(1, 0, 0),
                Format(2, 0, 0),
                Format(3, 2, 1, wrap: true),
                Format(4, 2, 1, wrap: true),
                Format(0, 3, 1),
                Format(0, 0, 0, number: 164),
                Format(0, 0, 0, number: 165),
                Format(0, 0, 0, quoted: true)
            )
        );

    private static Font Font(double size, string colour, bool bold = false)
    {
        var font = new Font();
        if (bold)
            font.Append(new Bold());
        font.Append(new FontSize { Val = size }, new Color { Rgb = colour }, new FontName { Val = "微软雅黑" });
        return font;
    }

    private static Fill BuildSolidFill(string colour) => new(new PatternFill(new ForegroundColor { Rgb = colour }) { PatternType = PatternValues.Solid });

    private static Border BuildThinBorder()
    {
        Color Line() => new() { Rgb = "FFB9C4BF" };
        return new Border(
            new LeftBorder(Line()) { Style = BorderStyleValues.Thin },
            new RightBorder(Line()) { Style = BorderStyleValues.Thin },
            new TopBorder(Line()) { Style = BorderStyleValues.Thin },
            new BottomBorder(Line()) { Style = BorderStyleValues.Thin }
        );
    }

    private static CellFormat Format(uint font, uint fill, uint border, bool wrap = false, uint number = 0, bool quoted = false)
    {
        var format = new CellFormat
        {
            FontId = font,
            FillId = fill,
            BorderId = border,
            NumberFormatId = number,
            ApplyFont = true,
            ApplyFill = true,
            ApplyBorder = true,
            ApplyNumberFormat = number > 0,
        };
        if (quoted)
            format.QuotePrefix = true;
        if (wrap)
        {
            format.ApplyAlignment = true;
            format.Append(new Alignment { WrapText = true, Vertical = VerticalAlignmentValues.Center });
        }
        return format;
    }
}
