using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>Brings an uploaded table into the columns of a template.</summary>
/// <param name="Rows">Rows to check.</param>
/// <param name="Left">What of the file was not read, in words.</param>
internal sealed partial record ImportTable(IReadOnlyList<ImportRow> Rows, IReadOnlyList<string> Left)
{
    public static Refusal RefuseNoHeadings(IReadOnlyList<TemplateColumn> columns) =>
        Refusal.Of(
            "import-columns",
            $"未找到表头：前10行中没有“{columns[0].Title}”等列名。请指定各列对应的模板列，或下载模板填写。日期或时间横向排列的表，请先用“选择性粘贴 › 转置”改成每个时间一行。"
        );

    /// <summary>Whether a heading names a converted value, a flag, a unit, a kind of plate or a term. Without such a column a row may mean something
    /// else.</summary>
    public static bool MayChangeMeaning(string heading) => MeaningfulHeading().IsMatch(heading);

    /// <summary>The required columns that a sheet lacks and that nobody asks for later.</summary>
    public static List<string> ListMissingColumns(SheetLayout sheet, IReadOnlyList<TemplateColumn> columns, IReadOnlyDictionary<string, string> given)
    {
        var series = new SheetSeries(sheet.Headings, columns);
        return
        [
            .. columns
                .Where(c => c is { Required: true, Asked: false })
                .Select(c => c.Title)
                .Except(given.Keys)
                .Except(sheet.Headings.SelectMany(h => SheetLayout.ListAlsoFilled(h, series).Append(h.Column ?? ""))),
        ];
    }

    /// <summary>Rows below the headings; refused when the headings do not fit. Columns may stand in any order; those that stand for nothing are left
    /// out.</summary>
    /// <param name="sheets">What of the file is read.</param>
    /// <param name="kind">What is imported.</param>
    /// <param name="columns">Columns of the template.</param>
    /// <param name="given">Values for all rows, by column: what the list itself lacks. A cell that is filled in keeps its own.</param>
    /// <param name="warnings">Finds what speaks against a row.</param>
    public static Outcome<ImportTable> Read(
        ReadSheets sheets,
        IImportKind kind,
        IReadOnlyList<TemplateColumn> columns,
        IReadOnlyDictionary<string, string> given,
        RowWarnings warnings
    )
    {
        if (given.Keys.FirstOrDefault(title => columns.All(c => c.Title != title)) is { } unknownTitle)
            return Refusal.OfField("import-given", "given", $"模板没有“{unknownTitle}”列，请重新选择统一填写的列。");
        var (rows, hidden) = (new List<ImportRow>(), 0);
        var unreadNotes = sheets.Unread.Select(name => $"工作表“{name}”").ToList();
        foreach (var sheet in sheets.Read)
        {
            // What was typed for one layout, such as its outlet, says nothing about a sheet of another.
            var commonValues = (sheet.Digest == sheets.First.Digest ? given : new Dictionary<string, string>())
                .UnionBy(kind is IExportKind || sheet.IsConfirmed ? sheet.Facts : new Dictionary<string, string>(), pair => pair.Key)
                .ToDictionary();
            // Nor does it overrule a sheet whose own title differs from that of the sheet that was shown.
            foreach (var title in columns.Where(column => column.ReadTitle is not null).Select(column => column.Title))
                if (sheet.Facts.TryGetValue(title, out var own) && own != sheets.First.Facts.GetValueOrDefault(title))
                    commonValues[title] = own;
            var name = sheets.Read.Count > 1 ? sheet.Table.Name : null;
            if (CheckHeadings(sheet, columns, commonValues) is { } why)
            {
                if (ReferenceEquals(sheet, sheets.First))
                    return why;
                unreadNotes.Add($"工作表“{name}”（{why.Message}）");
                continue;
            }
            hidden += sheet.Below.Count(row => row.Hidden);
            Add(rows, unreadNotes, sheet, name, columns, commonValues, UnreadColumns.FindBlockingHeadings(sheet, kind, columns), warnings);
        }
        if (hidden > 0)
            unreadNotes.Insert(sheets.Unread.Count, $"文件中隐藏的{hidden}行");
        if (rows.Count == 0)
            return Refusal.Of(
                "import-empty",
                hidden > 0 ? "表头下面的行在文件中都是隐藏的，请取消隐藏或清除筛选后再上传。"
                    : unreadNotes.Count > 0 ? $"表头下面没有数据行，请核对各列的读法，或填写后再上传。未读取：{string.Join('、', unreadNotes.Take(5))}。"
                    : "表头下面没有数据行，请填写后再上传。"
            );
        if (rows.Count > SheetReader.MaxRows)
            return Refusal.Of("import-too-many", $"一次最多导入{SheetReader.MaxRows}行，现已有{rows.Count}行，请分成几个文件。");
        return new ImportTable(CornerTables.JoinParts(rows, columns), unreadNotes);
    }

