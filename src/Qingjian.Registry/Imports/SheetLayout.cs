using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Imports;

/// <summary>How one sheet is read.</summary>
/// <param name="Table">The sheet.</param>
/// <param name="Head">Its headings as one row, with the number of the lowest.</param>
/// <param name="Headings">What each stands for.</param>
internal sealed partial record SheetLayout(SheetTable Table, SheetRow Head, IReadOnlyList<Heading> Headings)
{
    public string Digest { get; } = ImportLayout.DigestOf(Head);

    /// <summary>Number of the highest row of headings.</summary>
    public int Top { get; } = HeadingLevels.FindRowsEndingAt(Table.Rows, Table.Rows.TakeWhile(row => row.Number < Head.Number).Count())[0].Number;

    /// <summary>A person has confirmed this reading, now or for an earlier sheet with the same headings.</summary>
    public bool IsConfirmed { get; init; }

    /// <summary>What holds for all rows and stands in no column, by the title of the template's column.</summary>
    public IReadOnlyDictionary<string, string> Facts { get; init; } = new Dictionary<string, string>();

    /// <summary>For an export: the further tables on the sheet.</summary>
    public IReadOnlyList<FurtherTable> Parts { get; init; } = [];

    public string FileName { get; init; } = "";

    /// <summary>The texts that describe the rows, the nearest first, each with the Chinese for where it stands.</summary>
    public IEnumerable<(string Place, string Text)> ListTitles(FurtherTable? part) =>
        [
            ("表格标题", string.Join(' ', (part?.Lines ?? []).SelectMany(row => row.Cells))),
            ("表格标题", string.Join(' ', Table.Rows.TakeWhile(row => row.Number < Head.Number).SelectMany(row => row.Cells))),
            ("工作表名称", Table.Name),
            ("文件名", FileName),
        ];

    /// <summary>The columns that are neither assigned nor read as the unit of another.</summary>
    public IEnumerable<Heading> ListUnread(IReadOnlyList<TemplateColumn> columns) =>
        Headings.Where(heading => heading.Column is null).ExceptBy(UnitColumns.FindByFigure(this, columns).Values, heading => heading.At);

    /// <summary>The titles of the template's columns that a heading fills besides its own.</summary>
    public static IEnumerable<string> ListAlsoFilled(Heading heading, SheetSeries series) =>
        heading.Column == PlaceCells.Longitude && PlaceCells.IsPairHeading(heading.Title)
            ? [PlaceCells.Latitude]
            : series.FindSaid(heading.At)?.Values.Keys ?? [];

    public IEnumerable<SheetRow> Above => Table.Rows.TakeWhile(row => row.Number < Top);

    public IEnumerable<SheetRow> Below => Table.Rows.Where(row => row.Number > Head.Number);

    /// <summary>What 单位：万元 above the headings says; empty where nothing does.</summary>
    public string UnitAbove =>
        Table
            .Rows.TakeWhile(row => row.Number < Head.Number)
            .SelectMany(row => row.Cells)
            .Select(cell => Imports.Headings.Normalise(cell).TrimEnd('）').Replace("人民币", "", StringComparison.Ordinal))
            .Where(cell => cell.Contains("单位", StringComparison.Ordinal))
            .Select(cell => Amounts.ExtractUnit(cell + "）"))
            .FirstOrDefault(unit => unit.Length > 0)
        ?? "";

    /// <summary>Labels in the lines above a table with their values, which follow a colon or stand in the next cell.</summary>
    public static IEnumerable<(string Label, string Value)> ReadLabelledValues(IEnumerable<SheetRow> lines) =>
        lines.SelectMany(row =>
        {
            var cells = row.Cells.Where(cell => cell.Length > 0).ToList();
            return cells.SelectMany(
                (cell, at) =>
                {
                    var next = cells.ElementAtOrDefault(at + 1) is { } beside && !Fact().IsMatch(beside) ? beside : "";
                    var facts = Fact().Matches(cell.Length > LongestFact ? "" : cell);
                    return facts.Count == 0
                        ? [(Imports.Headings.Normalise(cell), next)]
                        : facts.Select(fact => (fact.Groups["label"].Value, fact.Groups["value"].Value.Trim() is { Length: > 0 } value ? value : next));
                }
            );
        });

