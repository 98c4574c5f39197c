using System.Text.Json.Nodes;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>Reads the grid of a province's sheet: weights that are added to a starting weight, or a range of fines for each combination of circumstances. A
/// grid with several columns of starting weights or fines (before and after an order was defied, or for the firm and its people) gives one table per
/// column.</summary>
internal sealed partial class GridReader
{
    public const int MaxRows = 200,
        MaxFaults = 10;

    private const int LongestText = 300;

    private static readonly string[] PersonWords = ["个人", "人员", "负责人", "法定代表人"],
        NonFineWords = ["警告", "不予", "免予", "责令", "没收"];

    private readonly ProvinceSheet sheet;
    private readonly SheetLine head;
    private readonly int actColumn;
    private readonly List<string> faults = [];

    private GridReader(ProvinceSheet sheet, SheetLine head) => (this.sheet, this.head, actColumn) = (sheet, head, head.Cells.ToList().IndexOf("违法行为"));

    private sealed record Column(string Label, JsonObject Body, List<string> Notes);

    [GeneratedRegex("^(?:Sheet|Table|工作表) ?[0-9]*$", RegexOptions.IgnoreCase)]
    private static partial Regex DefaultSheetName { get; }

    /// <param name="sheet">The sheet as printed.</param>
    /// <param name="formula">The formula for a sheet of grades whose remark has none.</param>
    public static List<ReadSheet> Read(ProvinceSheet sheet, string? formula)
    {
        // Without a 处罚依据 row, the article is in the title or in the remark.
        var penalty = SheetFigures.ParseCitations(sheet.Penalty.Length > 0 ? sheet.Penalty : $"。{string.Join('。', sheet.Titles)}。{sheet.Remark}");
        var clause = sheet.Titles.Count > 0 && DefaultSheetName.IsMatch(sheet.Name) ? "" : sheet.Name;
        var baseSheet = new ReadSheet(clause, "") { Duty = SheetFigures.ParseCitations(sheet.Duty), Penalty = penalty };
        if (sheet.Head is not { } head)
            return [baseSheet with { Faults = [$"{sheet.Place}：下面没有以“违法行为”开头的表头行。"] }];
        var reader = new GridReader(sheet, head);
        var name = string.Concat(sheet.Grid.Select(line => line.Cell(reader.actColumn)).Where(cell => cell != "违法行为" && !IsStart(cell)).Distinct());
        var title = sheet.Titles.LastOrDefault(each => !each.Contains('。', StringComparison.Ordinal)) ?? string.Concat(sheet.Titles);
        baseSheet = baseSheet with { Name = ReadSheet.ShortenName(name.Length > 0 ? name : title) };
        if (baseSheet.Penalty.Count == 0)
            reader.faults.Add($"{sheet.Place}：“处罚依据”、标题和备注中都未读取到条款，请填写为《法规名称》第×条第×款第×项。");
        var hasGrades = head.FindColumn("权重", "百分值", "百分比", "罚款", "处罚幅度", "处罚标准") < 0 && GradeReader.CanRead(sheet);
        var columns = !reader.IsWithinLimits() || hasGrades ? [] : reader.ReadColumns();
        if (reader.faults.Count > 0)
            return [baseSheet with { Faults = [.. reader.faults.Distinct().Take(MaxFaults)] }];
        if (hasGrades)
            return [GradeReader.Read(sheet, baseSheet, formula)];
        return columns.ConvertAll(column =>
            baseSheet with
            {
                Name = columns.Count > 1 ? $"{baseSheet.Name}（{column.Label}）" : baseSheet.Name,
                Body = column.Body,
                Notes = [.. column.Notes, .. SheetRemark.ListWarnings(sheet.Remark)],
            }
        );
    }

    private static bool IsStart(string cell) => cell.StartsWith("裁量起点", StringComparison.Ordinal);

    private bool IsWithinLimits()
    {
        if (sheet.Grid.Count is 0 or > MaxRows)
            AddFault(head, $"表头下面应有1至{MaxRows}行。");
        else if (sheet.Grid.Find(line => line.Cells.Where((_, at) => at != actColumn).Any(cell => cell.Length > LongestText)) is { } longLine)
            AddFault(longLine, $"单元格内容不能超过{LongestText}个字。");
        else
            return true;
        return false;
    }

    private List<Column> ReadColumns()
    {
        if (head.FindColumn("权重", "百分值") is >= 0 and var weight)
            return ReadWeights(weight);
        if (head.FindColumn("罚款", "处罚幅度", "处罚标准") is var fines && fines > actColumn + 1)
            return ReadBands(fines);
        return head.FindColumn("百分比") is >= 0 and var share
            ? ReadWeights(share)
            : AddFault(head, "表头中没有“裁量权重”“裁量等级”或“罚款”一列，或该列之前没有情节。");
    }