    private static Refusal? CheckHeadings(SheetLayout sheet, IReadOnlyList<TemplateColumn> columns, IReadOnlyDictionary<string, string> given)
    {
        if (sheet.Headings.All(h => h.Column is null))
            return RefuseNoHeadings(columns);
        if (Headings.CheckDuplicates(sheet.Headings, sheet.Head, columns) is { } duplicateRefusal)
            return duplicateRefusal;
        if (ListMissingColumns(sheet, columns, given) is not [_, ..] missing)
            return null;
        var unknown = sheet.Headings.Where(h => h.IsOpen).Select(h => h.Place).ToList();
        return Refusal.Of(
            "import-columns",
            $"第{sheet.Head.Number}行的表头缺少必填列：{string.Join('、', missing)}。"
                + (
                    unknown.Count > 0
                        ? $"无法识别的列：{string.Join('、', unknown)}；请指定对应的模板列，或按模板的列名填写。"
                        : "请下载模板，按模板的列名填写。"
                )
        );
    }

    // Rows that the file hides, by a filter or by hand, are left out, because the sender means only the visible rows.
    private static void Add(
        List<ImportRow> rows,
        List<string> unreadNotes,
        SheetLayout sheet,
        string? name,
        IReadOnlyList<TemplateColumn> columns,
        Dictionary<string, string> given,
        List<Heading> unread,
        RowWarnings warnings
    )
    {
        var (titles, unitAbove) = (columns.Select(c => c.Title).ToList(), sheet.UnitAbove);
        var (series, emptyRows) = (new SheetSeries(sheet.Headings, columns), new List<int>());
        var subjects = new SubjectCells(sheet, columns);
        var (east, north) = (titles.IndexOf(PlaceCells.Longitude), titles.IndexOf(PlaceCells.Latitude));
        var unitPlaces = UnitColumns.FindByFigure(sheet, columns);
        unread.RemoveAll(heading => unitPlaces.ContainsValue(heading.At) || unitPlaces.ContainsKey(heading.At));
        var places = (
            from heading in sheet.Headings
            where heading.Column is not null && !unread.Exists(held => held.At == heading.At)
            let at = titles.IndexOf(heading.Column!)
            select (Heading: heading, Column: at, Unit: series.FindSaid(heading.At)?.Unit ?? FindUnitToAppend(heading, columns[at], unitAbove))
        ).ToList();
        var commonValues = titles.ConvertAll(title => given.GetValueOrDefault(title, "").Trim());
        var (parts, skips) = (sheet.Parts.ToDictionary(part => part.Rows[0].Number), false);
        var exported = sheet.Headings.Any(h => h.Title is "历史导入" or "导入人");
        var describeNonData = sheet.BuildNonDataCheck(columns);
        var findWarning = warnings.BuildFinder(sheet, sheet.ListTitles(part: null));
        Dictionary<int, string> cellsAbove = [];
        foreach (var row in sheet.Below)
        {
            if (parts.GetValueOrDefault(row.Number) is { } part)
            {
                commonValues = ApplyFurtherFacts(commonValues, titles, part.Facts);
                findWarning = warnings.BuildFinder(sheet, sheet.ListTitles(part));
                if (part.OtherHeadings && !skips)
                    unreadNotes.Add($"工作表“{sheet.Table.Name}”第{part.Lines[0].Number}行起的另一张表（表头不同，请将其另存为一个工作表）");
                skips = part.OtherHeadings;
            }
            if (skips)
                continue;
            if (sheet.ReadCaption(row, columns) is { } caption)
                commonValues = ApplyFurtherFacts(commonValues, titles, caption);
            if (!row.Hidden && describeNonData(row) is { } what)
            {
                unreadNotes.Add($"第{row.Number}行{what}");
                continue;
            }
            var texts = places.ConvertAll(place => ReadCell(row, place.Heading.At, cellsAbove));
            if (row.Hidden || !places.Exists(p => row.Cell(p.Heading.At).Length > 0))
                continue;
            List<string> filled = exported ? [] : [.. unread.Where(h => UserInput.TextOrEmpty(row.Cell(h.At)).Length > 0).Select(h => h.Title).Distinct()];
            var read = new ImportRow(row.Number, [], name)
            {
                Exported = exported,
                Unread = filled.Count > 0 ? filled : null,
                Warning = exported ? null : findWarning(row),
            };
            var (subject, split) = (subjects.Read(row), series.Split(row).ToList());
            foreach (var one in split)
                subjects.Add(rows, read with { Cells = BuildCells(row, texts, one, subject?.Unit) }, subject);
            if (split.Count == 0)
                emptyRows.Add(row.Number);
            if (rows.Count > SheetReader.MaxRows && series.LeadingTitle is not null)
                break;
        }
        if (emptyRows.Count > 0)
            unreadNotes.Add($"第{string.Join('、', emptyRows.Take(20))}{(emptyRows.Count > 20 ? $"等{emptyRows.Count}" : "")}行（没有{series.LeadingTitle}）");

        string[] BuildCells(SheetRow row, List<string> texts, SeriesPart part, string? rowUnit)
        {
            string[] cells = [.. titles.Zip(commonValues, (title, common) => part.Values.GetValueOrDefault(title, common))];
            foreach (var ((heading, column, commonUnit), cell) in places.Zip(texts).Where(each => each.Second.Length > 0))
            {
                if (part.Skipped.Contains(heading.At))
                    continue;
                var unit =
                    unitPlaces.TryGetValue(heading.At, out var at) && ReadCell(row, at, cellsAbove) is { Length: > 0 } own ? own
                    : columns[column] is { Measured: true, Series: not null } ? rowUnit ?? commonUnit
                    : commonUnit;
                cells[column] =
                    heading.IsTicked ? string.Join('、', new[] { cells[column], ReadTick(heading, cell) }.Where(word => word.Length > 0))
                    : unit.Length > 0 && BareFigure().IsMatch(UserInput.ToHalfWidth(cell)) ? $"{cell} {unit}"
                    : TranslateYesNo(heading, columns[column], cell);
            }
            PlaceCells.SplitPair(cells, east, north);
            return cells;
        }
    }