    /// <summary>Builds a function that says why a row below the headings is not a data row, in the words shown to the sender; it returns null for a data
    /// row.</summary>
    public Func<SheetRow, string?> BuildNonDataCheck(IReadOnlyList<TemplateColumn> columns)
    {
        var readHeadings = Headings.Where(heading => heading.Column is not null).ToList();
        var required = readHeadings.FindAll(heading => columns.Any(column => column.Title == heading.Column && column.Required));
        var headingRows = Table.Rows.Where(row => row.Number >= Top && row.Number <= Head.Number && row.Cells.Count(cell => cell.Length > 0) > 1).ToList();
        var furtherTableLines = Parts.SelectMany(part => part.Lines).Select(line => line.Number).ToHashSet();
        var series = new SheetSeries(Headings, columns);
        return row =>
        {
            if (series.FindLabel(row) is { } label)
                return $"“{label}”";
            if (ReadCaption(row, columns) is not null)
                return "分类标题";
            if (furtherTableLines.Contains(row.Number))
                return "下一张表的标题或表头";
            // Printed lists repeat their headings on each page.
            if (
                (Headings.Count > 1 && Headings.All(h => Imports.Headings.Normalise(row.Cell(h.At)) == h.Title))
                || headingRows.Exists(one => one.Cells.SequenceEqual(row.Cells))
            )
                return "重复的表头";
            if (
                Foot().Match(row.Cells.First(cell => cell.Length > 0)) is { Success: true } foot
                && (IsMostlyEmpty(required, row, foot.Value) || (required.Count == 1 && IsMostlyEmpty(readHeadings, row, foot.Value)))
            )
                return $"“{foot.Value}”";
            return ClosingLine.Detect(row.Cells) is { } closing ? $"“{closing}”" : null;
        };
    }

    /// <summary>What a caption between the rows, such as 二、大气环境重点排污单位, says of the rows below it; null for any other row. A numbered caption that is
    /// not understood ends what the one before it said.</summary>
    public Dictionary<string, string>? ReadCaption(SheetRow row, IReadOnlyList<TemplateColumn> columns)
    {
        if (columns.All(column => column.ReadTitle is null) || row.Cells.Where(cell => cell.Length > 0).Distinct().ToList() is not [var text])
            return null;
        var absent = columns.Where(column => column.ReadTitle is not null && Headings.All(heading => heading.Column != column.Title)).ToList();
        var said = absent.Where(column => column.ReadTitle!(text) is not null).ToDictionary(column => column.Title, column => column.ReadTitle!(text)!);
        if (NumberedCaption().IsMatch(text))
            foreach (var column in absent.Where(column => column.Ticked.Count > 0))
                said.TryAdd(column.Title, "");
        return said.Count > 0 && !Foot().IsMatch(text) ? said : null;
    }

    [GeneratedRegex("^([一二三四五六七八九十]+[、.．]|表[0-9一二三四五六七八九十])")]
    private static partial Regex NumberedCaption();

    private const int LongestFact = 400;

    private static bool IsMostlyEmpty(List<Heading> places, SheetRow row, string label) =>
        places.Count(p => row.Cell(p.At) is { Length: > 0 } cell && cell.TrimEnd('：', ':') != label) * 2 <= places.Count;

    [GeneratedRegex(@"(?<label>[\p{L}（）()]{2,12})\s*[：:](?<value>.*?)(?=[\s，；,;]+[\p{L}（）()]{2,12}\s*[：:]|$)", RegexOptions.Singleline)]
    private static partial Regex Fact();

    // What stands below a list and is no row of it.
    [GeneratedRegex(
        "^(合\\s*计|总\\s*计|(本页)?小\\s*计|共\\s*计|累\\s*计|平均值|最大值|最小值|第\\s*\\d+\\s*页|注\\s*[：:]|备注\\s*[：:]|说明\\s*[：:]|填表(单位|说明|日期|人)|填报(单位|日期|人)|制表(单位|日期|人)?|审核人?|负责人|单位负责人|联系人\\s*[：:])"
    )]
    private static partial Regex Foot();
}
