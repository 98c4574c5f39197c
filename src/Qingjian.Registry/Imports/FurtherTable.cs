namespace Qingjian.Registry.Imports;

/// <summary>A further table on a sheet, such as that of the next day or the next outlet.</summary>
/// <param name="Lines">Its title, facts and headings.</param>
/// <param name="Rows">Its values.</param>
/// <param name="OtherHeadings">Its headings differ from the sheet's, so its rows cannot be read with the sheet's headings.</param>
internal sealed partial record FurtherTable(IReadOnlyList<SheetRow> Lines, IReadOnlyList<SheetRow> Rows, bool OtherHeadings)
{
    /// <summary>What its own lines say of all its rows.</summary>
    public IReadOnlyDictionary<string, string> Facts { get; init; } = new Dictionary<string, string>();

    /// <summary>A line of this table that names something other than a firm, an outlet's number or a day. It may be the name of an outlet.</summary>
    public string? Caption { get; init; }

    /// <summary>The tables below the first. One begins where lines between values name a firm, an outlet or a day, have a caption, or bring other
    /// headings.</summary>
    public static List<FurtherTable> FindAll(SheetLayout sheet)
    {
        var head = sheet.Table.Rows.Where(row => row.Number >= sheet.Top && row.Number <= sheet.Head.Number).ToList();
        var titles = sheet.Above.Select(FirstCell).ToHashSet();
        var (parts, gap, rows, hadOtherHeadings) = (new List<FurtherTable>(), new List<SheetRow>(), (List<SheetRow>?)null, false);
        foreach (var row in sheet.Below)
        {
            if (!HasValues(row))
            {
                gap.Add(row);
                continue;
            }
            // The signatures belong to the table above.
            var lines = gap.FindAll(line => ClosingLine.Detect(line.Cells) is null or "日期" or "单位" && !Note().IsMatch(FirstCell(line)));
            var headings = lines.SkipWhile(line => line.Cells.Count(cell => cell.Length > 0) < 2 || !IsHeading(FirstCell(line), head[0])).ToList();
            var differs = headings.Count > 0 ? !headings.Select(JoinPlainCells).SequenceEqual(head.Select(JoinPlainCells)) : hadOtherHeadings;
            var namesSubject = lines.Except(headings).Any(line => Naming().IsMatch(UserInput.ToHalfWidth(string.Join(' ', line.Cells))));
            var caption = lines.Find(line => HasOneText(line) && !Label().IsMatch(FirstCell(line)) && !titles.Contains(FirstCell(line)));
            if (differs != hadOtherHeadings || namesSubject || caption is not null)
                parts.Add(new(lines, rows = [], hadOtherHeadings = differs) { Caption = namesSubject || caption is null ? null : FirstCell(caption) });
            rows?.Add(row);
            gap.Clear();
        }
        return parts;
    }

    private static bool HasValues(SheetRow row) =>
        row.Cells.Any(HeadingLevels.IsValue) && !Label().IsMatch(FirstCell(row)) && !(HasOneText(row) && Day().IsMatch(FirstCell(row)));

    private static bool HasOneText(SheetRow row) => row.Cells.Where(cell => cell.Length > 0).Distinct().Count() == 1;

    /// <summary>The remarks below the values.</summary>
    public static IEnumerable<string> ListNotes(SheetLayout sheet) =>
        sheet.Below.Where(row => Note().IsMatch(FirstCell(row))).Select(row => string.Join(' ', row.Cells));

    private static bool IsHeading(string first, SheetRow top) => first == FirstCell(top) || Time().IsMatch(first);

    private static string FirstCell(SheetRow row) => Headings.Normalise(row.Cells.FirstOrDefault(cell => cell.Length > 0) ?? "");

    private static string JoinPlainCells(SheetRow row) => string.Join('\n', row.Cells.Select(Headings.Normalise)).TrimEnd('\n');

    [GeneratedRegex(@"^(\p{L}{2,12}[：:]|\p{L}{0,4}(日期|名称)$)")]
    private static partial Regex Label();

    [GeneratedRegex("^20[0-9]{2}[-/.年][0-9]{1,2}[-/.月][0-9]{1,2}日?$")]
    private static partial Regex Day();

    [GeneratedRegex("^(注|备注|说明|第[0-9]+页)")]
    private static partial Regex Note();

    [GeneratedRegex("^.{0,2}(时间|时段|序号)$")]
    private static partial Regex Time();

    [GeneratedRegex(
        @"(?<![A-Za-z])D[AW][0-9]{3}|20[0-9]{2}\s*[-/.年]\s*[0-9]|(企业|单位|名称|排放?口|排放源|监[控测]点|点位|编号)\s*:|公司",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Naming();
}
