namespace Qingjian.Matters.Forms.XlsForms;

/// <summary>One sheet of an XLSForm, accessed by column name. Every non-empty column is either read or reported in a remark.</summary>
internal sealed partial class XlsSheet
{
    private const int MaxRowsNamed = 10;

    // The column indexes for each name, with the preferred language first.
    private readonly Dictionary<string, List<int>> columns = [];
    private readonly List<string> remarks;
    private readonly string name;

    /// <param name="table">Its rows; a title may stand above the headings.</param>
    /// <param name="knownColumns">Columns that are read.</param>
    /// <param name="remarks">Where remarks go.</param>
    public XlsSheet(SheetTable table, IReadOnlyCollection<string> knownColumns, List<string> remarks)
    {
        (this.remarks, name) = (remarks, table.Name.Trim());
        // When finding the heading row, the standard's own column names outweigh a row of Chinese names above or below them.
        var headerRow = table
            .Rows.Take(5)
            .MaxBy(row => row.Cells.Where(cell => knownColumns.Contains(Heading.Of(cell).Name)).Sum(cell => cell[0] < 128 ? 10 : 1))!;
        var dataRows = table.Rows.Where(row => row.Number > headerRow.Number).ToList();
        Rows = [.. dataRows.Select(row => new XlsRow(this, row))];
        if (headerRow.Number != table.Rows[0].Number)
            remarks.Add($"{name}表：列名在第{headerRow.Number}行，其上方的行未读取。");
        var allColumns = Enumerable
            .Range(0, dataRows.Append(headerRow).Max(row => row.Cells.Count))
            .Select(at =>
                (At: at, Head: Heading.Of(headerRow.Cell(at)), Filled: dataRows.Where(row => row.Cell(at).Length > 0).Select(row => row.Number).ToList())
            )
            .OrderBy(column => column.Filled.Count == 0)
            .ThenBy(column => column.Head.Rank);
        foreach (var (at, head, filledRows) in allColumns)
        {
            var isTranslatable = head.Name is "label" or "hint" or "constraint_message";
            var isSupported = knownColumns.Contains(head.Name) && (head.Language.Length == 0 || isTranslatable);
            if ((isSupported && columns.TryAdd(head.Name, [at])) || filledRows.Count == 0)
                continue;
            var place = DescribePlace(string.Join('、', filledRows.Take(MaxRowsNamed)) + (filledRows.Count > MaxRowsNamed ? "等" : ""), at, headerRow.Cell(at));
            if (isSupported && isTranslatable)
                columns[head.Name].Add(at);
            remarks.Add(
                isSupported && isTranslatable ? $"{place}：使用“{headerRow.Cell(columns[head.Name][0])}”列，仅在其为空时使用本列。"
                : isSupported ? $"{place}：有两列同名，该列未读取。"
                : $"{place}：{DescribeIgnored(head.Name)}"
            );
        }
    }

    public IReadOnlyList<XlsRow> Rows { get; }

    public bool Has(string column) => columns.ContainsKey(column);

    private static string DescribeIgnored(string column) =>
        column switch
        {
            "" => "该列没有列名，未读取。",
            "calculation" => "不做计算，该列未读取。",
            "choice_filter" => "不筛选选项，现场列出全部选项。",
            "repeat_count" => "该列未读取，项数由检查人员在现场填写。",
            _ => "该列未读取。",
        };

    private string DescribePlace(string rows, int column, string head) =>
        column < 0 ? $"{name}表 第{rows}行 {head}列" : $"{name}表 第{rows}行 {XlsxBook.ToColumnLetters(column)}列{(head.Length > 0 ? $"（{head}）" : "")}";

    [GeneratedRegex(@"[\s,;、]+")]
    private static partial Regex SeparatorPattern();

    [GeneratedRegex(@"中文|汉语|简体|chinese|\bzh\b|^cn$")]
    private static partial Regex ChinesePattern();

    // label::中文 (zh) is the column "label" in a language; older forms have one colon, and bind::relevant for relevant.
    private sealed record Heading(string Name, string Language)
    {
        public int Rank =>
            ChinesePattern().IsMatch(Language) ? 0
            : Language.Length == 0 ? 1
            : 2;

        public static Heading Of(string text)
        {
            var heading = NormaliseKeyword(text).Replace("::", ":", StringComparison.Ordinal);
            heading = heading.StartsWith("bind:", StringComparison.Ordinal) ? heading["bind:".Length..] : heading;
            var parts = XlsWords.OlderColumns.GetValueOrDefault(heading, heading).Split(':', 2, StringSplitOptions.TrimEntries);
            var name = parts[0].Replace(' ', '_');
            return new(XlsWords.OlderColumns.GetValueOrDefault(name, name), parts.Length > 1 ? parts[1] : "");
        }
    }

    /// <summary>Normalises a keyword of the standard to lower case and half width.</summary>
    public static string NormaliseKeyword(string typed) => string.Concat(UserInput.ToHalfWidth(typed).Select(char.ToLowerInvariant));

    /// <summary>One row below the headings.</summary>
    internal sealed class XlsRow(XlsSheet sheet, SheetRow row)
    {
        public int Number => row.Number;

        /// <summary>The text of a cell as it was typed; empty where the sheet has no such column.</summary>
        public string Text(string column)
        {
            var text = sheet.columns.GetValueOrDefault(column)?.Select(row.Cell).FirstOrDefault(cell => cell.Length > 0) ?? "";
            if (!SheetText.IsError(text))
                return text;
            Remark(column, "单元格中的公式出错或未计算，未读取。");
            return "";
        }

        /// <summary>The text of a cell; null for an empty cell.</summary>
        public string? TextOrNull(string column) => Text(column) is { Length: > 0 } text ? text : null;

        /// <summary>Several codes in one cell, in half width.</summary>
        public IReadOnlyList<string> ReadList(string column) =>
            [.. SeparatorPattern().Split(UserInput.ToHalfWidth(Text(column))).Where(each => each.Length > 0).Distinct()];

        /// <summary>Yes or no; empty is no.</summary>
        public bool Flag(string column)
        {
            if (TextOrNull(column) is not { } text)
                return false;
            var flag = UserInput.Flag(UserInput.ToHalfWidth(text).Replace("()", "", StringComparison.Ordinal));
            if (flag is null)
                Remark(column, $"“{text}”不是“是”或“否”，按“否”导入。");
            return flag == true;
        }

        /// <summary>Converts the text of a cell to a valid name for a question or a form.</summary>
        public string ReadName(string column)
        {
            var typed = UserInput.ToHalfWidth(Text(column));
            var name = string.Concat(typed.Take(ChecklistFlaws.LongestName - 10).Select(sign => ChecklistFlaws.IsNameChar(sign) ? sign : '_'));
            return ChecklistFlaws.IsName(typed) ? typed : name.Trim('.');
        }

        public void Remark(string column, string message) =>
            sheet.remarks.Add($"{sheet.DescribePlace($"{row.Number}", sheet.columns.GetValueOrDefault(column)?[0] ?? -1, column)}：{message}");
    }
}