    // A ditto mark stands for the cell of the data row above it, even a hidden one.
    private static string ReadCell(SheetRow row, int at, Dictionary<int, string> cellsAbove) =>
        cellsAbove[at] = row.Cell(at) is var cell && cell.TrimEnd('。') is "同上" or "同前" or "〃" ? cellsAbove.GetValueOrDefault(at, "") : cell;

    // A further table inherits the facts that it does not state itself, but not the outlet if it names another firm.
    private static List<string> ApplyFurtherFacts(List<string> before, List<string> titles, IReadOnlyDictionary<string, string> facts)
    {
        var otherFirm = facts.TryGetValue(Owners.EnterpriseTitle, out var firm) && firm != before[titles.IndexOf(Owners.EnterpriseTitle)];
        return [.. titles.Zip(before, (title, was) => facts.GetValueOrDefault(title)?.Trim() ?? (otherFirm && title == Owners.OutletTitle ? "" : was))];
    }

    // The unit in or above the heading of a list belongs to each bare figure below it, unless the column has that unit anyway.
    private static string FindUnitToAppend(Heading heading, TemplateColumn column, string unitAbove)
    {
        var (unit, columnUnit) = (Amounts.ExtractUnit(heading.Title), Amounts.ExtractUnit(column.Title));
        // With two heading rows the unit may be in the upper one: SO2（mg/m3）浓度. The letter in 苯并（a）芘 is not a unit.
        if (unit.Length == 0 && Amounts.ExtractUnit(heading.Title[..(heading.Title.LastIndexOf('）') + 1)]) is { Length: > 1 } inner)
            unit = inner;
        (unit, unitAbove) = (Amounts.ToDailyRate(unit, columnUnit), Amounts.ToDailyRate(unitAbove, columnUnit));
        // An unknown unit is appended too, so that its rows are handed back instead of being read in the column's unit.
        if (unit.Length == 0 && columnUnit.Length > 0 && column.Measured)
            unit = Quotient().Match(heading.Title).Value;
        if (unit.Length == 0 && heading.Unit is { } chosen)
            unit = chosen;
        if (
            unit.Length == 0
            && Amounts.Ratio(UnitText.Normalise(unitAbove), columnUnit.Length == 0 && column.Measured ? "元" : UnitText.Normalise(columnUnit)) is not null
        )
            unit = unitAbove;
        return (column.Measured || columnUnit.Length > 0) && UnitText.Normalise(unit) != UnitText.Normalise(columnUnit) ? unit : "";
    }

    private static string ReadTick(Heading heading, string cell) =>
        (cell is "●" or "★" or "▲" or "✅" ? true : UserInput.Flag(cell)) switch
        {
            true => heading.Title,
            false => "",
            null => cell,
        };

    // 是 below 是否超标 is 超标, where the column has words of its own.
    private static string TranslateYesNo(Heading heading, TemplateColumn column, string cell) =>
        heading.Title is ['是', '否', .. { Length: > 0 } asked] && column.Choices is { Count: > 0 } choices && !choices.Contains("是") && cell is "是" or "否"
            ? (cell == "是" ? "" : "不") + asked
            : cell;

    // A figure without its unit; 0.06L is less than a detection limit of 0.06, and 21.3(N) is followed by its flag. ND takes the unit too, because the limit
    // beside it is in that unit.
    [GeneratedRegex(
        "([0-9]|10[⁻⁺]?[⁰¹²³⁴⁵⁶⁷⁸⁹]+)(\\s?[LNFMSDCTB]|\\)|\\s?[(\\[]\\p{L}{1,6}[)\\]]|及?以[上下])?$"
            + "|^(?i:N\\.?D\\.?|B?DL|L|<\\s*(M?DL|LOD|LOQ))$|^(未检测?[出到]|.{0,6}检[出测]限)$"
    )]
    private static partial Regex BareFigure();

    [GeneratedRegex("(?<=（)[A-Za-zμµ]+/[A-Za-z0-9³]+(?=）$)")]
    private static partial Regex Quotient();

    [GeneratedRegex(
        "折算|标记|标识|期限|有效期|有效性|是否有效|作废|撤销|(号牌|车牌)(种类|类型|颜色)|(^|数据|审核|工况|设备)状态|^(计量|浓度|金额|数量|罚款)?单位$"
    )]
    private static partial Regex MeaningfulHeading();
}