    private List<Column> ReadWeights(int first)
    {
        var (factor, inPercent) = (head.FindColumn("要素", "因素"), head.Cell(first).IndexOfAny(['%', '％']) >= 0);
        var at = sheet.Grid.FindLastIndex(line => line.Cells.Any(IsStart));
        // The words 裁量起点 may appear beside the headings of several starting weights, with the figures in a row below.
        at = at < 0 ? at : sheet.Grid.FindIndex(at, line => line.Cells.Skip(first).Any(cell => SheetFigures.ParseWeight(cell, inPercent) is not null));
        // If the remark sums the weights and mentions no starting weight, the sum starts at zero.
        var formulas = SheetFigures.ParseFormulas(sheet.Remark);
        var startsAtZero =
            formulas.Count == 1 && !sheet.Grid.Exists(line => line.Cells.Any(IsStart)) && !sheet.Remark.Contains("起点", StringComparison.Ordinal);
        if (factor < 0 || factor + 1 >= first || (at < 0 && !startsAtZero))
            return AddFault(head, "权重表须有“裁量要素”“违法程度”“裁量权重”三列，以及一行填有百分数的“裁量起点”。");
        var start = startsAtZero ? head with { Cells = [.. Enumerable.Repeat("", first), "0%"] } : sheet.Grid[at];
        if (!start.Cells.Any(IsStart) && start.Cells.Take(first).Skip(factor).Any(cell => cell.Length > 0))
            return AddFault(sheet.Grid.FindLast(line => line.Cells.Any(IsStart))!, "裁量起点无法识别，请填写为百分数或1/3这样的分数。");
        var starts = Enumerable.Range(first, start.Cells.Count - first).Where(column => start.Cell(column) is not ("" or "/")).ToList();
        if (formulas.Contains(null))
            return AddFault(sheet.Grid[^1], "下面备注中的公式无法识别。支持的格式为“罚款金额=裁量百分值总和×100万”，或“……总和×所需处置费用×5倍”。");
        if (formulas.Count != starts.Count && (formulas.Count, starts.Count) != (0, 1))
            return AddFault(start, $"有{starts.Count}个裁量起点，但备注中有{formulas.Count}个公式。请按起点的顺序各写一个公式。");
        return
        [
            .. starts.Select(
                (column, place) => ReadWeightColumn(column, formulas.ElementAtOrDefault(place) ?? new(Figures: null, Most: null, OfPersons: false))
            ),
        ];

        Column ReadWeightColumn(int column, WrittenFor writtenFor)
        {
            var (label, factors) = (Label(column, at), new List<(string Name, List<(string Text, decimal Percent)> Grades)>());
            foreach (var line in sheet.Grid.Skip(at + 1))
            {
                var (name, grade) = (line.Cell(factor), SheetLine.JoinCells(line.Cells.Take(first).Skip(factor + 1)));
                // Weights that apply to every starting weight appear once, in a cell merged across all their columns.
                var cell = line.Cells.Take(column + 1).Skip(first).LastOrDefault(each => each.Length > 0) ?? "";
                if (cell == "/" || (name + grade + cell).Length == 0)
                    continue;
                if (name.Length > 0 && (factors.Count == 0 || factors[^1].Name != name))
                    factors.Add((name, []));
                if (factors.Count == 0 || grade.Length == 0)
                    AddFault(line, "未写明裁量要素或违法程度。被分页拆开的行请合成一行。");
                else
                    factors[^1].Grades.Add((grade, WeightOf(line, cell)));
            }
            if (factors.Count == 0)
                AddFault(start, "裁量起点下面没有裁量要素。");
            var startPercent = WeightOf(start, start.Cell(column));
            var highestTotal = Math.Round(startPercent + factors.Sum(each => each.Grades.Select(grade => grade.Percent).DefaultIfEmpty().Max()), 2);
            var grades = factors.Select(
                (each, n) =>
                    SheetBody.BuildFactor(
                        n,
                        each.Name,
                        each.Grades.Select(grade => (grade.Text, (JsonNode)grade.Percent)),
                        "percent",
                        SheetRemark.OmitsInapplicable(sheet.Remark)
                    )
            );
            var body = SheetBody.BuildBody("weight_sum", sheet.Remark, writtenFor with { OfPersons = PersonWords.Any(label.Contains) }, grades);
            body["start_percent"] = startPercent;
            List<string> notes = [.. factors.Where(each => each.Grades.Count == 1).Select(each => $"“{each.Name}”只有一个档次，请核对单元格是否被拆开。")];
            if (highestTotal != 100)
                notes.Add($"起点与各要素最重一档合计{highestTotal:0.##}%，不是法定最高额，请核对；超出的按法定最高额计。");
            return new(label, body, notes);
        }

        decimal WeightOf(SheetLine line, string cell)
        {
            var percent = SheetFigures.ParseWeight(cell, inPercent);
            if (percent is null)
                AddFault(line, $"权重“{cell}”无法识别，请填写为百分数或1/8这样的分数；如被表格软件变成日期，请将该格设为文本。");
            return percent ?? 0;
        }
    }

