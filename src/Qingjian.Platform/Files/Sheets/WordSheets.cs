using System.Xml.Linq;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Reads the tables of a Word file. The lines right above a table are its title, as they would be on a sheet.</summary>
internal static class WordSheets
{
    public static Outcome<List<SheetTable>> Read(Stream content, SheetBudget budget)
    {
        using var parts = new OfficeParts(content);
        if (parts.CheckSize(budget) is { } tooLarge)
            return tooLarge;
        var root = parts.Load(OfficeParts.WordText)!.Root!;
        var w = root.Name.Namespace;
        var (tables, titles) = (new List<SheetTable>(), new List<string>());
        foreach (var element in root.Descendants())
            if (element.Name == w + "p" && !element.Ancestors(w + "tbl").Any() && ReadText(element) is { Length: > 0 } line)
                titles = line.Length > SheetReader.MaxTitleLength ? [] : [.. titles.TakeLast(SheetReader.MaxTitleLines - 1), line];
            // A table with another inside only lays out the page.
            else if (element.Name == w + "tbl" && !element.Descendants(w + "tbl").Any())
            {
                var table = ReadTable(element, $"表{tables.Count + 1}", titles, budget);
                if (table.Rows.Count > SheetReader.MaxLines)
                    return SheetReader.TooLarge();
                if (table.Rows.Count > titles.Count + 1)
                    tables.Add(table);
                titles = [];
            }
        return tables.Count > 0 ? tables : Refusal.Of("sheet-unreadable", "这个Word文档中没有表格。如表格为图片，请向对方索取Excel文件，或对照填入模板。");
    }

    private static SheetTable ReadTable(XElement table, string name, List<string> titles, SheetBudget budget)
    {
        var w = table.Name.Namespace;
        var rows = titles.Select((title, at) => new SheetRow(at + 1, [SheetText.Read(title)])).ToList();
        var (merged, above, number) = (new List<MergedCells>(), new List<string>(), titles.Count);
        foreach (var line in table.Descendants(w + "tr").Where(line => line.Element(w + "trPr")?.Element(w + "del") is null))
        {
            number++;
            var cells = Enumerable.Repeat("", ReadCount(line.Element(w + "trPr")?.Element(w + "gridBefore"), 0)).ToList();
            foreach (var cell in line.Descendants(w + "tc").TakeWhile(_ => cells.Count < SheetReader.MaxColumns))
            {
                var look = cell.Element(w + "tcPr");
                var across = Math.Max(1, ReadCount(look?.Element(w + "gridSpan"), 1));
                var continues = look?.Element(w + "vMerge") is { } merge && (string?)merge.Attribute(w + "val") != "restart";
                if (across > 1 && number <= SheetReader.TopRows)
                    merged.Add(new(number, cells.Count, Rows: 1, across));
                var text = continues ? above.ElementAtOrDefault(cells.Count) ?? "" : string.Join('\n', cell.Descendants(w + "p").Select(ReadText));
                cells.Add(SheetText.Read(budget.CountText(text)));
                cells.AddRange(Enumerable.Repeat("", Math.Min(across - 1, SheetReader.MaxColumns - cells.Count)));
            }
            budget.CountCells(cells.Count);
            above = cells;
            if (cells.FindLastIndex(cell => cell.Length > 0) is >= 0 and var last)
                rows.Add(new(number, cells[..(last + 1)]));
        }
        return new(name, rows) { Merged = merged };
    }

    private static int ReadCount(XElement? element, int otherwise) =>
        int.TryParse((string?)element?.Attribute(element.Name.Namespace + "val"), out var count) ? Math.Clamp(count, 0, SheetReader.MaxColumns) : otherwise;

    // Deleted and hidden words are left out. A raised figure is an exponent: 10³ is not 103.
    private static string ReadText(XElement paragraph)
    {
        var w = paragraph.Name.Namespace;
        var text = new StringBuilder();
        foreach (
            var run in paragraph.Descendants(w + "r").Where(run => run.Parent!.Name != w + "moveFrom" && !IsOn(run.Element(w + "rPr")?.Element(w + "vanish")))
        )
        {
            var isRaised = (string?)run.Element(w + "rPr")?.Element(w + "vertAlign")?.Attribute(w + "val") == "superscript";
            foreach (var sign in run.Elements().SelectMany(ReadPiece))
                text.Append(isRaised && "0123456789-".IndexOf(sign, StringComparison.Ordinal) is >= 0 and var at ? "⁰¹²³⁴⁵⁶⁷⁸⁹⁻"[at] : sign);
        }
        return text.ToString().Trim();
    }

    private static bool IsOn(XElement? option) => option is not null && (string?)option.Attribute(option.Name.Namespace + "val") is not ("0" or "false");

    private static string ReadPiece(XElement piece) =>
        piece.Name.LocalName switch
        {
            "t" => piece.Value,
            "br" or "cr" => "\n",
            "tab" => " ",
            "noBreakHyphen" => "-",
            _ => "",
        };
}