    private List<Column> ReadBands(int first)
    {
        var at = sheet.Grid.FindIndex(line => line.Cells.Skip(first).Any(HasFigure));
        if (at < 0)
            return AddFault(head, "罚款一列没有数额，请按“2万元以上4万元以下”的格式填写。");
        // Rows above the first amount continue the headings, unless they contain a penalty other than a fine.
        var top = sheet.Grid.FindIndex(0, at + 1, line => NonFineWords.Any(line.Cell(first).Contains)) is >= 0 and var unfined ? unfined : at;
        var (rows, inheritedCells) = (new List<(SheetLine Line, string Text)>(), new string[first - actColumn - 1]);
        foreach (var line in sheet.Grid.Skip(top))
        {
            // An empty cell before the first filled one belongs to the cell above it; an empty cell after it belongs to the cell beside it.
            var cells = Enumerable.Range(actColumn + 1, inheritedCells.Length).Select(line.Cell).ToArray();
            var filled = Array.FindIndex(cells, cell => cell.Length > 0);
            if (filled < 0 && line.Cells.Skip(first).Any(cell => cell.Length > 0))
                AddFault(line, "有罚款而没有情节。被分页拆开的行请合成一行。");
            if (filled < 0)
                continue;
            inheritedCells = [.. inheritedCells.Take(filled), .. cells.Skip(filled)];
            rows.Add((line, SheetLine.JoinCells(inheritedCells)));
        }
        var name = string.Join(
            '、',
            Enumerable.Range(actColumn + 1, inheritedCells.Length).Select(column => Label(column, top)).Where(each => each.Length > 0).Distinct()
        );
        var width = rows.Select(row => row.Line.Cells.Count).DefaultIfEmpty().Max();
        var columns = Enumerable.Range(first, Math.Max(0, width - first)).Where(column => rows.Exists(row => HasFigure(row.Line.Cell(column))));
        return [.. columns.Select(column => ReadBandColumn(column, Label(column, top), name, rows, column > first))];
    }

    private Column ReadBandColumn(int column, string label, string name, List<(SheetLine Line, string Text)> rows, bool mayBeMerged)
    {
        var (bands, notes, figures, cell) = (new List<(string Text, FineBand Band)>(), new List<string>(), (string?)null, "");
        foreach (var (line, text) in rows)
        {
            cell = mayBeMerged && line.Cell(column).Length == 0 ? cell : line.Cell(column);
            if (cell == "/" || (!HasFigure(cell) && NonFineWords.Any(cell.Contains) && !cell.Contains('元', StringComparison.Ordinal)))
                notes.Add($"“{text}”一行没有罚款（{cell}），未列为档次。");
            else if (SheetFigures.ParseBand(cell) is not var (band, unit))
                AddFault(line, $"罚款“{cell}”无法识别，请按“2万元以上4万元以下”“1万元以下”或“20万元”的格式填写。");
            else if ((figures ??= unit) != unit)
                AddFault(line, $"罚款“{cell}”按{unit}计，上面各行按{figures}计。请将该表分成两张。");
            else if (bands.Exists(each => each.Text == text && each.Band != band))
                AddFault(line, $"情节“{text}”在上面已有另一个罚款数额。被分页拆开的行请合成一行。");
            else if (!bands.Contains((text, band)))
                bands.Add((text, band));
        }
        var body = SheetBody.BuildBody(
            "bands",
            sheet.Remark,
            new(figures, Most: null, PersonWords.Any(label.Contains)),
            [SheetBody.BuildBandFactor(name, bands)]
        );
        return new(label, body, notes);
    }

    private static bool HasFigure(string cell) => SheetFigures.ToDigits(cell).Any(char.IsDigit);

    // The heading of a column, with what the rows above the first figures add to it.
    private string Label(int column, int rows) =>
        SheetLine.JoinCells(
            sheet.Grid.Take(rows).Prepend(head).Select(line => line.Cell(column)).Where(cell => !cell.Contains("权重", StringComparison.Ordinal))
        );

    private List<Column> AddFault(SheetLine line, string what)
    {
        faults.Add($"{line.Place}：{what}");
        return [];
    }
}
